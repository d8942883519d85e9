package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.ThreadId;
import dev.lockstep.server.log.jraft.internals.RaftNode;
import dev.lockstep.server.log.jraft.transport.MemberOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts stalled replication. If SOFAJRaft throws while building a request, for example on
 * running out of memory, it never sends entries to that follower again, although heartbeats
 * continue. Writes then hang, or the follower lags forever. Not thread-safe.
 */
final class ReplicationWatchdog {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicationWatchdog.class);

  /** The number of consecutive checks that must find a follower stalled. */
  private static final int CHECKS = 10;

  private final RaftNode node;
  private final MemberOptions options;

  /** The number of consecutive checks that found each follower stalled. */
  private final Map<PeerId, Integer> seen = new HashMap<>();

  ReplicationWatchdog(RaftNode node, MemberOptions options) {
    this.node = node;
    this.options = options;
  }

  void poll() {
    if (!node.isLeader(false)) {
      seen.clear();
      return;
    }
    try {
      List<PeerId> others = new ArrayList<>(node.listPeers());
      others.addAll(node.listLearners());
      others.remove(options.client().self());
      seen.keySet().retainAll(others);
      long last = node.getLastLogIndex();
      for (PeerId other : others) {
        int looks = isStalled(other, last) ? seen.merge(other, 1, Integer::sum) : 0;
        if (looks >= CHECKS) {
          LOG.warn("the replication to {} had stopped and is started again", other);
          node.restartReplication(options.client().replicators(), other);
        }
        if (looks == 0 || looks >= CHECKS) {
          seen.remove(other);
        }
      }
    } catch (IllegalStateException e) {
      // This member is no longer the leader: SOFAJRaft lists peers only on the leader.
      seen.clear();
    }
  }

  private boolean isStalled(PeerId other, long last) {
    ThreadId replicator = options.client().replicators().getReplicator(other);
    long next = Replicator.getNextIndexUnsafe(replicator);
    return next > 0 && next <= last && options.client().isIdle(other.getEndpoint());
  }
}
