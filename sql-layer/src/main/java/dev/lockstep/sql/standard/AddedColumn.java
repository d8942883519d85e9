package dev.lockstep.sql.standard;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Translates {@code ADD COLUMN} with a computed default such as {@code CURRENT_TIMESTAMP}. SQLite
 * compiles such a statement, but fails to run it if the table has rows.
 */
final class AddedColumn {
  private AddedColumn() {}

  /**
   * Returns the statements that rebuild the table with the new column, or null if SQLite can run
   * the statement itself.
   *
   * @param words an ALTER TABLE that SQLite has compiled
   */
  static List<String> translate(Words words, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    int add = words.afterName(2);
    int name = words.are(add + 1, "COLUMN") ? add + 2 : add + 1;
    if (!words.are(add, "ADD")
        || IntStream.range(name, words.size())
            .noneMatch(i -> words.are(i, "DEFAULT") && isComputed(words, i + 1))) {
      return null;
    }
    TableDefinition present = schema.requireDefinition(words.unquoted(add - 1));
    String changed = new TableElements(present.sql()).withColumn(words.text(name, words.size()));
    return new TableRebuild(present, changed, schema)
        .checkForeignKeysOf(words.unquoted(name))
        .statements();
  }

  private static boolean isComputed(Words words, int value) {
    if (!words.isSymbol(value, '(')) {
      return words.isOneOf(value, "CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");
    }
    int operand = words.isSymbol(value + 1, '-') ? value + 2 : value + 1;
    return !words.isSymbol(operand + 1, ')') || isComputed(words, operand);
  }
}
