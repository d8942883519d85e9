package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;

/** Evaluates {@code IF EXISTS} and {@code IF NOT EXISTS} in ALTER against the current schema. */
final class AlterConditions {
  private AlterConditions() {}

  /**
   * Evaluates the first IF EXISTS or IF NOT EXISTS of an ALTER statement. Returns the statement
   * without that clause if the condition holds, and otherwise a statement that does nothing.
   *
   * @return null if the statement has no condition
   */
  static String decided(Words words, SchemaReader schema) throws SQLException {
    if (words.isOneOf(1, "TABLE", "SEQUENCE") && words.are(2, "IF", "EXISTS")) {
      int end = words.afterName(words.are(4, "ONLY") ? 5 : 4);
      if (end == 4 || end >= words.size()) {
        return null;
      }
      String table = words.unquoted(end - 1);
      return schema.isUsed(table) ? without(words, 2, 4) : nothing(table);
    }
    int action = words.afterName(2);
    int condition = words.are(action + 1, "COLUMN") ? action + 2 : action + 1;
    boolean adds = words.are(action, "ADD") && words.are(condition, "IF", "NOT", "EXISTS");
    boolean drops = words.are(action, "DROP") && words.are(condition, "IF", "EXISTS");
    int column = condition + (adds ? 3 : 2);
    if (!words.are(1, "TABLE") || !adds && !drops || column >= words.size()) {
      return null;
    }
    String table = words.unquoted(action - 1);
    boolean exists =
        schema.columns(table).stream()
            .anyMatch(present -> SqlNames.same(present.name(), words.unquoted(column)));
    // An ALTER TABLE may list several actions. Replace it with a no-op only if it has just this
    // one, or the other actions would be lost.
    boolean isAlone = words.items(column, words.size()).size() == 1;
    return exists == adds && isAlone && schema.isTable(table)
        ? nothing(table)
        : without(words, condition, column);
  }

  private static String without(Words words, int begin, int end) {
    return words.text(0, begin) + " " + words.text(end, words.size());
  }

  /**
   * Returns a DDL statement that has no effect: DROP INDEX IF EXISTS for an index that does not
   * exist.
   *
   * @param table the index name to use. It must be unused or the name of a table, which no index
   *     can share
   */
  static String nothing(String table) {
    return "DROP INDEX IF EXISTS " + Words.name(table);
  }
}
