package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.jraft.internals.RaftNode;
import dev.lockstep.server.log.jraft.transport.Peers;
import dev.lockstep.server.log.jraft.transport.RaftRpcClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, records which entries the followers have acknowledged, and logs when a follower
 * stops or resumes responding. Only the log's background thread polls.
 */
final class FollowerMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerMonitor.class);

  private final FollowerOutages outages = new FollowerOutages();
  private final LogOptions options;
  private final RaftNode node;
  private final Peers peers;
  private final RaftRpcClient connections;
  private final Acknowledgements acknowledgements;
  private volatile Set<String> silent = Set.of();

  FollowerMonitor(
      LogOptions options,
      RaftNode node,
      Peers peers,
      RaftRpcClient connections,
      Acknowledgements acknowledgements) {
    this.options = options;
    this.node = node;
    this.peers = peers;
    this.connections = connections;
    this.acknowledgements = acknowledgements;
  }

  void poll() {
    try {
      List<PeerId> others = new ArrayList<>(node.listPeers());
      others.remove(peers.self());
      acknowledgements.poll(others, connections.replicators(), node.getLastCommittedIndex());
      List<String> voters = names(node.listPeers());
      List<String> alive = names(node.listAlivePeers());
      silent =
          voters.stream().filter(id -> !alive.contains(id)).collect(Collectors.toUnmodifiableSet());
      outages
          .poll(voters, alive, System.nanoTime())
          .forEach(message -> LOG.warn("{}: {}", options.group(), message));
    } catch (IllegalStateException e) {
      // This member is not the leader: SOFAJRaft lists peers only on the leader.
      outages.forget();
      silent = Set.of();
    }
  }

  /** Returns the ids of the voters that did not respond at the last poll. Thread-safe. */
  Set<String> silent() {
    return silent;
  }

  private List<String> names(List<PeerId> members) {
    return members.stream().map(peers::memberOf).toList();
  }
}
