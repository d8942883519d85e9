package dev.lockstep.server.node.repair;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.confirm.ResultPeers;
import dev.lockstep.server.confirm.ResultReport;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.PeerStatuses;
import dev.lockstep.server.request.PeerStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Connects a replica to the other members' replicas through the Raft port. Thread-safe. */
public final class ConfirmingPeers implements ResultPeers, AutoCloseable {
  private static final long GREETING_MILLIS = 500;

  private final String node;
  private final String sqlite;
  private final Members members;
  private final PeerStatuses statuses;
  private final Replica replica;

  /** Null until the log is open. Entries can be applied before that. */
  private volatile ReplicatedLog log;

  private ScheduledFuture<?> greetings;

  public ConfirmingPeers(
      String node, String sqlite, Members members, PeerStatuses statuses, Replica replica) {
    this.node = node;
    this.sqlite = sqlite;
    this.members = members;
    this.statuses = statuses;
    this.replica = replica;
  }

  /** Starts to send. The caller must then close this object. */
  public ConfirmingPeers start(ReplicatedLog opened, ScheduledExecutorService timer) {
    log = opened;
    replica.confirmations().greet();
    greetings =
        RepeatedTask.schedule(
            timer, GREETING_MILLIS, "greeting the members", replica.confirmations()::greet);
    return this;
  }

  @Override
  public ResultReport.Sender self(ResultReport.Progress progress) {
    // A leaving member may get no more entries.
    boolean leaves =
        progress == ResultReport.Progress.RUNNING
            && replica.members().members().stream()
                .anyMatch(member ->
                    member.id().equals(node) && member.role() == ClusterMember.Role.LEAVING);
    return new ResultReport.Sender(
        node,
        members.identity().incarnation(),
        sqlite,
        leaves ? ResultReport.Progress.UNABLE : progress);
  }

  @Override
  public List<String> others() {
    if (members.identity().alone() || members.isAlone()) {
      return List.of();
    }
    // A member that is far behind may know none of today's members but the leader.
    String leader = log == null ? "" : log.status().leader();
    return Stream.concat(members.others().stream().map(NodeConfig.Member::id), Stream.of(leader))
        .filter(id -> !id.isEmpty() && !id.equals(node))
        .distinct()
        .toList();
  }

  @Override
  public List<String> voters() {
    // The list also calls a member a voter while it is still catching up.
    Optional<Set<LogMembers.Address>> inRaft = log.members().map(LogMembers::voters);
    return replica.members().members().stream()
        .filter(member -> member.role() == ClusterMember.Role.VOTER)
        .filter(member ->
            inRaft.isEmpty()
                || inRaft.get().contains(new LogMembers.Address(member.host(), member.raftPort())))
        .map(ClusterMember::id)
        .toList();
  }

  @Override
  public String sqliteInStatus(String member) {
    return statuses
        .latest()
        .getOrDefault(member, PeerStatus.UNKNOWN)
        .values()
        .get("version.sqlite");
  }

  @Override
  public void ask(String member, byte[] question, Consumer<Optional<byte[]>> whenDone) {
    if (log == null) {
      whenDone.accept(Optional.empty());
    } else {
      log.ask(member, question, whenDone);
    }
  }

  @Override
  public void announceCommit() {
    if (log != null && log.status().leads()) {
      // The heartbeats of a read carry the commit index.
      log.readIndex((index, failure) -> {});
    }
  }

  @Override
  public void close() {
    greetings.cancel(false);
  }
}
