package dev.lockstep.server.query;

import dev.lockstep.server.request.MemoryBudget;
import java.util.function.LongConsumer;

/**
 * Reserves the heap that one read-only call of a routine holds at its peak. Each call has its own
 * limit too, which would not keep many concurrent calls from filling the heap. Not thread-safe.
 */
final class CallMemory implements LongConsumer, AutoCloseable {
  /** The budget of all calls in this process. A call that runs alone may exceed it. */
  static final MemoryBudget SHARED = new MemoryBudget(Runtime.getRuntime().maxMemory() / 4);

  /** A call that holds less reserves nothing, and so never waits for larger ones. */
  private static final long SMALL_BYTES = 1 << 20;

  private final MemoryBudget budget;
  private long reserved;

  /** Signals that other calls hold the budget. No handler of a routine can catch it. */
  static final class ShortException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private ShortException() {
      super("no memory for the call", null, false, false);
    }
  }

  CallMemory(MemoryBudget budget) {
    this.budget = budget;
  }

  /** Takes note of how many bytes the call holds now. */
  @Override
  public void accept(long bytes) {
    if (bytes > Math.max(reserved, SMALL_BYTES)) {
      if (!budget.tryGrow(reserved, bytes)) {
        throw new ShortException();
      }
      reserved = bytes;
    }
  }

  @Override
  public void close() {
    budget.release(reserved);
    reserved = 0;
  }
}
