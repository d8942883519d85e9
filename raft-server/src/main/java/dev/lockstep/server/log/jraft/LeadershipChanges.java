package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.google.protobuf.Message;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.jraft.internals.RaftNode;
import dev.lockstep.server.log.jraft.request.EngineFailures;
import dev.lockstep.server.log.jraft.transport.Peers;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Starts elections, transfers leadership, and keeps the recorded leader up to date. Thread-safe.
 */
final class LeadershipChanges {
  /** A second handover within this time suggests that the first successor cannot serve. */
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final LogOptions options;
  private final RaftNode node;
  private final Peers peers;
  private final StatusTracker statusTracker;

  /** When this member last chose a successor. Guarded by this object, as is {@link #turn}. */
  private long chosenNanos = System.nanoTime() - REPEAT_NANOS;

  private int turn;

  LeadershipChanges(LogOptions options, RaftNode node, Peers peers, StatusTracker statusTracker) {
    this.options = options;
    this.node = node;
    this.peers = peers;
    this.statusTracker = statusTracker;
  }

  /**
   * Makes this member start an election at once, provided that it is a follower in the given term.
   * It does so by sending itself a TimeoutNow message (Raft thesis, 3.10).
   *
   * @return the member's current term if it rejected the message, otherwise {@code term}
   */
  long startElection(long term) {
    TimeoutNowRequest now =
        TimeoutNowRequest.newBuilder()
            .setGroupId(options.qualifiedGroup())
            .setServerId(peers.self().toString())
            .setPeerId(peers.self().toString())
            .setTerm(term)
            .build();
    Message answer =
        node.handleTimeoutNowRequest(now, new RpcRequestClosure(DiscardingRpcContext.INSTANCE));
    return answer instanceof TimeoutNowResponse refusal ? refusal.getTerm() : term;
  }

  /**
   * Transfers leadership and waits for the new leader.
   *
   * @return the failure, or null on success
   */
  LogFailure transfer(String targetMember) {
    PeerId target = targetMember.isEmpty() ? chooseSuccessor() : peers.peerOf(targetMember);
    if (target == null) {
      return new LogFailure(Kind.FAILED, targetMember + " is not a member");
    }
    if (!statusTracker.get().leads()) {
      return new LogFailure(Kind.NOT_LEADER, "does not lead");
    }
    if (target.equals(peers.self())) {
      return null;
    }
    Status asked = node.transferLeadershipTo(target);
    if (asked.getRaftError() == RaftError.EINVAL) {
      return new LogFailure(Kind.FAILED, "the successor cannot be reached, or has no vote yet");
    }
    if (!asked.isOk()) {
      return EngineFailures.ofTask(asked);
    }
    // SOFAJRaft abandons the transfer after one election timeout, and this member then resumes
    // leading.
    long timeoutMillis = 2L * options.electionTimeoutMillis();
    statusTracker.await(status -> !status.leads(), timeoutMillis);
    LogStatus after = statusTracker.await(status -> !status.leader().isEmpty(), timeoutMillis);
    boolean done = !after.leader().isEmpty() && !after.leads();
    return done ? null : new LogFailure(Kind.FAILED, "no other member took over in time");
  }

  /**
   * Leaves the choice to SOFAJRaft, which takes the longest log. If the leadership keeps coming
   * back, tries the voters in turn, so that two members that cannot serve do not pass it between
   * them for ever.
   */
  private synchronized PeerId chooseSuccessor() {
    List<PeerId> others;
    try {
      others = node.listAlivePeers().stream().filter(peer -> !peer.equals(peers.self())).toList();
    } catch (IllegalStateException notLeader) {
      return PeerId.ANY_PEER;
    }
    boolean repeats = System.nanoTime() - chosenNanos < REPEAT_NANOS;
    chosenNanos = System.nanoTime();
    return repeats && !others.isEmpty()
        ? others.get(Math.floorMod(turn++, others.size()))
        : PeerId.ANY_PEER;
  }

  void refreshStatus() {
    LogStatus known = statusTracker.get();
    // Ask SOFAJRaft who the leader is, in case the recorded status is stale. Its notifications
    // arrive on the apply thread, which is blocked while the disk is full.
    if (known.leads() && !node.isLeader(false)) {
      statusTracker.replace(known, new LogStatus(LogStatus.Role.FOLLOWER, known.term(), leader()));
    } else if (known.role() == LogStatus.Role.FOLLOWER && !known.leader().equals(leader())) {
      statusTracker.replace(known, new LogStatus(LogStatus.Role.FOLLOWER, known.term(), leader()));
    }
  }

  /**
   * Returns the leader's id according to SOFAJRaft, or an empty string if the leader is unknown or
   * is this member.
   */
  private String leader() {
    PeerId leader = node.getLeaderId();
    return leader == null || leader.equals(peers.self()) ? "" : peers.memberOf(leader);
  }
}
