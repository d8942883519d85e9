package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Builds the statements for a change of definition that requires rewriting a table's rows. They
 * copy the rows to a new table, swap the two tables in {@code sqlite_schema}, and drop the old
 * table.
 *
 * <p>Foreign keys cannot be switched off inside a transaction. So rows are inserted and dropped
 * only in tables that have no foreign keys and that nothing refers to: no action or trigger runs.
 * Rowids, indexes, triggers and the AUTOINCREMENT counter are kept.
 */
final class TableRebuild {
  /** How the statement that copies the rows begins. */
  static final String COPY = "INSERT OR ABORT INTO ";

  private final TableDefinition present;
  private final String changedSql;
  private final TableModel changed;
  private final Catalog catalog;

  /**
   * Maps each column of the rebuilt table to the SQL expression that computes its value from the
   * old row.
   */
  private final Map<String, String> values = new TreeMap<>(SqlNames.ORDER);

  /**
   * The tables whose foreign keys must be checked after the rebuild, because converted column
   * values may violate them.
   */
  private final Set<String> children = new TreeSet<>(SqlNames.ORDER);

  TableRebuild(TableDefinition present, String changedSql, Catalog catalog, ColumnTyping typing)
      throws InvalidStatementException, SQLException {
    present.checkSyntax(changedSql, catalog);
    this.present = present;
    this.changedSql =
        catalog.convertsValues() ? FullRows.marked(typing.typed(changedSql)) : changedSql;
    this.changed = TableModel.of(this.changedSql);
    this.catalog = catalog;
    for (CatalogTable.Column column : catalog.columnsOf(present.name())) {
      if (!column.generated()) {
        values.put(column.name(), Words.name(column.name()));
      }
    }
  }

  /**
   * Sets the SQL expression that computes a column's new value from the old row. Does nothing for a
   * generated column.
   */
  TableRebuild convert(String column, String expression) {
    values.replace(column, expression);
    return this;
  }

  /** Makes the rebuild fail if the column's new values violate a foreign key. */
  TableRebuild checkForeignKeysOf(String column) throws SQLException {
    if (changed.clause(TableModel.Kind.FOREIGN_KEY, column) != null) {
      children.add(present.name());
    }
    for (ForeignKey reference : catalog.referencesTo(present.name())) {
      if (reference.parentColumns().isEmpty()
          ? changed.clause(TableModel.Kind.PRIMARY_KEY, column) != null
          : reference.parentColumns().stream().anyMatch(name -> SqlNames.same(name, column))) {
        children.add(reference.child());
      }
    }
    return this;
  }

  /**
   * Makes the rebuild fail on NULL in the primary key. SQLite would store the NULL or replace it
   * with a new rowid.
   */
  TableRebuild requireKeyValues() {
    for (TableModel.Clause key : changed.clauses(TableModel.Kind.PRIMARY_KEY)) {
      for (String column : key.columns()) {
        String error =
            TableDefinition.error(
                SqlState.NOT_NULL_VIOLATION.code(),
                "the primary key " + present.name() + "." + column + " would contain NULL");
        convert(column, "coalesce(" + values.get(column) + ", " + error + ")");
      }
    }
    return this;
  }

  List<String> statements() throws InvalidStatementException, SQLException {
    List<String> statements = new ArrayList<>(present.requireUnchanged(catalog));
    if (children.isEmpty()) {
      statements.addAll(rebuild());
      return statements;
    }
    // Fail only if the number of violations grows: rows written while foreign keys were off may
    // violate them already.
    String before = Words.name(catalog.scratchName(present.name() + "_violations"));
    String violations =
        children.stream()
            .map(child ->
                "(SELECT count(*) FROM pragma_foreign_key_check(" + Words.string(child) + "))")
            .collect(Collectors.joining(" + "));
    String error =
        TableDefinition.error(
            SqlState.FOREIGN_KEY_VIOLATION.code(),
            "the new values would violate a foreign key of " + String.join(" or ", children));
    statements.add("CREATE TABLE " + before + " AS SELECT " + violations + " AS found");
    statements.addAll(rebuild());
    statements.add("UPDATE " + before + " SET found = " + error + " WHERE found < " + violations);
    statements.add("DROP TABLE " + before);
    return statements;
  }

