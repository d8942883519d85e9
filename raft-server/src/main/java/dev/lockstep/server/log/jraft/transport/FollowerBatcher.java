package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Sends log entries to one follower in larger batches while the other members already form a
 * majority. Under load, the leader delays requests to that follower, so that many entries share one
 * message and one fsync. If another follower stalls, commits need the delayed follower after all.
 * They then wait once, for at most {@link #GATHER_NANOS}, and the delays stop. Thread-safe.
 */
final class FollowerBatcher {
  static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

  /**
   * The minimum number of entries in a request before the leader starts delaying requests to a
   * follower. Smaller requests indicate light load, where it is better to send to all followers at
   * once and commit on the fastest response.
   */
  static final int ENTRIES_MIN = 2;

  private final LongSupplier nanoTime;
  private String spare = "";
  private long untilNanos;

  FollowerBatcher(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.untilNanos = nanoTime.getAsLong();
  }

  /**
   * Returns how long to delay an AppendEntries request so that more entries can be sent together,
   * or 0 to send it at once.
   *
   * @param owesAnswerFor given a log index, tests whether the follower has yet to acknowledge
   *     entries up to that index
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
