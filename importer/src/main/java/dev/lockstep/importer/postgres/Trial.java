package dev.lockstep.importer.postgres;

import dev.lockstep.importer.foreign.NotImportable;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A transaction in which definitions are tried, and which is always rolled back. */
final class Trial implements AutoCloseable {
  /** The errors that say nothing about a definition: connection, rights, conflicts, resources. */
  private static final Pattern NO_REFUSAL =
      Pattern.compile("(?:08|25|28|40|53|57|58).*|42501|55P03");

  private static final Pattern POSITION = Pattern.compile(" \\(at \".*");

  /** A savepoint costs as much as a definition, so only every so many definitions get one. */
  private static final int STATEMENTS_PER_SAVEPOINT = 16;

  private final Connection connection;
  private final List<String> sinceSavepoint = new ArrayList<>();
  private Savepoint savepoint;

  Trial(Connection connection) throws SQLException {
    this.connection = connection;
    connection.setAutoCommit(false);
  }

  Connection connection() {
    return connection;
  }

  /**
   * Runs statements, and returns their warnings.
   *
   * @param mustWork whether a warning that the object cannot be used counts as a refusal
   * @throws NotImportable if the node refuses a statement; none has taken effect then
   */
  List<String> run(List<String> statements, boolean mustWork) throws SQLException, NotImportable {
    return run(statements, mustWork, true);
  }

  private List<String> run(List<String> statements, boolean mustWork, boolean keeps)
      throws SQLException, NotImportable {
    if (Thread.interrupted()) {
      throw new SQLException("interrupted");
    }
    if (savepoint == null || sinceSavepoint.size() >= (keeps ? STATEMENTS_PER_SAVEPOINT : 1)) {
      savepoint = connection.setSavepoint();
      sinceSavepoint.clear();
    }
    boolean hasEffect = false;
    List<String> warnings = new ArrayList<>();
    String refusal;
    try {
      for (String sql : statements) {
        warnings.addAll(execute(connection, sql));
        hasEffect = true;
      }
      refusal =
          warnings.stream().filter(each -> mustWork && isFailure(each)).findFirst().orElse(null);
    } catch (SQLException e) {
      if (e.getSQLState() == null || NO_REFUSAL.matcher(e.getSQLState()).matches()) {
        throw e;
      }
      refusal = e.getMessage().lines().findFirst().orElse("");
    }
    if (refusal == null && keeps) {
      sinceSavepoint.addAll(statements);
    } else if (hasEffect) {
      connection.rollback(savepoint);
      for (String sql : sinceSavepoint) {
        execute(connection, sql);
      }
    }
    if (refusal != null) {
      throw new NotImportable(POSITION.matcher(refusal).replaceFirst(""));
    }
    return warnings;
  }

  /** Call this before statements that are sent on the connection itself, so that they stay. */
  void forgetSavepoint() {
    savepoint = null;
  }

  /** Throws unless a statement would run, and leaves no effect. */
  void test(String sql) throws SQLException, NotImportable {
    run(List.of(sql), true, false);
  }

  static boolean isFailure(String warning) {
    return warning.contains(" will fail");
  }

  /** Runs a statement, and returns its warnings. */
  static List<String> execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(sql);
      List<String> warnings = new ArrayList<>();
      for (SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
        warnings.add(each.getMessage());
      }
      return warnings;
    }
  }

  @Override
  public void close() throws SQLException {
    connection.rollback();
    connection.setAutoCommit(true);
  }
}