  private List<String> rebuild() throws InvalidStatementException, SQLException {
    String table = present.name();
    String newTable = catalog.scratchName(table + "_new");
    String oldTable = catalog.scratchName(table + "_old");
    List<SchemaObject> attached = catalog.indexesAndTriggers(table);
    List<String> statements = new ArrayList<>();
    statements.add(withoutForeignKeys(NotValid.withoutChecks(changedSql), newTable));
    statements.addAll(copyTo(Words.name(newTable)));
    attached.forEach(object -> statements.add(object.drop()));
    statements.addAll(updateSqliteTables(newTable));
    statements.add("PRAGMA writable_schema = ON");
    statements.add(rename(table, oldTable, withoutForeignKeys(present.sql(), oldTable)));
    statements.add(rename(newTable, table, changedSql));
    statements.add("PRAGMA writable_schema = RESET");
    statements.add("DROP TABLE " + Words.name(oldTable));
    attached.forEach(object -> statements.add(object.stored().sql()));
    return statements;
  }

  private String withoutForeignKeys(String definition, String name)
      throws InvalidStatementException, SQLException {
    TableModel table = TableModel.of(TableDefinition.renamed(definition, name));
    while (!table.clauses(TableModel.Kind.FOREIGN_KEY).isEmpty()) {
      table =
          TableModel.of(
              new TableEditor(table).without(table.clauses(TableModel.Kind.FOREIGN_KEY).get(0)));
    }
    catalog.check(table.sql());
    return table.sql();
  }

  private List<String> copyTo(String target) throws InvalidStatementException {
    String alias = changed.rowidAlias();
    String rowid = alias == null && changed.rowidName() != null ? changed.rowidName() + ", " : "";
    // OR ABORT overrides a constraint's ON CONFLICT clause, which could drop rows. NOT INDEXED
    // preserves the row order.
    String copy =
        COPY
            + "%s (%s) SELECT %s FROM %s NOT INDEXED"
                .formatted(
                    target,
                    rowid
                        + values.keySet().stream()
                            .map(Words::name)
                            .collect(Collectors.joining(", ")),
                    rowid + String.join(", ", values.values()),
                    Words.name(present.name()));
    if (alias == null) {
      return List.of(copy);
    }
    // Reject the maximum rowid: once it is used, SQLite picks new rowids at random, and replicas
    // would diverge.
    String error =
        TableDefinition.error(
            SqlState.SEQUENCE_LIMIT_EXCEEDED.code(),
            "table " + present.name() + " cannot have the rowid " + Long.MAX_VALUE);
    return List.of(
        copy,
        "UPDATE %1$s SET %2$s = %3$s WHERE %2$s = %4$s"
            .formatted(target, Words.name(alias), error, Long.MAX_VALUE));
  }

  /**
   * Returns the statements that update SQLite's internal tables after the rebuild. They set the
   * AUTOINCREMENT counter to the greater of the old and new table's counters, and delete the
   * outdated planner statistics.
   */
  private List<String> updateSqliteTables(String newTable) throws SQLException {
    String table = Words.string(present.name());
    List<String> statements = new ArrayList<>();
    if (changed.hasAutoincrement()) {
      statements.add(
          ("UPDATE sqlite_sequence SET seq = (SELECT max(seq) FROM sqlite_sequence"
                  + " WHERE name IN (%1$s, %2$s)) WHERE name = %1$s")
              .formatted(table, Words.string(newTable)));
      statements.add(
          ("UPDATE sqlite_sequence SET name = %1$s WHERE name = %2$s AND seq > 0"
                  + " AND NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = %1$s)")
              .formatted(table, Words.string(newTable)));
      statements.add("DELETE FROM sqlite_sequence WHERE name = " + Words.string(newTable));
    } else if (TableModel.of(present.sql()).hasAutoincrement()) {
      statements.add("DELETE FROM sqlite_sequence WHERE name = " + table);
    }
    for (String statistics : List.of("sqlite_stat1", "sqlite_stat4")) {
      if (catalog.isUsed(statistics)) {
        statements.add("DELETE FROM main." + statistics + " WHERE tbl = " + table);
      }
    }
    return statements;
  }

  /**
   * Returns an UPDATE of {@code sqlite_schema} that renames a table and its automatic indexes.
   * Unlike ALTER TABLE, the UPDATE leaves references to the table unchanged.
   */
  private static String rename(String from, String to, String definition) {
    return ("UPDATE sqlite_schema SET tbl_name = %2$s, sql = iif(type = 'table', %3$s, NULL),"
            + " name = iif(type = 'table', %2$s, 'sqlite_autoindex_' || %2$s"
            + " || substr(name, length('sqlite_autoindex_' || %1$s) + 1))"
            + " WHERE tbl_name = %1$s COLLATE NOCASE")
        .formatted(Words.string(from), Words.string(to), Words.string(definition));
  }
}
