package dev.lockstep.server.state;

import com.google.common.base.Throwables;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Set;

/** A failure local to this node, such as an I/O error. The node stops serving the database. */
public final class ReplicaFault extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** SQLITE_READONLY, SQLITE_IOERR and SQLITE_CANTOPEN. A failing disk is often made read-only. */
  private static final Set<Integer> FILE_ERRORS = Set.of(8, 10, 14);

  private final boolean diskFull;

  public ReplicaFault(String message) {
    super(message);
    this.diskFull = false;
  }

  public ReplicaFault(String message, Throwable cause) {
    this(message, cause, false);
  }

  public ReplicaFault(String message, Throwable cause, boolean diskFull) {
    super(message, cause);
    this.diskFull = diskFull;
  }

  /** Wraps a SQLite failure that the statement itself did not cause. */
  public static ReplicaFault of(SQLException e) {
    SqlFailure failure = SqlErrors.classify(e);
    boolean diskFull = failure.kind() == SqlFailure.Kind.DISK_FULL;
    return new ReplicaFault(
        (diskFull ? "the disk is full: " : "SQLite failed: ")
            + failure.error().message()
            + " ["
            + failure.error().sqlState()
            + "]",
        e,
        diskFull);
  }

  /** Whether a failure, or one of its causes, is an I/O error of Java or of SQLite. */
  public static boolean isInputOutput(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(cause ->
            cause instanceof IOException
                || (cause instanceof SQLException sql && FILE_ERRORS.contains(sql.getErrorCode())));
  }

  public boolean isDiskFull() {
    return diskFull;
  }

  /** Returns whether the fault was caused by the Java heap or SQLite running out of memory. */
  public boolean isNoMemory() {
    return getCause() instanceof OutOfMemoryError || SqlErrors.isNoMemory(getCause());
  }
}
