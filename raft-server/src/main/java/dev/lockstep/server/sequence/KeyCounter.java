package dev.lockstep.server.sequence;

import dev.lockstep.protocol.ServerMessage.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The serial keys of one table that the leader has reserved and not yet handed out, and the
 * requests that wait for more. One reservation is in the log at a time, and serves all that have
 * waited for it. Decides only: {@link SerialKeys} has the lock, the clock and the log.
 */
final class KeyCounter {
  /** A table gets spare keys once it has drawn so often without a pause. */
  static final int BUSY_DRAWS = 32;

  /** The most spare keys, and so the largest gap that they leave at a failover. */
  static final int SPARE_MAX = 1_000;

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A request for consecutive keys above a floor. */
  record Demand(long count, long floor, CompletableFuture<Outcome> outcome) {}

  /**
   * What a demand gets.
   *
   * @param first the first of its keys; 0 after a failure, or if the counter is near its end
   */
  record Outcome(long first, Failure failure) {}

  /** A reservation of so many keys above a floor, for these demands. */
  record Reservation(long count, long floor, List<Demand> demands) {}

  /** The spare keys, which follow {@code taken} and end at {@code last}. */
  record Block(long taken, long last) {
    static final Block NONE = new Block(0, 0);

    boolean isEmpty() {
      return taken >= last;
    }
  }

  private final List<Demand> waiting = new ArrayList<>();
  private Block block = Block.NONE;
  private boolean isReserving;

  /** How often keys were drawn since the last pause. */
  private long recent;

  private long drawnNanos;

  Block block() {
    return block;
  }

  /**
   * Corrects the spare keys by the committed state.
   *
   * @param last the end of the block for which the state was read
   * @param greatestKey null if the counter has left that end: SQLite has counted on, or was set
   *     back
   */
  void correct(long last, Long greatestKey) {
    if (last == block.last) {
      block =
          greatestKey == null ? Block.NONE : new Block(Math.max(block.taken, greatestKey), last);
    }
  }

  /**
   * Takes consecutive spare keys above a floor, and returns the first; or 0 if there are too few.
   */
  long take(long count, long floor, long nanoTime) {
    long taken = Math.max(block.taken, floor);
    if (block.last - count < taken) {
      return 0;
    }
    block = new Block(taken + count, block.last);
    recent = nanoTime - drawnNanos > PAUSE_NANOS ? 1 : recent + 1;
    drawnNanos = nanoTime;
    return taken + 1;
  }

  void await(Demand demand) {
    waiting.add(demand);
  }

  /** Returns the reservation to propose now, or null. Call {@link #reserved} when it has ended. */
  Reservation nextReservation(long nanoTime) {
    if (isReserving || waiting.isEmpty()) {
      return null;
    }
    List<Demand> demands = List.copyOf(waiting);
    waiting.clear();
    isReserving = true;
    boolean isBusy = recent >= BUSY_DRAWS && nanoTime - drawnNanos <= PAUSE_NANOS;
    return new Reservation(
        demands.stream().mapToLong(Demand::count).sum()
            + (isBusy ? Math.min(recent, SPARE_MAX) : 0),
        demands.stream().mapToLong(Demand::floor).reduce(0, Math::max),
        demands);
  }

  /** Serves the demands of a reservation that has raised the counter to {@code last}. */
  void reserved(Reservation reservation, long last, long nanoTime) {
    isReserving = false;
    long before = last - reservation.count;
    long taken = before == block.last ? Math.min(block.taken, before) : before;
    block = new Block(taken, last);
    // Those that came meanwhile need no further entry if the spare keys suffice.
    waiting.addAll(0, reservation.demands);
    waiting.removeIf(demand -> serve(demand, nanoTime));
  }

  private boolean serve(Demand demand, long nanoTime) {
    long first = take(demand.count, demand.floor, nanoTime);
    if (first > 0) {
      demand.outcome.complete(new Outcome(first, null));
    }
    return first > 0;
  }

  /**
   * Ends a reservation that has got no keys. The failure is null if the counter is near its end.
   */
  void failed(Reservation reservation, Failure failure) {
    isReserving = false;
    reservation.demands.forEach(demand -> demand.outcome.complete(new Outcome(0, failure)));
  }

  /** Gives up the spare keys, and returns them. */
  Block close() {
    Block closed = block;
    block = Block.NONE;
    recent = 0;
    return closed;
  }
}
