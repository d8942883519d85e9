package dev.lockstep.calcite.standard;

import dev.lockstep.calcite.bridge.Bridge;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.ddl.plan.SchemaNames;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Translates MERGE to a single INSERT … ON CONFLICT DO UPDATE. To update a matched row, the
 * statement tries to insert a row with the same key, which triggers DO UPDATE. The join completes
 * before any row is written, so the statement does not see its own changes.
 */
final class MergeStatement {
  private static final String ROWS = Queries.INNER;
  private static final String MATCHED = "lockstep_matched";
  private static final String TARGET = "lockstep_target";

  private final Rewriter rewriter;
  private final Bridge bridge;
  private final StatementTree.Merge merge;
  private final String source;
  private final String condition;
  private final String table;
  private final String alias;
  private final List<CatalogTable.Column> columns = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  private boolean withoutRowid;

  MergeStatement(Rewriter rewriter, Bridge bridge, StatementTree.Merge merge)
      throws UntranslatableException, SQLException {
    this.rewriter = rewriter;
    this.merge = merge;
    this.bridge = bridge;
    this.table = merge.target().table();
    this.alias = merge.target().alias();
    if (merge.target().name().schema() != null) {
      SchemaNames.check(merge.target().name().schema(), table);
    }
    if (merge.target().hint() != null) {
      throw new UntranslatableException("MERGE with INDEXED BY");
    }
    readTable();
    this.condition = translated(merge.source().on());
    this.source = rewriter.writeFrom(rewriter.rewrite(bridge.source(merge.source())));
  }

