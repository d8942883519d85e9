package dev.lockstep.importer.rights;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Runs statements on rights in a transaction that goes on after a refusal. */
final class Attempt {
  /** The errors that say nothing about a statement: connection, conflicts, resources. */
  private static final Pattern NO_REFUSAL = Pattern.compile("(?:08|25|28|40|53|57|58).*|55P03");

  private static final Pattern NO_SUCH_OBJECT = Pattern.compile("42P01|42704|42883|3F000");

  /** Why the node has refused a statement. */
  record Refusal(String message, boolean lacksObject) {}

  private final Connection connection;
  private final List<String> accepted = new ArrayList<>();

  Attempt(Connection connection) {
    this.connection = connection;
  }

  /** Returns null if the statement has run. */
  Refusal run(String sql) throws SQLException {
    if (Thread.interrupted()) {
      throw new SQLException("interrupted");
    }
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(sql);
      accepted.add(sql);
      return null;
    } catch (SQLException e) {
      if (e.getSQLState() == null || NO_REFUSAL.matcher(e.getSQLState()).matches()) {
        throw e;
      }
      return new Refusal(
          e.getMessage().lines().findFirst().orElse("").replaceFirst(" \\(at \".*", ""),
          NO_SUCH_OBJECT.matcher(e.getSQLState()).matches());
    }
  }

  /** Returns the statements that have run. */
  List<String> accepted() {
    return accepted;
  }
}
