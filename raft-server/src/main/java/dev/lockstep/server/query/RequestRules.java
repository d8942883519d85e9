package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.query.Plan.Purpose;
import dev.lockstep.server.query.Plan.Statement;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.util.List;

/** Refuses the statements that a request may not have, alone or together, in its context. */
final class RequestRules {
  private RequestRules() {}

  /** Checks what only the statements together can violate. */
  static void checkTogether(
      Execute execute, List<Statement> statements, Purpose purpose, boolean writes)
      throws RefusedException {
    if (statements.size() > 1) {
      for (Statement statement : statements) {
        checkNotAlone(statement.analyzed());
        if (statement.analyzed().lock() != null && purpose != Purpose.AUTOCOMMIT) {
          throw refused(
              SqlState.NOT_SUPPORTED.code(), "FOR UPDATE must be a statement of its own", 0);
        }
      }
    }
    if (writes || purpose != Purpose.AUTOCOMMIT) {
      checkOfTheNode(statements);
      if (PlanCommands.requiredCount(statements) > Limits.STATEMENTS_MAX) {
        throw refused(
            SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
            "the request needs more than %s statements of SQLite; send it in parts"
                .formatted(Limits.STATEMENTS_MAX),
            0);
      }
    }
    checkRows(execute.expectation(), statements);
    if (execute.seen().count() > 0 && (statements.size() != 1 || writes)) {
      throw new RefusedException(
          Failures.protocol("rows to skip of something else than one query"));
    }
  }

  /** Checks one statement, which is the call with this index. */
  static void check(
      Execute execute, StatementCall call, AnalyzedStatement statement, Purpose purpose, int index)
      throws RefusedException {
    if (statement.kind() == StatementKind.TRANSACTION_CONTROL) {
      throw refused(
          SqlState.INVALID_TRANSACTION_TERMINATION.code(),
          "BEGIN, COMMIT and ROLLBACK must each be sent alone; or use Connection.setAutoCommit,"
              + " commit and rollback",
          index);
    }
    if (statement.kind() == StatementKind.SAVEPOINT_CONTROL && purpose == Purpose.AUTOCOMMIT) {
      throw refused(
          SqlState.NO_ACTIVE_TRANSACTION.code(),
          "a savepoint needs a transaction: call setAutoCommit(false) first",
          index);
    }
    if (Plan.databaseCommand(statement) != null && purpose != Purpose.AUTOCOMMIT) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(),
          statement.access() + " cannot run inside a transaction block: use autocommit",
          index);
    }
    if (Plan.isVacuum(statement) && purpose != Purpose.AUTOCOMMIT) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(), "cannot VACUUM from within a transaction", index);
    }
    if (statement.waitClause() != null && purpose != Purpose.AUTOCOMMIT) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(),
          "a transaction cannot WAIT for changes: wait before it, in autocommit mode",
          index);
    }
    if (statement.waitClause() != null && execute.calls().size() > 1) {
      throw refused(SqlState.TOO_MANY_RESULTS.code(), "a query cannot be a batch", index);
    }
    if (statement.usesNamedLocks() && purpose != Purpose.AUTOCOMMIT) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(),
          "named locks are not part of a transaction: take them before it and release them after"
              + " it, in autocommit mode",
          index);
    }
    if (statement.usesNamedLocks() && call.parameterRows().size() > 1) {
      throw refused(SqlState.TOO_MANY_RESULTS.code(), "a query cannot be a batch", index);
    }
    if (statement.lock() != null && purpose != Purpose.AUTOCOMMIT && execute.readOnly()) {
      throw refused(
          SqlState.READ_ONLY_TRANSACTION.code(),
          "rows cannot be locked in a read-only transaction",
          index);
    }
    if (execute.readOnly() && statement.writes()) {
      throw refused(
          SqlState.READ_ONLY_TRANSACTION.code(),
          "the connection is read-only: " + Plan.verb(statement),
          index);
    }
    if (call.parameterCount() != statement.clientParameterCount()
        && statement.explanation() == null) {
      throw refused(
          SqlState.WRONG_PARAMETER_COUNT.code(),
          "the statement has "
              + statement.clientParameterCount()
              + " parameters, but "
              + call.parameterCount()
              + " values were given",
          index);
    }
    if (!statement.writes()
        && call.parameterRows().size() > 1
        && (statement.program() == null || statement.returnsRows())) {
      throw refused(SqlState.TOO_MANY_RESULTS.code(), "a query cannot be a batch", index);
    }
  }

  /** Refuses a temporary table that would end before any statement could use it. */
  static void checkIsScript(Execute execute) throws RefusedException {
    if (execute.calls().size() == 1
        && StatementSplitter.split(execute.calls().get(0).sql()).size() == 1) {
      throw refused(
          SqlState.NOT_SUPPORTED.code(),
          "temporary objects end with their transaction: call setAutoCommit(false) first, or send"
              + " all statements as one script",
          0);
    }
  }

  private static void checkNotAlone(AnalyzedStatement statement) throws RefusedException {
    if (Plan.databaseCommand(statement) != null) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(),
          statement.access() + " must be the only statement",
          0);
    }
    if (Plan.isVacuum(statement)) {
      throw refused(SqlState.ACTIVE_TRANSACTION.code(), "VACUUM must be the only statement", 0);
    }
    if (statement.waitClause() != null) {
      throw refused(
          SqlState.NOT_SUPPORTED.code(), "a query with WAIT must be the only statement", 0);
    }
    if (statement.usesNamedLocks()) {
      throw refused(
          SqlState.NOT_SUPPORTED.code(),
          "lockstep_lock and lockstep_unlock must be called by a SELECT of their own",
          0);
    }
    if (statement.kind() == StatementKind.SAVEPOINT_CONTROL) {
      throw refused(
          SqlState.SAVEPOINT_EXCEPTION.code(),
          "a savepoint must be the only statement of its text",
          0);
    }
  }

  /**
   * Rejects a multi-statement request if any statement reads node-specific values, because replicas
   * must be able to reproduce the request's results.
   */
  private static void checkOfTheNode(List<Statement> statements) throws RefusedException {
    for (int i = 0; statements.size() > 1 && i < statements.size(); i++) {
      if (statements.get(i).analyzed().ofTheNode()) {
        throw refused(
            SqlState.NOT_SUPPORTED.code(),
            "the statement reads values that differ between nodes; execute it alone: "
                + Plan.verb(statements.get(i).analyzed()),
            i);
      }
    }
  }

  private static void checkRows(Expectation expectation, List<Statement> statements)
      throws RefusedException {
    if (expectation == Expectation.ANY) {
      return;
    }
    int results = 0;
    for (Statement statement : statements) {
      AnalyzedStatement analyzed = statement.analyzed();
      if (analyzed.returnsRows() && !analyzed.returnsGeneratedKeys()) {
        results++;
      }
    }
    if (expectation == Expectation.COUNT && results > 0) {
      throw refused(
          SqlState.TOO_MANY_RESULTS.code(), "A result was returned when none was expected.", 0);
    }
    if (expectation == Expectation.ROWS && results == 0) {
      throw refused(SqlState.NO_DATA.code(), "No results were returned by the query.", 0);
    }
    if (expectation == Expectation.ROWS && results > 1) {
      throw refused(
          SqlState.TOO_MANY_RESULTS.code(), "Multiple ResultSets were returned by the query.", 0);
    }
  }

  static RefusedException refused(String sqlState, String message, int statement) {
    Failure failure = Failures.statement(sqlState, message);
    return new RefusedException(
        new Failure(failure.kind(), sqlState, 0, message, statement, 0, failure.topology()));
  }
}
