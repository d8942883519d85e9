package dev.lockstep.server.query;

import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.request.MemoryBudget;

/**
 * What the rows of one request take of the memory for answers while they are read: it is asked for
 * before it is taken. For one thread; closed when the rows are complete.
 */
final class RowsMemory implements WireWriter.Growth, AutoCloseable {
  private final MemoryBudget budget;
  private long taken;

  /** Of {@link #taken}, what the budget knows of: all or nothing. */
  private long held;

  RowsMemory(MemoryBudget budget) {
    this.budget = budget;
  }

  /** There is no memory for more rows at the moment. */
  static final class ShortException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ShortException() {
      super("no memory for more rows", null, false, false);
    }
  }

  @Override
  public void take(int bytes) {
    long wanted = taken + bytes;
    if (wanted > MemoryBudget.SMALL_BYTES) {
      if (!budget.tryGrow(held, wanted)) {
        throw new ShortException();
      }
      held = wanted;
    }
    taken = wanted;
  }

  /** Gives it back. Idempotent. */
  @Override
  public void close() {
    budget.release(held);
    held = 0;
    taken = 0;
  }
}
