package dev.lockstep.server.request;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Violation;
import dev.lockstep.server.execute.StatementRefused;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.catalog.ViolationMessages;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.QualifiedName;

/** Creates the failures sent to clients, and converts command results to answers. */
public final class Failures {
  private static final String RETRY = "; run the transaction again";

  private static final int MESSAGE_CHARS_MAX = Limits.ERROR_MESSAGE_BYTES_MAX / 4;

  public static final Failure TOO_MANY_RESULTS =
      new Failure(
          FailureKind.BUSY,
          SqlState.OUT_OF_MEMORY.code(),
          "too many large results are waiting for slow clients");

  /** A request within a transaction was not run for lack of memory. The client retries it. */
  public static final Failure TOO_MANY_STEPS =
      new Failure(FailureKind.BUSY, SqlState.OUT_OF_MEMORY.code(), StepOutcome.NoRoom.MESSAGE);

  /**
   * The failure for a request that was not started for lack of memory. It is a constant so that it
   * need not be allocated when memory is short.
   */
  public static final Failure NO_MEMORY =
      new Failure(
          FailureKind.BUSY,
          SqlState.OUT_OF_MEMORY.code(),
          "this node is short of memory at the moment");

  /**
   * The failure for a request that ran out of memory after it had started, for example during a
   * statement of a transaction.
   */
  public static final Failure MEMORY_LOST =
      new Failure(FailureKind.UNAVAILABLE, SqlState.OUT_OF_MEMORY.code(), NO_MEMORY.message());

  /** A final error, because a retry would fill the disk again. */
  public static final Failure NO_TEMPORARY_ROOM =
      statement(
          SqlState.DISK_FULL,
          "the statement needs more room for temporary files than the node has; look for a missing"
              + " join condition, or see temporary-mib-max and SQLITE_TMPDIR");

  /** A write was applied, but there was not enough memory to build its answer. */
  public static final Failure UNANSWERED =
      outcomeUnknown("this node is short of memory", Topology.UNKNOWN);

  public static final Failure TIMED_OUT =
      statement(SqlState.QUERY_CANCELED, "canceling statement due to statement timeout");

  private Failures() {}

  public static Failure statement(String sqlState, String message) {
    return new Failure(FailureKind.STATEMENT, sqlState, message);
  }

  public static Failure statement(SqlState state, String message) {
    return statement(state.code(), message);
  }

  public static Failure statement(SqlError error, int statement) {
    return statement(error, statement, 0);
  }

  public static Failure statement(SqlError error, int statement, int row) {
    return new Failure(
        FailureKind.STATEMENT,
        error.sqlState(),
        error.vendorCode(),
        cut(withAdvice(error.message())),
        statement,
        row,
        Topology.UNKNOWN);
  }

  /**
   * Returns the failure for a statement that could not be analyzed or was rejected.
   *
   * @param statement the zero-based index of the statement in the request
   */
  public static Failure ofAnalysis(StatementException refused, int statement) {
    return refused.error().sqlState().equals(SqlState.INSUFFICIENT_RESOURCES.code())
        ? busy(refused.error().message())
        : statement(refused.error(), statement);
  }

  /**
   * Completes a message for the client. Replicas compare their messages, so those cannot change.
   */
  private static String withAdvice(String message) {
    return message != null && message.endsWith(" digits; use round()")
        ? message
            + " with fewer decimal places, as in round(sum(x)): a whole number may have 18 digits"
        : message;
  }

  public static Failure busy(String message) {
    return new Failure(FailureKind.BUSY, SqlState.INSUFFICIENT_RESOURCES.code(), message);
  }

  /** Returns the failure for a write that was applied, but whose result is too large to send. */
  public static Failure answerLost(String why) {
    return statement(
        SqlState.APPLIED_RESULT_LOST.code(),
        cut(
            "the write was applied, but its result is too large to be sent. Do not run it again: "
                + why));
  }

  /**
   * Returns the failure for a write that is too large for one log entry. Its vendor code tells the
   * client that splitting the write can help. Splitting does not help with other failures that have
   * the same SQLSTATE, 54000.
   */
  public static Failure entryTooLarge(String why) {
    return new Failure(
        FailureKind.STATEMENT,
        SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
        Limits.ENTRY_TOO_LARGE,
        cut("the write is too large: " + why),
        0,
        0,
        Topology.UNKNOWN);
  }

  /** Returns the failure for a request that was not started because the disk is full. */
  public static Failure diskFull(String message) {
    return new Failure(FailureKind.BUSY, SqlState.DISK_FULL.code(), cut(message));
  }

  public static Failure unavailable(String reason) {
    return new Failure(FailureKind.UNAVAILABLE, SqlState.CANNOT_CONNECT_NOW.code(), cut(reason));
  }

  public static Failure protocol(String message) {
    return new Failure(FailureKind.PROTOCOL, SqlState.PROTOCOL_VIOLATION.code(), message);
  }

  public static Failure notLeader(Topology topology) {
    String leader = topology.leader();
    return new Failure(
        FailureKind.NOT_LEADER,
        SqlState.CANNOT_CONNECT_NOW.code(),
        0,
        leader.isEmpty() ? "no leader is known at the moment" : leader + " leads",
        0,
        0,
        topology);
  }

