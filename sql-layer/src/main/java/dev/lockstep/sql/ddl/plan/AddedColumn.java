package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates an {@code ADD COLUMN} that SQLite has compiled. If the table has rows, SQLite refuses
 * to run many forms, and scans the table for any CHECK, even that of a type.
 *
 * <p>Values that must be computed for each row take a rebuild. Otherwise only the definition
 * changes, and old rows show the default. Indexes whose meaning the new column changes are built
 * again.
 */
final class AddedColumn {
  private AddedColumn() {}

  /**
   * Returns the statements that add the column, or null if SQLite can run the statement itself.
   *
   * @param sql an ALTER TABLE that SQLite has compiled
   * @param declaration the text of the column
   */
  static List<String> translate(
      String sql,
      String table,
      String declaration,
      Definition.Column column,
      Catalog catalog,
      ColumnTyping typing)
      throws InvalidStatementException, SQLException {
    boolean standard = catalog.convertsValues();
    List<Constraint.Rule> rules = column.constraints().stream().map(Constraint::rule).toList();
    boolean rebuilds =
        rules.stream()
            .anyMatch(rule ->
                (rule instanceof Constraint.Default given && isComputed(given.value()))
                    || (standard
                        && rule instanceof Constraint.Generated generated
                        && generated.stored()));
    List<String> statements = new ArrayList<>();
    if (rebuilds || (standard && !rules.isEmpty() && !catalog.table(table).strict())) {
      TableDefinition present = TableDefinition.of(catalog, table);
      String changed = present.edit().withColumn(declaration);
      if (rebuilds) {
        return new TableRebuild(present, changed, catalog, typing)
            .checkForeignKeysOf(column.name())
            .statements();
      }
      statements.addAll(present.extendedTo(changed, catalog));
      statements.addAll(checks(TableModel.of(changed), column.name(), catalog));
    } else {
      statements.add(sql);
    }
    if (mayBeIndexedAsText(column.name(), table, catalog)) {
      statements.add("REINDEX main." + Words.name(table));
    }
    return statements.equals(List.of(sql)) ? null : statements;
  }

  /** Checks the new column's constraints, on one row unless they depend on other columns. */
  private static List<String> checks(TableModel table, String column, Catalog catalog)
      throws SQLException {
    boolean isGenerated = table.clause(Kind.GENERATED, column) != null;
    boolean isNull = !isGenerated && table.clause(Kind.DEFAULT, column) == null;
    ConstraintNames names = new ConstraintNames(table);
    List<String> checks = new ArrayList<>();
    for (Clause clause : table.clauses()) {
      if (clause.covers(column) && !(isNull && clause.kind() == Kind.FOREIGN_KEY)) {
        boolean isAlike =
            !isGenerated && names.columnsOf(clause).equals(List.of(SqlNames.lower(column)));
        checks.addAll(
            new RowChecks(table, catalog)
                .of(clause, isAlike ? RowChecks.Rows.ONE : RowChecks.Rows.ALL));
      }
    }
    return checks;
  }

  /**
   * Whether a table's indexes or generated columns have this name in double quotes. SQLite takes it
   * for a text only as long as there is no such column.
   */
  private static boolean mayBeIndexedAsText(String column, String table, Catalog catalog)
      throws SQLException {
    StoredDefinition definition = catalog.definition(table);
    String quoted = SqlNames.lower(SqlNames.quoted(column));
    Stream<String> indexes = catalog.indexesOf(table).stream().map(each -> each.stored().sql());
    return definition != null
        && Stream.concat(Stream.of(definition.sql()), indexes)
            .anyMatch(sql -> SqlNames.lower(sql).indexOf(quoted, sql.indexOf('(')) >= 0);
  }

  private static boolean isComputed(Expression value) {
    if (value.form() != Form.GROUP) {
      return value.form() == Form.NOW;
    }
    Expression inner = value.ungrouped();
    Expression unsigned =
        inner.form() == Form.SIGN && inner.name().equals("-") ? inner.operand(0) : inner;
    return !Set.of(Form.NULL, Form.NUMBER, Form.STRING, Form.BLOB, Form.COLUMN)
        .contains(unsigned.form());
  }
}
