package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.sqlite.StagedTables;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes an import of new tables atomic, although its rows do not fit one transaction.
 *
 * <p>The transaction that creates the tables also gives them provisional names, so no client sees
 * them, and writes an undo log into a table. The last transaction restores the names, and drops the
 * log. If the import fails in between, it runs the log; if it is killed, the next import does.
 */
final class Staging implements AutoCloseable {
  private static final String LOG_SUFFIX = "undo";
  private static final int TRIES = 5;

  /** How many statements share a request, for which the node reads the whole schema. */
  private static final int SCRIPT_STATEMENTS = 20;

  private final Connection connection;
  private final String id = StagedTables.newId();

  /** Takes this import's lock, and undoes the imports that were killed. */
  Staging(Connection connection) throws SQLException {
    this.connection = connection;
    StagedTables.lock(connection, id);
    switchOffForeignKeys(connection);
    for (String log :
        FirstColumn.of(
            connection,
            "SELECT name FROM sqlite_schema WHERE type = 'table' AND name LIKE ?",
            GeneratedNames.IMPORT_PREFIX + "_".repeat(StagedTables.ID_CHARS) + LOG_SUFFIX)) {
      String other = log.substring(0, log.length() - LOG_SUFFIX.length());
      if (StagedTables.lock(connection, other)) {
        undo(log);
        StagedTables.unlock(connection, other);
      }
    }
    StagedTables.removeAbandoned(connection);
  }

  static void switchOffForeignKeys(Connection connection) throws SQLException {
    Trial.execute(connection, "PRAGMA foreign_keys = OFF");
  }

  QualifiedName provisional(QualifiedName table) {
    return table.sibling(id + GeneratedNames.TRANSLATED + "_" + table.name());
  }

  /** Returns a message with the tables' own names. */
  String withOwnNames(String message) {
    return message.replace(id + GeneratedNames.TRANSLATED + "_", "");
  }

  /** Creates all that the rows need. */
  void begin(ImportPlan plan) throws SQLException {
    List<String> statements = new ArrayList<>(plan.beforeRows);
    List<String> undo = new ArrayList<>();
    for (QualifiedName table : plan.tables) {
      statements.add(rename(table, provisional(table)));
      undo.add("DROP TABLE IF EXISTS " + TargetNames.sql(provisional(table)));
    }
    undo.addAll(plan.undo);
    statements.add("CREATE TABLE " + log() + " (step INTEGER PRIMARY KEY, statement TEXT)");
    for (int step = 0; step < undo.size(); step++) {
      statements.add(
          "INSERT INTO %s VALUES (%s, %s)"
              .formatted(log(), step, ImportSql.literal(undo.get(step))));
    }
    commit(connection, statements);
  }

  /** Shows the tables, and creates the rest. */
  void finish(ImportPlan plan) throws SQLException {
    List<String> statements = new ArrayList<>();
    plan.tables.forEach(table -> statements.add(rename(provisional(table), table)));
    statements.addAll(plan.afterRows);
    statements.add("DROP TABLE " + log());
    try {
      commit(connection, statements);
    } catch (SQLException e) {
      if (!SqlState.OUTCOME_UNKNOWN.code().equals(e.getSQLState()) || hasLog()) {
        throw e;
      }
    }
  }

  private static String rename(QualifiedName from, QualifiedName to) {
    return "ALTER TABLE " + TargetNames.sql(from) + " RENAME TO " + ImportSql.quoted(to.name());
  }

  /** Runs statements in one transaction, again if it conflicts with another. */
  static void commit(Connection connection, List<String> statements) throws SQLException {
    for (int tries = 1; ; tries++) {
      connection.setAutoCommit(false);
      try {
        for (int start = 0; start < statements.size(); start += SCRIPT_STATEMENTS) {
          int end = Math.min(start + SCRIPT_STATEMENTS, statements.size());
          Trial.execute(connection, String.join(";\n", statements.subList(start, end)));
        }
        connection.commit();
        return;
      } catch (SQLException e) {
        if (!SqlState.SERIALIZATION_FAILURE.code().equals(e.getSQLState()) || tries == TRIES) {
          throw e;
        }
      } finally {
        // Enabling autocommit would commit what a failure has left.
        connection.rollback();
        connection.setAutoCommit(true);
      }
    }
  }

  /** Undoes the import, and returns the error to report. */
  ImportException takenBack(Exception failure) {
    String message = withOwnNames(String.valueOf(failure.getMessage()));
    // Clear the interrupt flag temporarily, so that the cleanup also works after Ctrl-C.
    boolean interrupted = Thread.interrupted();
    try {
      if (hasLog()) {
        undo(log());
      }
      return new ImportException(message + "; nothing was imported", failure);
    } catch (SQLException e) {
      return new ImportException(
          "%s; the cluster could not be asked (%s), but either all tables were imported or none"
              .formatted(message, e.getMessage()),
          failure);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void undo(String log) throws SQLException {
    List<String> drops =
        new ArrayList<>(
            FirstColumn.of(
                connection, "SELECT statement FROM " + ImportSql.quoted(log) + " ORDER BY step"));
    drops.add("DROP TABLE " + ImportSql.quoted(log));
    for (String drop : drops) {
      try {
        Trial.execute(connection, drop);
      } catch (SQLException e) {
        // An object stays if somebody has begun to use it.
        if (!"2BP01".equals(e.getSQLState()) && !drop.startsWith("DROP SCHEMA")) {
          throw e;
        }
      }
    }
  }

  private boolean hasLog() throws SQLException {
    return !FirstColumn.of(connection, "SELECT 1 FROM sqlite_schema WHERE name = ?", log())
        .isEmpty();
  }

  private String log() {
    return id + LOG_SUFFIX;
  }

  @Override
  public void close() {
    try {
      StagedTables.unlock(connection, id);
    } catch (SQLException e) {
      // Closing the connection also releases the lock.
    }
  }
}
