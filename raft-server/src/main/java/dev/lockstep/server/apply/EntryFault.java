package dev.lockstep.server.apply;

import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.io.UncheckedIOException;
import java.sql.SQLException;

/** A failure of which one node cannot tell whether the entry or the node has caused it. */
enum EntryFault {
  FULL("SQLite reports a full database, disk or temporary directory"),
  MEMORY("it runs out of memory"),
  DAMAGE("SQLite reports damaged data"),
  DEFECT("it meets a bug in Lockstep, which the log of the process shows"),
  DEATH("the process ends while it runs"),
  OTHER_RESULT("it does not give the result that the members have voted for"),
  EARLIER("it failed on all members before this node restarted");

  private static final int SQLITE_FULL = 13;

  /** A fixed text, because SQLite's own messages can quote values. */
  final String description;

  EntryFault(String description) {
    this.description = description;
  }

  /** Returns null for a failure that is surely the node's, such as an I/O error. */
  static EntryFault of(Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      return MEMORY;
    }
    if (!(failure instanceof ReplicaFault fault)) {
      return isDefect(failure) ? DEFECT : null;
    }
    if (fault.isNoMemory()) {
      return MEMORY;
    }
    if (fault.isDiskFull()) {
      return FULL;
    }
    if (SqlErrors.isDamage(fault.getCause())) {
      return DAMAGE;
    }
    return isMisuse(fault.getCause()) ? DEFECT : null;
  }

  /** Whether sqlite-jdbc itself has refused a call, such as one on a closed result. */
  private static boolean isMisuse(Throwable cause) {
    return cause != null && cause.getClass() == SQLException.class && cause.getCause() == null;
  }

  private static boolean isDefect(Throwable failure) {
    if (failure instanceof RuntimeException) {
      return !(failure instanceof ApplyAbandoned
          || failure instanceof StateException
          || failure instanceof UncheckedIOException);
    }
    return failure instanceof StackOverflowError
        || failure instanceof AssertionError
        || failure instanceof LinkageError;
  }

  /**
   * Whether a commit that failed like this has surely not been written. SQLite can also fail while
   * it indexes a complete commit in the WAL, which the recovery after a crash would then find.
   */
  static boolean precedesCommit(SQLException failure) {
    return SqlErrors.isDamage(failure)
        || failure.getErrorCode() == SQLITE_FULL
        || SqlErrors.classify(failure).isStatementError();
  }
}
