package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates {@code ADD COLUMN} with a computed default such as {@code CURRENT_TIMESTAMP}. SQLite
 * compiles such a statement, but fails to run it if the table has rows. Also rebuilds the indexes
 * whose meaning a new column changes.
 */
final class AddedColumn {
  private AddedColumn() {}

  /**
   * Returns the statements that add the column, or null if SQLite can run the statement itself.
   *
   * @param sql an ALTER TABLE that SQLite has compiled
   */
  static List<String> translate(
      String sql, String table, Definition.Column column, Catalog catalog, ColumnTyping typing)
      throws InvalidStatementException, SQLException {
    if (column.constraints().stream()
        .noneMatch(
            each -> each.rule() instanceof Constraint.Default given && isComputed(given.value()))) {
      return mayBeIndexedAsText(column.name(), table, catalog)
          ? List.of(sql, "REINDEX main." + Words.name(table))
          : null;
    }
    TableDefinition present = TableDefinition.of(catalog, table);
    String changed = present.edit().withColumn(column.span().in(sql));
    return new TableRebuild(present, changed, catalog, typing)
        .checkForeignKeysOf(column.name())
        .statements();
  }

  /**
   * Whether a table's indexes or generated columns have this name in double quotes. SQLite takes it
   * for a text only as long as there is no such column.
   */
  private static boolean mayBeIndexedAsText(String column, String table, Catalog catalog)
      throws SQLException {
    StoredDefinition definition = catalog.definition(table);
    String quoted = SqlNames.lower(SqlNames.quoted(column));
    Stream<String> indexes =
        catalog.indexesAndTriggers(table).stream()
            .filter(object -> object.type().equals("INDEX"))
            .map(Catalog.SchemaObject::sql);
    return definition != null
        && Stream.concat(Stream.of(definition.sql()), indexes)
            .anyMatch(sql -> SqlNames.lower(sql).indexOf(quoted, sql.indexOf('(')) >= 0);
  }

  private static boolean isComputed(Expression value) {
    if (value.form() != Form.GROUP) {
      return value.form() == Form.NOW;
    }
    Expression inner = value.operand(0);
    Expression unsigned =
        inner.form() == Form.SIGN && inner.name().equals("-") ? inner.operand(0) : inner;
    return !Set.of(Form.NULL, Form.NUMBER, Form.STRING, Form.BLOB, Form.COLUMN)
        .contains(unsigned.form());
  }
}
