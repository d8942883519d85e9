package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.rights.TargetRights;
import dev.lockstep.importer.sqlite.StagedTables;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Makes an import of new tables atomic, although its rows do not fit one transaction.
 *
 * <p>The transaction that creates the tables also gives them provisional names, so no client sees
 * them, and writes an undo log. The last transaction restores the names, and drops the log. If the
 * import fails in between, it runs the log; if it is killed, the same user's next import does. The
 * log is a view, so that no default privilege lets others add statements to it.
 */
final class Staging implements AutoCloseable {
  private static final String LOG_SUFFIX = "undo";
  private static final Pattern DROP =
      Pattern.compile("(?i)DROP (?:TABLE|VIEW|SCHEMA|TYPE|DOMAIN|SEQUENCE|COLLATION|ROUTINE) ");
  private static final int TRIES = 5;

  /** How many statements share a request, for which the node reads the whole schema. */
  private static final int SCRIPT_STATEMENTS = 20;

  private final Connection connection;
  private final String id = StagedTables.newId();

  /** Stands beside the first table, since the user may have no other schema. */
  private QualifiedName log = new QualifiedName(QualifiedName.PUBLIC, id + LOG_SUFFIX);

  /** Takes this import's lock, and undoes the imports that were killed. */
  Staging(Connection connection) throws SQLException {
    this.connection = connection;
    StagedTables.lock(connection, id);
    switchOffForeignKeys(connection);
    for (String stored :
        FirstColumn.of(
            connection,
            "SELECT name FROM sqlite_schema AS stored_schema WHERE type = 'view' AND name LIKE ?",
            "%" + GeneratedNames.IMPORT_PREFIX + "_".repeat(StagedTables.ID_CHARS) + LOG_SUFFIX)) {
      QualifiedName left = QualifiedName.ofStored(stored);
      String other = left.name().substring(0, left.name().length() - LOG_SUFFIX.length());
      // Another user's log could have any statement.
      if (TargetRights.of(connection).owns(stored) && StagedTables.lock(connection, other)) {
        undo(left);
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
    if (!plan.tables.isEmpty()) {
      log = plan.tables.getFirst().sibling(log.name());
    }
    // The log is dropped as late as possible, which is before its schema.
    undo.add(dropOf(log));
    undo.sort(Comparator.comparing(drop -> drop.startsWith("DROP SCHEMA")));
    StringJoiner steps = new StringJoiner(", ");
    for (int step = 0; step < undo.size(); step++) {
      steps.add("(" + step + ", " + ImportSql.literal(undo.get(step)) + ")");
    }
    statements.add("CREATE VIEW " + TargetNames.sql(log) + " (step, statement) AS VALUES " + steps);
    commit(connection, statements);
  }

  /** Shows the tables, and creates the rest. */
  void finish(ImportPlan plan) throws SQLException {
    List<String> statements = new ArrayList<>();
    plan.tables.forEach(table -> statements.add(rename(provisional(table), table)));
    statements.addAll(plan.afterRows);
    statements.add(dropOf(log));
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
        undo(log);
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

  private static String dropOf(QualifiedName log) {
    return "DROP VIEW " + TargetNames.sql(log);
  }

  private void undo(QualifiedName log) throws SQLException {
    for (String drop :
        FirstColumn.of(
            connection, "SELECT statement FROM " + TargetNames.sql(log) + " ORDER BY step")) {
      // Whoever has GRANT CREATE can replace a log, and must not become a superuser that way.
      if (!DROP.matcher(drop).lookingAt() || StatementSplitter.split(drop).size() != 1) {
        throw new SQLException("the view " + log + " is no undo log of an import; drop it");
      }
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
    return !FirstColumn.of(
            connection,
            "SELECT 1 FROM sqlite_schema AS stored_schema WHERE lower(name) = lower(?)",
            log.stored())
        .isEmpty();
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
