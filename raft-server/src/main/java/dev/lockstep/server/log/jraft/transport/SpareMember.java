package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Under load, delays sending entries to one follower that is not needed for the majority, so that
 * this follower receives many entries with one message and one fsync. If the other followers stall,
 * commits take up to {@link #GATHER_NANOS} longer once, and the follower is then no longer delayed.
 * Thread-safe.
 */
final class SpareMember {
  static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

  /**
   * The fewest entries that a request must have to start a delay. Smaller requests indicate light
   * load, where it is better to send to all followers and commit on the fastest response.
   */
  static final int ENTRIES_MIN = 2;

  private final LongSupplier nanoTime;
  private String spare = "";
  private long untilNanos;

  SpareMember(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.untilNanos = nanoTime.getAsLong();
  }

  /**
   * Returns how long the request may be delayed, or 0 to send it at once.
   *
   * @param owesAnswerFor tests whether the target follower has unacknowledged entries up to a given
   *     index
   */
  synchronized long delayNanos(AppendEntriesRequest request, LongPredicate owesAnswerFor) {
    long committed = request.getCommittedIndex();
    if (request.getPrevLogIndex() + request.getEntriesCount() <= committed) {
      // All entries in the request are already committed, so the follower is catching up. Do not
      // delay it.
      return 0;
    }
    long now = nanoTime.getAsLong();
    if (untilNanos - now > 0) {
      return spare.equals(request.getPeerId()) ? untilNanos - now : 0;
    }
    if (request.getEntriesCount() < ENTRIES_MIN || !owesAnswerFor.test(committed)) {
      return 0;
    }
    spare = request.getPeerId();
    untilNanos = now + GATHER_NANOS;
    return GATHER_NANOS;
  }
}