  private void readTable() throws UntranslatableException, SQLException {
    Catalog schema = rewriter.schema();
    List<CatalogTable.Column> all = schema.columnsOf(table);
    if (all.isEmpty()) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such table: " + table);
    }
    if (!schema.isTable(table)) {
      throw new InvalidStatementException(
          SqlState.WRONG_OBJECT_TYPE.code(), "MERGE needs a table, which " + table + " is not");
    }
    List<String> primaryKey = new ArrayList<>();
    for (CatalogTable.Column column : all) {
      if (!column.generated()) {
        columns.add(column);
      }
      if (column.primaryKey() > 0) {
        primaryKey.add(column.name());
      }
    }
    boolean alone = primaryKey.size() == 1 && !schema.hasPrimaryKeyIndex(table);
    withoutRowid = schema.isWithoutRowid(table);
    if (withoutRowid || alone) {
      keys.addAll(primaryKey);
    } else {
      keys.add(rowid(all));
    }
  }

  private static String rowid(List<CatalogTable.Column> columns) throws UntranslatableException {
    for (String name : List.of("rowid", "_rowid_", "oid")) {
      if (columns.stream().noneMatch(column -> SqlNames.same(column.name(), name))) {
        return name;
      }
    }
    throw new UntranslatableException("MERGE into a table that hides its rowid");
  }

  String translate() throws UntranslatableException, SQLException {

    Map<String, String> updated = updated();
    Map<String, String> inserted = inserted();
    return updated == null ? insertOnly(inserted) : upsert(updated, inserted);
  }

  /**
   * Returns the SQL value of each column that WHEN MATCHED sets, or null if there is no such
   * clause.
   */
  private Map<String, String> updated() throws UntranslatableException, SQLException {
    if (merge.assignments().isEmpty()) {
      return null;
    }
    Map<String, String> values = new LinkedHashMap<>();
    for (Assignment assignment : merge.assignments()) {
      if (assignment.columns().size() > 1) {
        throw new UntranslatableException("MERGE that sets a list of columns");
      }
      CatalogTable.Column column = column(assignment.columns().get(0));
      if (keys.contains(column.name())) {
        throw new UntranslatableException("MERGE that sets the key " + column.name());
      }
      values.put(column.name(), value(assignment.value(), column));
    }
    if (rewriter.schema().hasInsertTrigger(table)) {
      throw new UntranslatableException(
          "MERGE that updates rows of a table with a trigger for INSERT");
    }
    return values;
  }

  /**
   * Returns the SQL value of each column that WHEN NOT MATCHED inserts, or null if there is no such
   * clause.
   */
  private Map<String, String> inserted() throws UntranslatableException, SQLException {
    if (merge.values() == null) {
      return null;
    }
    List<CatalogTable.Column> targets = new ArrayList<>();
    if (merge.columns().isEmpty()) {
      targets.addAll(columns);
    } else {
      for (String name : merge.columns()) {
        targets.add(column(name));
      }
    }
    List<Output> row = row(merge.values());
    if (row.size() != targets.size()) {
      throw new InvalidStatementException(
          SqlState.SYNTAX_ERROR.code(), row.size() + " values for " + targets.size() + " columns");
    }
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 0; i < row.size(); i++) {
      values.put(targets.get(i).name(), value(row.get(i).expression(), targets.get(i)));
    }
    return values;
  }

  private static List<Output> row(QueryTree values) throws UntranslatableException {
    Select first = values.selects().get(0);
    if (first.isValues() && first.span().equals(values.span())) {
      return first.outputs();
    }
    throw new UntranslatableException("MERGE that inserts a query");
  }

  private CatalogTable.Column column(String simple) throws UntranslatableException {
    for (CatalogTable.Column column : columns) {
      if (SqlNames.same(column.name(), simple)) {
        return column;
      }
    }
    throw new InvalidStatementException(
        SqlState.UNDEFINED_COLUMN.code(), "table " + table + " has no column named " + simple);
  }

  private String value(Expression value, CatalogTable.Column column)
      throws UntranslatableException, SQLException {
    return value.form() == Form.KEYWORD ? defaultOf(column) : translated(value);
  }

  private String translated(Expression value) throws UntranslatableException, SQLException {
    return rewriter.write(rewriter.rewrite(bridge.expression(value)));
  }

  private static String defaultOf(CatalogTable.Column column) {
    return column.defaultText() == null ? "NULL" : "(" + column.defaultText() + ")";
  }

  private String insertOnly(Map<String, String> inserted) {
    return "INSERT INTO "
        + quoted(table)
        + " ("
        + String.join(", ", inserted.keySet().stream().map(MergeStatement::quoted).toList())
        + ") SELECT "
        + String.join(", ", inserted.values())
        + " FROM "
        + source
        + " WHERE NOT EXISTS (SELECT 1 FROM "
        + target()
        + " WHERE "
        + condition
        + ")";
  }

  private String upsert(Map<String, String> updated, Map<String, String> inserted) {
    List<String> names = new ArrayList<>(keys);
    columns.stream()
        .map(CatalogTable.Column::name)
        .filter(name -> !keys.contains(name))
        .forEach(names::add);
    StringBuilder rows = new StringBuilder();
    for (String name : names) {
      String newValue = inserted == null ? "NULL" : inserted.getOrDefault(name, ofNewRow(name));
      String oldValue = alias() + "." + quoted(name);
      rows.append(", CASE WHEN ")
          .append(matched())
          .append(" THEN ")
          .append(updated.getOrDefault(name, oldValue))
          .append(" ELSE ")
          .append(newValue)
          .append(" END");
    }
    String columnList = String.join(", ", names.stream().map(MergeStatement::quoted).toList());
    String keyList = String.join(", ", keys.stream().map(MergeStatement::quoted).toList());
    StringBuilder selected = new StringBuilder();
    for (String name : names) {
      selected.append(selected.isEmpty() ? "" : ", ");
      selected.append(name.equals(keys.get(0)) ? checkedKey(keyList, inserted) : quoted(name));
    }
    StringBuilder set = new StringBuilder();
    for (String name : updated.keySet()) {
      set.append(set.isEmpty() ? "" : ", ");
      set.append(quoted(name)).append(" = excluded.").append(quoted(name));
    }
    String join =
        source + (inserted == null ? " JOIN " : " LEFT JOIN ") + target() + " ON " + condition;
    return "WITH %s(%s, %s) AS MATERIALIZED (SELECT %s%s FROM %s)"
            .formatted(ROWS, MATCHED, columnList, matched(), rows, join)
        + " INSERT INTO %s AS %s (%s) SELECT %s FROM %s WHERE true"
            .formatted(quoted(table), TARGET, columnList, selected, ROWS)
        + " ON CONFLICT (%s) DO UPDATE SET %s".formatted(keyList, set)
        + (givesKeys(inserted) ? onlyIfMatched(keyList) : "");
  }

  /**
   * Returns a WHERE clause that keeps an inserted row from updating another row. Their keys may
   * differ until the column's type or collation applies, as {@code '7'} and {@code 7} do.
   */
  private String onlyIfMatched(String keyList) {
    StringBuilder matched =
        new StringBuilder(
            "(%1$s) IN (SELECT %1$s FROM %2$s WHERE %3$s)".formatted(keyList, ROWS, MATCHED));
    for (String key : keys) {
      matched.append(
          " AND excluded.%1$s = %2$s.%1$s COLLATE BINARY".formatted(quoted(key), TARGET));
    }
    return " WHERE CASE WHEN %s THEN 1 ELSE lockstep_error(%s) END"
        .formatted(matched, duplicateKeyMessage());
  }

  private boolean givesKeys(Map<String, String> inserted) {
    return inserted != null
        && (withoutRowid || inserted.keySet().stream().anyMatch(keys::contains));
  }

  private String duplicateKeyMessage() {
    return "'UNIQUE constraint failed: " + (table + "." + keys.get(0)).replace("'", "''") + "'";
  }

  /**
   * Returns an SQL expression that checks one row of the MERGE. The expression raises an error if
   * the row would be updated twice, or inserted with a key that already exists. Otherwise it yields
   * the row's first key column. Its window puts new rows without a key last, so that no generated
   * key equals a given one.
   */
  private String checkedKey(String keyList, Map<String, String> inserted) {
    String first = quoted(keys.get(0));
    StringBuilder same = new StringBuilder();
    for (String key : keys) {
      same.append(same.isEmpty() ? "" : " AND ");
      same.append("lockstep_other.").append(quoted(key)).append(" = ");
      same.append(ROWS).append('.').append(quoted(key));
    }
    String unique = duplicateKeyMessage();
    return "CASE WHEN "
        + first
        + " IS NOT NULL AND row_number() OVER (PARTITION BY "
        + MATCHED
        + ", "
        + first
        + " IS NULL, "
        + keyList
        + ") > 1 THEN lockstep_error(CASE WHEN "
        + MATCHED
        + " THEN 'cardinality violation: MERGE would change a row twice' ELSE "
        + unique
        + " END)"
        + (givesKeys(inserted)
            ? " WHEN NOT "
                + MATCHED
                + " AND EXISTS (SELECT 1 FROM "
                + quoted(table)
                + " AS lockstep_other WHERE "
                + same
                + ") THEN lockstep_error("
                + unique
                + ")"
            : "")
        + " ELSE "
        + first
        + " END";
  }

  private String ofNewRow(String name) {
    for (CatalogTable.Column column : columns) {
      if (column.name().equals(name)) {
        // Use NULL rather than the default for an INTEGER PRIMARY KEY: SQLite generates the value
        // of such a column and ignores its default.
        return keys.contains(name) && !withoutRowid ? "NULL" : defaultOf(column);
      }
    }
    return "NULL";
  }

  private String matched() {
    return alias() + "." + quoted(keys.get(0)) + " IS NOT NULL";
  }

  private String target() {
    return quoted(table) + " AS " + alias();
  }

  private String alias() {
    return quoted(alias);
  }

  private static String quoted(String name) {
    return "`" + name.replace("`", "``") + "`";
  }
}
