package dev.lockstep.cli.check;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a migration in one transaction, as Flyway's plug-in does, but goes on after errors. */
final class MigrationTrial {
  private static final Pattern TRANSACTION_CONTROL =
      Pattern.compile(
          "(?i)(BEGIN|START|COMMIT|END|ROLLBACK|ABORT)(\\s+(DEFERRED|IMMEDIATE|EXCLUSIVE))?"
              + "(\\s+WORK|\\s+TRANSACTION(\\s+\\w+)?)?(\\s+ISOLATION(\\s+\\w+){2,3})?");

  /** With real schemas, Flyway's plug-in runs this outside a transaction. */
  private static final Pattern CONCURRENT_INDEX =
      Pattern.compile("(?i)(CREATE|DROP)\\s+(UNIQUE\\s+)?INDEX\\s+CONCURRENTLY\\b");

  private final Connection connection;
  private final CheckReport report;

  /** Where the script's own transaction has begun, or null. */
  private Savepoint begin;

  MigrationTrial(Connection connection, CheckReport report) {
    this.connection = connection;
    this.report = report;
  }

  /**
   * Reports the outcome of each statement.
   *
   * @throws SQLException if the connection is lost
   */
  void run(Migration migration) throws SQLException {
    List<Migration.Step> steps = migration.steps();
    boolean isStandardMode = "standard".equals(connection.getClientInfo("sqlMode"));
    connection.setAutoCommit(
        steps.stream()
            .map(Migration.Step::sql)
            .allMatch(sql ->
                sql.equalsIgnoreCase("VACUUM")
                    || (isStandardMode && CONCURRENT_INDEX.matcher(sql).lookingAt())));
    for (Migration.Step step : steps) {
      try {
        report.ran(step, execute(step.sql()));
      } catch (SQLException e) {
        failed(step, e);
      }
    }
    try {
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
    } catch (SQLException e) {
      failed(migration.commit(), e);
      connection.rollback();
    }
    connection.setAutoCommit(true);
    execute("PRAGMA foreign_keys = ON");
    if (isStandardMode) {
      execute("RESET ROLE");
    }
  }

  private SQLWarning execute(String sql) throws SQLException {
    Matcher control = TRANSACTION_CONTROL.matcher(sql);
    if (control.matches()) {
      control(SqlNames.upper(control.group(1)));
      return null;
    }
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(sql);
      return statement.getWarnings();
    }
  }

  private void control(String verb) throws SQLException {
    if (verb.equals("ROLLBACK") || verb.equals("ABORT")) {
      if (begin == null) {
        connection.rollback();
      } else {
        connection.rollback(begin);
      }
    }
    begin = verb.equals("BEGIN") || verb.equals("START") ? connection.setSavepoint() : null;
  }

  private void failed(Migration.Step step, SQLException error) throws SQLException {
    String state = String.valueOf(error.getSQLState());
    if (state.startsWith("08")) {
      throw error;
    }
    report.failed(step, error);
    if (state.startsWith("40") || state.equals("25P02")) {
      begin = null;
      connection.rollback();
    }
  }
}
