package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.ThreadId;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.ReplicatedLog.Completion;
import dev.lockstep.server.log.jraft.internals.CatchUp;
import dev.lockstep.server.log.jraft.internals.RaftNode;
import dev.lockstep.server.log.jraft.transport.Peers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Changes the voters and learners of the Raft group. Refuses to remove voters if no live majority
 * would remain. Thread-safe.
 */
final class ConfigurationChanges {
  /**
   * Before removing voters, the leader waits to see whether a majority of the remaining voters is
   * alive. This is the longest such wait. It is shorter than the timeouts for membership changes.
   */
  private static final int LIVENESS_WAIT_MILLIS_MAX = 5_000;

  private final LogOptions options;
  private final RaftNode node;
  private final AdminTasks tasks;
  private final Supplier<List<ThreadId>> replicators;
  private final AtomicInteger running = new AtomicInteger();

  ConfigurationChanges(
      LogOptions options, RaftNode node, AdminTasks tasks, Supplier<List<ThreadId>> replicators) {
    this.replicators = replicators;
    this.options = options;
    this.node = node;
    this.tasks = tasks;
  }

  /** Returns the current members, or empty unless this member is the leader. */
  Optional<LogMembers> members() {
    try {
      return Optional.of(Peers.members(node.listPeers(), node.listLearners()));
    } catch (IllegalStateException e) {
      // This member is not the leader: SOFAJRaft lists peers only on the leader.
      return Optional.empty();
    }
  }

  void change(Configuration next, Completion completion) {
    if (!removesVoters(next)) {
      begin(next, completion);
      return;
    }
    // Wait before counting the live members: a peer that has just connected or disconnected counts
    // as alive for one election timeout.
    int waitMillis = Math.min(options.electionTimeoutMillis(), LIVENESS_WAIT_MILLIS_MAX);
    tasks.submit(
        completion,
        waitMillis,
        () -> {
          if (leavesNoMajority(next)) {
            completion.completed(
                new LogFailure(
                    Kind.FAILED, "no majority of the remaining members answers: " + next));
          } else {
            begin(next, completion);
          }
        });
  }

  private void begin(Configuration next, Completion completion) {
    running.incrementAndGet();
    node.changePeers(
        next,
        status -> {
          running.decrementAndGet();
          AdminTasks.complete(completion, status);
        });
    poll();
  }

  /** Keeps a running change from waiting for an answer that has come. Call periodically. */
  void poll() {
    if (running.get() > 0) {
      replicators.get().forEach(CatchUp::recheck);
    }
  }

  private boolean removesVoters(Configuration next) {
    return members()
        .map(present -> !next.getPeers().containsAll(Peers.peers(present.voters())))
        .orElse(false);
  }

  /**
   * Whether the new configuration lacks a live majority, so that not even the change itself could
   * commit. New voters count as alive, since they have just responded.
   */
  private boolean leavesNoMajority(Configuration next) {
    try {
      List<PeerId> present = node.listPeers();
      List<PeerId> alive = node.listAlivePeers();
      long answering =
          next.getPeers().stream()
              .filter(peer -> alive.contains(peer) || !present.contains(peer))
              .count();
      return answering <= next.getPeers().size() / 2;
    } catch (IllegalStateException e) {
      // This member is no longer the leader. Skip the check, since SOFAJRaft will report that error
      // itself.
      return false;
    }
  }
}
