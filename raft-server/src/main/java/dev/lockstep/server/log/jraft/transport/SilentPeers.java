package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The peers for which no group of this node should wait. SOFAJRaft connects synchronously during an
 * election, on timer threads that all groups share. If each group waited for a frozen machine, the
 * last election would begin many timeouts late. Thread-safe.
 */
final class SilentPeers {
  private final Set<Endpoint> silent = ConcurrentHashMap.newKeySet();

  boolean contains(Endpoint peer) {
    return silent.contains(peer);
  }

  /** Records a failed wait. A quick refusal costs nothing, and may concern only one group. */
  void failed(Endpoint peer, long waitedMillis, long timeoutMillis) {
    if (2 * waitedMillis >= timeoutMillis) {
      silent.add(peer);
    }
  }

  void connected(Endpoint peer) {
    silent.remove(peer);
  }
}
