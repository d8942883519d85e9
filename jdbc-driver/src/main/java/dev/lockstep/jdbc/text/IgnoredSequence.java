package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.metadata.DeclarationParts;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.List;

/**
 * Detects a CREATE TABLE in which an {@code INTEGER PRIMARY KEY} column takes its default from a
 * sequence. The sequence would never be used: SQLite treats such a column as the rowid and ignores
 * its DEFAULT clause.
 */
final class IgnoredSequence {
  private IgnoredSequence() {}

  /**
   * Returns a warning if the SQL defines a rowid column with a sequence default, otherwise null.
   */
  static String warning(List<DriverSqlToken> text) {
    for (int i = 0; i < text.size(); i++) {
      String column = areAt(text, i, "CREATE", "TABLE") ? columnOf(text, i) : null;
      if (column != null) {
        return "column "
            + column
            + " gets no numbers from its sequence: SQLite ignores the default of an INTEGER PRIMARY"
            + " KEY. Declare it BIGINT NOT NULL PRIMARY KEY";
      }
    }
    return null;
  }

  private static String columnOf(List<DriverSqlToken> text, int create) {
    DeclarationParts table = DeclarationParts.of(text, create);
    for (int i = table.end(); i < text.size() && !text.get(i).is(";"); i++) {
      if (areAt(text, i, "WITHOUT", "ROWID")) {
        return null;
      }
    }
    for (List<DriverSqlToken> column : table.parts()) {
      if (areAt(column, 1, "INTEGER") && hasSequenceDefault(column) && isKey(column, table)) {
        return column.get(0).text();
      }
    }
    return null;
  }

  private static boolean hasSequenceDefault(List<DriverSqlToken> column) {
    return find(column, "DEFAULT") >= 0
        && (find(column, "NEXTVAL", "(") >= 0 || find(column, "NEXT", "VALUE", "FOR") >= 0);
  }

  /**
   * Returns whether the primary key consists of only this column, declared by either a column
   * constraint or a table constraint.
   */
  private static boolean isKey(List<DriverSqlToken> column, DeclarationParts table) {
    for (List<DriverSqlToken> part : table.parts()) {
      int key = find(part, "PRIMARY", "KEY", "(");
      if (key >= 0) {
        List<List<DriverSqlToken>> names = DeclarationParts.of(part, key).parts();
        return names.size() == 1
            && !names.get(0).isEmpty()
            && names.get(0).get(0).text().equalsIgnoreCase(column.get(0).text());
      }
    }
    return find(column, "PRIMARY", "KEY") >= 0;
  }

  /** Returns the index of the first occurrence of this sequence of words in the tokens, or -1. */
  private static int find(List<DriverSqlToken> tokens, String... words) {
    for (int i = 0; i < tokens.size(); i++) {
      if (areAt(tokens, i, words)) {
        return i;
      }
    }
    return -1;
  }

  private static boolean areAt(List<DriverSqlToken> tokens, int index, String... words) {
    for (int i = 0; i < words.length; i++) {
      if (index + i >= tokens.size() || !tokens.get(index + i).is(words[i])) {
        return false;
      }
    }
    return true;
  }
}
