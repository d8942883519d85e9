package dev.lockstep.sql.runtime.failure;

import java.sql.SQLException;

/**
 * What a SQL function throws when the heap is full. Throwing and describing it allocate nothing,
 * because SQLite would take a second OutOfMemoryError for an error of the statement.
 */
public final class NoHeapException extends SQLException {
  public static final NoHeapException INSTANCE = new NoHeapException();

  private static final long serialVersionUID = 1L;

  private NoHeapException() {
    super(SqlErrors.NO_HEAP);
  }

  @Override
  public String toString() {
    return getMessage();
  }
}
