package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.transaction.Handover;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Hands the leadership to a member that can serve at once. Raft asks only for a complete log, but a
 * new leader must also apply it first, which takes long after a slow write. Thread-safe.
 */
public final class Successors {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int POLL_MILLIS = 100;

  private final Members members;
  private final PeerStatuses statuses;
  private final ReplicatedLog log;
  private final LongSupplier appliedIndex;
  private final Handover handover;

  public Successors(
      Members members,
      PeerStatuses statuses,
      ReplicatedLog log,
      LongSupplier appliedIndex,
      Handover handover) {
    this.members = members;
    this.statuses = statuses;
    this.log = log;
    this.appliedIndex = appliedIndex;
    this.handover = handover;
  }

  /**
   * Transfers the leadership. An empty id means the voter that has applied the most, or any other
   * if that fails. Blocks for up to a second to ask them, and for a few while open transactions
   * end.
   */
  public void transfer(String id, ReplicatedLog.Completion completion) {
    String chosen = id.isEmpty() ? candidate(id).map(PeerStatus::node).orElse(id) : id;
    ReplicatedLog.Completion ending =
        failure -> {
          handover.end();
          completion.completed(failure);
        };
    handover.begin(log);
    log.transferLeadership(
        chosen,
        failure -> {
          if (failure != null && !chosen.equals(id) && log.status().leads()) {
            log.transferLeadership(id, ending);
          } else {
            ending.completed(failure);
          }
        });
  }

  /**
   * Waits until a voter, or any if the id is empty, has applied all that this node has applied so
   * far. One that does not answer passes, because only its client port may be unreachable.
   */
  void awaitReady(String id) throws MemberChangeException {
    long needed = appliedIndex.getAsLong();
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (true) {
      PeerStatus peer = candidate(id).orElse(null);
      if (peer != null && !obstacle(peer).isEmpty()) {
        throw new MemberChangeException(peer.node() + " cannot lead: " + obstacle(peer));
      }
      if (peer == null || peer.appliedIndex() >= needed) {
        return;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new MemberChangeException(
            new LogFailure(LogFailure.Kind.BUSY, peer.node() + " is still applying the log"));
      }
      try {
        Thread.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new MemberChangeException("the node stops");
      }
    }
  }

  /** Returns the voter with this id or, if the id is empty, the fittest one. */
  private Optional<PeerStatus> candidate(String id) {
    Map<String, PeerStatus> answers = statuses.ask();
    return members.list().members().stream()
        .filter(member -> member.role() == ClusterMember.Role.VOTER)
        .filter(member -> id.isEmpty() || id.equals(member.id()))
        .map(member -> answers.get(member.id()))
        .filter(Objects::nonNull)
        .filter(peer -> peer.belongsTo(members.identity().clusterId()))
        .filter(peer -> !id.isEmpty() || obstacle(peer).isEmpty())
        .max(Comparator.comparingLong(PeerStatus::appliedIndex));
  }

  private static String obstacle(PeerStatus peer) {
    return Stream.of("fault", "disk.full", CopyDisks.FAILURE)
        .map(key -> peer.values().getOrDefault(key, ""))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }
}
