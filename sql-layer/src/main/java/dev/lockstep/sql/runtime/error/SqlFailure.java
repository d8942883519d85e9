package dev.lockstep.sql.runtime.error;

import java.util.Objects;

/**
 * A classified execution failure.
 *
 * @param kind the cause
 * @param error the message and codes: the command's result for {@link Kind#STATEMENT}, otherwise
 *     only for status and logging
 */
public record SqlFailure(Kind kind, SqlError error) {
  /** The cause of a failure. */
  public enum Kind {
    /** A statement error: every node with the same data gets the same error. */
    STATEMENT,
    /** The node's disk has no room; SQLite may have rolled back the whole transaction. */
    DISK_FULL,
    /**
     * The statement was interrupted or timed out; SQLite may have rolled back the whole
     * transaction.
     */
    INTERRUPTED,
    /**
     * A node fault, never a replicated result: I/O, corruption, lack of memory, misuse or an
     * unexpected lock.
     */
    FAULT
  }

  public SqlFailure {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(error, "error");
  }

  public boolean isStatementError() {
    return kind == Kind.STATEMENT;
  }
}
