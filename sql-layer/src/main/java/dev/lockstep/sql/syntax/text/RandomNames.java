package dev.lockstep.sql.syntax.text;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes column names that differ between nodes. In a subquery or view, SQLite numbers columns
 * of the same name from {@code id:1} to {@code id:4}, and gives further ones a random number.
 */
public final class RandomNames {

  private static final Pattern NUMBER = Pattern.compile(":(?![1-4]\\b)\\d+(?=\"|$)");

  private RandomNames() {}

  /** Whether a name needs the test of {@link #areIn}. */
  public static boolean mayBeIn(String name) {
    return name.indexOf(':') >= 0 && NUMBER.matcher(name).find();
  }

  /**
   * Whether a name, or a generated CREATE TABLE, has a number that no user has written.
   *
   * @param sql the statement from which SQLite has derived the names
   */
  public static boolean areIn(String names, String sql, Connection connection) throws SQLException {
    for (Matcher number = NUMBER.matcher(names); number.find(); ) {
      if (!sql.contains(number.group()) && !isInSchema(number.group(), connection)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isInSchema(String text, Connection connection) throws SQLException {
    try (PreparedStatement search =
        connection.prepareStatement("SELECT 1 FROM main.sqlite_schema WHERE instr(sql, ?)")) {
      search.setString(1, text);
      try (ResultSet row = search.executeQuery()) {
        return row.next();
      }
    }
  }
}
