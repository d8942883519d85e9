package dev.lockstep.sql.standard;

import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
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
   * @param words an ALTER TABLE that SQLite has compiled
   */
  static List<String> translate(Words words, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    int add = words.afterName(2);
    int name = words.are(add + 1, "COLUMN") ? add + 2 : add + 1;
    if (!words.are(add, "ADD")) {
      return null;
    }
    if (IntStream.range(name, words.size())
        .noneMatch(i -> words.are(i, "DEFAULT") && isComputed(words, i + 1))) {
      String table = words.unquoted(add - 1);
      return mayBeIndexedAsText(words.unquoted(name), table, schema)
          ? List.of(words.sql(), "REINDEX main." + Words.name(table))
          : null;
    }
    TableDefinition present = schema.requireDefinition(words.unquoted(add - 1));
    String changed = new TableElements(present.sql()).withColumn(words.text(name, words.size()));
    return new TableRebuild(present, changed, schema)
        .checkForeignKeysOf(words.unquoted(name))
        .statements();
  }

  /**
   * Whether a table's indexes or generated columns have this name in double quotes. SQLite takes it
   * for a text only as long as there is no such column.
   */
  private static boolean mayBeIndexedAsText(String column, String table, SchemaReader schema)
      throws SQLException {
    TableDefinition definition = schema.definition(table);
    String quoted = SqlNames.lower(SqlNames.quoted(column));
    Stream<String> indexes =
        schema.indexesAndTriggers(table).stream()
            .filter(object -> object.type().equals("INDEX"))
            .map(SchemaReader.SchemaObject::sql);
    return definition != null
        && Stream.concat(Stream.of(definition.sql()), indexes)
            .anyMatch(sql -> SqlNames.lower(sql).indexOf(quoted, sql.indexOf('(')) >= 0);
  }

  private static boolean isComputed(Words words, int value) {
    if (!words.isSymbol(value, '(')) {
      return words.isOneOf(value, "CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");
    }
    int operand = words.isSymbol(value + 1, '-') ? value + 2 : value + 1;
    return !words.isSymbol(operand + 1, ')') || isComputed(words, operand);
  }
}
