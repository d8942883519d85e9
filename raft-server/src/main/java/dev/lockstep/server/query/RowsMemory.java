package dev.lockstep.server.query;

import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.request.MemoryBudget;

/** Reserves memory from the result budget before a request's row buffer grows. Not thread-safe. */
final class RowsMemory implements WireWriter.Growth, AutoCloseable {
  private final MemoryBudget budget;
  private long taken;

  /**
   * The bytes reserved from the memory budget. Small results reserve nothing; larger results
   * reserve their full size.
   */
  private long held;

  RowsMemory(MemoryBudget budget) {
    this.budget = budget;
  }

  /** Signals that the memory budget currently has no room for more rows. */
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

  /** Releases the reservation. Idempotent. */
  @Override
  public void close() {
    budget.release(held);
    held = 0;
    taken = 0;
  }
}