  public static Failure sessionRequired() {
    return new Failure(
        FailureKind.SESSION_REQUIRED,
        SqlState.NOT_IN_PREREQUISITE_STATE.code(),
        "a write needs a session");
  }

  public static Failure transactionLost(String message) {
    return new Failure(
        FailureKind.TRANSACTION_LOST, SqlState.SERIALIZATION_FAILURE.code(), message + RETRY);
  }

  /** Adds the remedy to the message of a serialization failure. */
  private static String withRemedy(String sqlState, String message) {
    return sqlState.equals(SqlState.SERIALIZATION_FAILURE.code()) ? message + RETRY : message;
  }

  /**
   * Returns the failure for a client whose transaction was aborted by the server. If the cause is
   * specific to this node, the failure lets the driver replay the transaction on another node.
   */
  public static Failure of(TransactionLostException lost, Topology topology) {
    FailureKind kind =
        switch (SqlState.of(lost.sqlState())) {
          case CANNOT_CONNECT_NOW -> FailureKind.NOT_LEADER;
          case ADMIN_SHUTDOWN, IO_ERROR -> FailureKind.UNAVAILABLE;
          // Report a full disk to the client at once instead of trying another node. The condition
          // may last for hours, and may affect the next leader too.
          case DISK_FULL -> FailureKind.BUSY;
          default -> FailureKind.TRANSACTION_LOST;
        };
    return new Failure(
        kind,
        lost.sqlState(),
        0,
        withRemedy(lost.sqlState(), cut(lost.getMessage())),
        0,
        0,
        topology);
  }

  public static Failure sessionUnknown(SessionId session) {
    return new Failure(
        FailureKind.SESSION_UNKNOWN,
        SqlState.CONNECTION_DOES_NOT_EXIST.code(),
        "session " + session + " is not open (any more)");
  }

  public static Failure notApplied(long sequence) {
    return new Failure(
        FailureKind.NOT_APPLIED,
        SqlState.STATEMENT_COMPLETION_UNKNOWN.code(),
        "the write " + sequence + " was not applied so far");
  }

  public static Failure of(LogFailure failure, Topology topology) {
    return switch (failure.kind()) {
      case NOT_LEADER -> notLeader(topology);
      case BUSY -> busy(failure.message());
      case NOT_READABLE -> formatNotAgreed(failure.message());
      case STOPPED, FAILED -> unavailable(failure.message());
      case UNKNOWN -> outcomeUnknown(failure.message(), topology);
    };
  }

  /**
   * Returns the failure for a feature that needs a newer log format than the cluster currently
   * uses. The failure is retryable, because the format rises once the last member is upgraded.
   */
  public static Failure formatNotAgreed(String why) {
    return new Failure(FailureKind.BUSY, SqlState.NOT_IN_PREREQUISITE_STATE.code(), why);
  }

  public static Failure outcomeUnknown(String why, Topology topology) {
    return new Failure(
        FailureKind.OUTCOME_UNKNOWN,
        SqlState.STATEMENT_COMPLETION_UNKNOWN.code(),
        0,
        "it is not known whether the write will be applied: " + cut(why),
        0,
        0,
        topology);
  }

  /** Converts the result of an applied write to the answer for the client. */
  public static ServerMessage answer(long index, CommandResult result) {
    if (result instanceof CommandResult.Executed executed) {
      return new ServerMessage.Executed(index, true, executed.results(), executed.warning());
    }
    if (result instanceof CommandResult.Failed failed) {
      return failure(failed);
    }
    if (result instanceof CommandResult.LockBusy busy) {
      return statement(
          SqlState.LOCK_NOT_AVAILABLE.code(), "another session has the lock " + busy.name());
    }
    if (result instanceof CommandResult.OverBudget) {
      return busy("the write takes long, and could not be tried first");
    }
    return new ServerMessage.Done(index);
  }

  public static Failure failure(CommandResult.Failed failed) {
    return new Failure(
        failed.cause().failureKind(),
        failed.sqlState(),
        StatementRefused.isResultTooLarge(failed) ? Limits.RESULT_TOO_LARGE : failed.vendorCode(),
        failed.cause() == CommandResult.Cause.TRANSACTION_LOST
            ? withRemedy(failed.sqlState(), failed.message())
            : QualifiedName.inMessage(withAdvice(message(failed))) + detail(failed.violation()),
        failed.statement(),
        failed.row(),
        Topology.UNKNOWN);
  }

  private static String message(CommandResult.Failed failed) {
    Violation violation = failed.violation();
    return violation == null
        ? failed.message()
        : failed
            .message()
            .replace(
                violation.message(),
                ViolationMessages.withoutTranslatedSql(
                    violation.message(), violation.definitions()));
  }

  /** Returns the line that names a violated constraint, in the layout of PostgreSQL's driver. */
  private static String detail(Violation violation) {
    if (violation == null) {
      return "";
    }
    Violation.Key key = violation.key();
    String words =
        key == null
            ? ViolationMessages.of(violation.message(), violation.definitions())
            : ViolationMessages.ofForeignKey(key.child(), key.ordinal(), key.byParent());
    return words == null ? "" : "\n  Detail: " + cut(words);
  }

  private static String cut(String message) {
    String text = QualifiedName.inMessage(String.valueOf(message));
    return text.length() <= MESSAGE_CHARS_MAX ? text : text.substring(0, MESSAGE_CHARS_MAX);
  }
}
