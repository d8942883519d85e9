package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Under load, delays the entries for one follower that the quorum does not need, so that it
 * receives many with one message and one fsync. If the other followers stall, commits wait {@link
 * #GATHER_NANOS} longer once, and the delay ends. Thread-safe.
 */
final class SpareMember {
  static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

  /** Smaller requests indicate light load, where the faster of two responses matters more. */
  static final int ENTRIES_MIN = 2;

  private final LongSupplier nanoTime;
  private String spare = "";
  private long untilNanos;

  SpareMember(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.untilNanos = nanoTime.getAsLong();
  }

  /**
   * How long a request may wait before it is sent; 0 if not at all.
   *
   * @param owesAnswerFor whether its member has not yet answered for all entries up to an index
   */
  synchronized long delayNanos(AppendEntriesRequest request, LongPredicate owesAnswerFor) {
    long committed = request.getCommittedIndex();
    if (request.getPrevLogIndex() + request.getEntriesCount() <= committed) {
      // The follower is catching up.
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
