package dev.lockstep.server.execute;

import com.google.common.base.Ascii;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RaisedStates;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;

/** An error in a program that a handler may catch. Every replica gets the same one. */
final class RoutineError extends Exception {

  private static final long serialVersionUID = 1L;

  private static final int MESSAGE_CHARACTERS_MAX = 6_000;

  /** As in PostgreSQL, plus the limit on nested calls, which is far lower than there. */
  private static final Set<String> NOT_AMONG_OTHERS = Set.of("P0004", "57014", "54001");

  private final String state;
  private final int vendorCode;

  /** The lines that follow the message, such as a hint. */
  private final String details;

  /** The lines that name the active routines, or null until they are known. */
  private String where;

  RoutineError(String state, String message) {
    this(state, 0, message, "");
  }

  RoutineError(String state, int vendorCode, String message, String details) {
    super(Ascii.truncate(message, MESSAGE_CHARACTERS_MAX, "…"), null, false, false);
    this.state = state;
    this.vendorCode = vendorCode;
    this.details = Ascii.truncate(details, MESSAGE_CHARACTERS_MAX, "…");
  }

  /**
   * Converts the failure of a statement.
   *
   * @throws SQLException the failure itself, if another node might not get it. That includes a
   *     value that is too large, because the leader and readers lower that limit
   */
  static RoutineError of(SQLException e) throws SQLException {
    SqlFailure failure = SqlErrors.classify(e);
    SqlError error = failure.error();
    if (!failure.isStatementError()
        || SqlErrors.isTooBig(e)
        || error.sqlState().equals(SqlState.DATA_CORRUPTED.code())
        || error.message().startsWith(OutOfMemoryError.class.getName())) {
      throw e;
    }
    String state =
        error.message().equals(SequenceUpdate.AT_ITS_END)
            ? SqlState.SEQUENCE_LIMIT_EXCEEDED.code()
            : error.sqlState();
    return new RoutineError(state, error.vendorCode(), error.message(), "");
  }

  /**
   * Converts the refusal of a statement.
   *
   * @throws StatementRefused if it is about a limit or a missing feature, which no handler may hide
   */
  static RoutineError of(StatementRefused e) throws StatementRefused {
    if (e.sqlState().equals(StatementRefused.TOO_LARGE) || e.sqlState().startsWith("0A")) {
      throw e;
    }
    return new RoutineError(e.sqlState(), e.vendorCode(), e.getMessage(), "");
  }

  String state() {
    return state;
  }

  boolean isCaughtBy(Op.Handler handler) {
    // A handler must not hide that Lockstep lacks a feature.
    return !state.equals(SqlState.NOT_SUPPORTED.code())
        && (handler.prefix().isEmpty()
            ? !NOT_AMONG_OTHERS.contains(state)
            : state.startsWith(handler.prefix()));
  }

  /** Notes where the error has occurred, unless it was raised before. */
  void locate(CallFrame innermost) {
    if (where == null) {
      String stack = innermost.stack();
      where = stack.isEmpty() ? "" : "\n  Where: " + stack;
    }
  }

  /** Returns what the client gets, in the layout of PostgreSQL's driver. */
  StatementRefused uncaught() {
    String told = RaisedStates.forClient(state);
    String raisedAs = told.equals(state) ? "" : "\n  Raised as: " + state;
    return new StatementRefused(
        new SqlError(
            told, vendorCode, getMessage() + details + raisedAs + Objects.toString(where, "")));
  }
}
