package dev.lockstep.server.maintenance;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.Membership;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership when this node's replica has a fault. The node's Raft log may still be
 * healthy, in which case the other nodes would not elect a new leader although no client can write.
 */
public final class FaultyLeader {
  private static final Logger LOG = LoggerFactory.getLogger(FaultyLeader.class);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Membership membership;
  private final ReplicatedLog log;
  private final Replica replica;

  // Whether a leadership transfer has been attempted. Confined to the thread that calls {@link
  // #sweep}.
  private boolean tried;
  private long triedNanos;

  public FaultyLeader(Membership membership, ReplicatedLog log, Replica replica) {
    this.membership = membership;
    this.log = log;
    this.replica = replica;
  }

  /** Transfers leadership if the replica has a fault. Call periodically, on one thread. */
  public void sweep(long nanoTime) {
    if (replica.fault().isEmpty() || !log.status().leads() || membership.members().size() == 1) {
      return;
    }
    if (tried && nanoTime - triedNanos < RETRY_NANOS) {
      return;
    }
    tried = true;
    triedNanos = nanoTime;
    log.transferLeadership(
        "",
        failure -> {
          if (failure != null) {
            LOG.warn("nobody took the leadership over: {}", failure.message());
          }
        });
  }
}
