package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.log.LogMembers.Address;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.LogOptions.Beginning;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.directory.MembersFile;
import dev.lockstep.server.state.MemberList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who belongs to the cluster, as this node knows it: first what it was started with, then what the
 * cluster has agreed on, which outlives the process. Where this node itself is it knows best. Safe
 * for use by several threads.
 */
public final class Members implements ReplicaListener {
  private static final Logger LOG = LoggerFactory.getLogger(Members.class);

  /** Where all found the cluster together the others may not be there yet. */
  private static final int FIRST_ANSWER_MILLIS = 500;

  private static final int ANSWER_MILLIS = 1_000;

  private final NodeConfig config;
  private final DataDirectory directory;
  private final MembersFile file;

  /** Told of each change; replaced when the node's parts are. */
  private volatile Runnable listener = () -> {};

  private final String start = UUID.randomUUID().toString();

  private volatile Settled settled = new Settled(0, 0);

  private volatile MemberList list;
  private final Lineage lineage = new Lineage(() -> list);

  /** Whether the cluster has counted this node among its members. */
  private volatile boolean seen;

  /** The port that clients are accepted at, which may be any free one. */
  private volatile int clientPort;

  /** Why this node does not belong to the cluster any more; null while it does. */
  private volatile String removal;

  private Members(NodeConfig config, DataDirectory directory) {
    this.config = config;
    this.directory = directory;
    this.file = new MembersFile(directory.membersOf(config.database()));
    this.clientPort = config.self().clientPort();
  }

  /**
   * Reads what the directory knows; what the node was started with counts for a new one.
   *
   * @throws NodeStartException if the node was removed from its cluster
   */
  public static Members open(NodeConfig config, DataDirectory directory) throws NodeStartException {
    Members members = new Members(config, directory);
    try {
      members.read();
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "node " + config.node() + " cannot start: " + e.getMessage(), e);
    }
    if (members.removal != null && !members.mayBeNeeded()) {
      throw new NodeStartException(Reason.REMOVED, members.removal);
    }
    return members;
  }

  private void read() throws IOException, NodeStartException {
    MembersFile.Content known = file.read();
    boolean begins = false;
    if (identity().alone()) {
      list = new MemberList(identity().clusterId(), 0, List.of(own(Role.VOTER)));
    } else if (known != null && known.list().clusterId().equals(identity().clusterId())) {
      list = known.list();
      seen = known.seen();
      removal = removalBy(list);
    } else {
      begins = true;
      List<ClusterMember> initial = new ArrayList<>();
      for (Member member : config.members()) {
        initial.add(
            member.id().equals(config.node())
                ? own(config.origin().learner() ? Role.LEARNER : Role.VOTER)
                : new ClusterMember(
                    member.id(),
                    member.host(),
                    member.raftPort(),
                    member.clientPort(),
                    Role.VOTER,
                    ""));
      }
      list = new MemberList(identity().clusterId(), 0, initial);
    }
    Optional<String> loss = identity().alone() ? Optional.empty() : loss();
    if (loss.isPresent()) {
      // An empty directory stays one, in which the node can join.
      directory.disown(config.database());
      throw new NodeStartException(Reason.FAILED, loss.get());
    }
    if (begins) {
      file.write(new MembersFile.Content(list, false));
    }
  }

  /**
   * A node that founds the cluster with the others may vote at once. One that has done so before,
   * and has lost its data, must not: it has forgotten what it acknowledged, and whom it voted for.
   * The others know it by its incarnation; blocks until they have answered, or half a second each.
   *
   * @return what is wrong, and what to do; empty if nobody knows this node with other data, or
   *     knows a cluster without it
   */
  Optional<String> loss() {
    MemberList known = list;
    boolean agreed =
        known.version() > 0
            && known.members().stream()
                .anyMatch(
                    member ->
                        member.id().equals(config.node())
                            && member.incarnation().equals(identity().incarnation()));
    if (identity().joined() || agreed) {
      return Optional.empty();
    }
    boolean belonged =
        known.version() > 0
            && known.members().stream().anyMatch(member -> member.id().equals(config.node()));
    List<List<ClusterMember>> lists = new ArrayList<>(List.of(known.members()));
    for (ServerMessage.Members answer : answers(config.members())) {
      // What a member of a former cluster says counts for nothing.
      if (answer.version() > 0 && lineage.mayInclude(answer.version(), answer.members())) {
        lists.add(answer.members());
      }
    }
    for (List<ClusterMember> members : lists) {
      Optional<ClusterMember> own =
          members.stream().filter(member -> member.id().equals(config.node())).findFirst();
      String former = own.map(ClusterMember::incarnation).orElse("");
      if (own.isEmpty() && belonged) {
        // It has its data, and learns from the others that it was removed.
        return Optional.empty();
      }
      if (own.isEmpty()) {
        return Optional.of(
            "cluster "
                + config.cluster()
                + " exists, and node "
                + config.node()
                + " is not a member of it: start it with --join");
      }
      if (!former.isEmpty() && !former.equals(identity().incarnation())) {
        return Optional.of(
            "node "
                + config.node()
                + " is a member of cluster "
                + config.cluster()
                + " already, and what it had is not in "
                + config.dataDirectory()
                + "; if it is lost: lockstep member remove "
                + config.node()
                + ", then start it with an empty data directory and --join");
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the others may not be able to carry out the removal without this node's vote: as long
   * as it has a row in the list, the log may count with it. It serves nobody then.
   */
  private boolean mayBeNeeded() {
    return rowIn(list).isPresent()
        && answers(others()).stream()
            .allMatch(
                known ->
                    known.leader().isEmpty()
                        && known.members().stream().anyMatch(m -> m.id().equals(config.node())));
  }

  /** What others of this cluster say of its members; those who do not answer are left out. */
  private List<ServerMessage.Members> answers(List<Member> nodes) {
    List<ServerMessage.Members> answers = new ArrayList<>();
    for (Member other : nodes) {
      if (other.id().equals(config.node())) {
        continue;
      }
      try {
        ServerMessage.Members known = ask(other.host(), other.clientPort(), FIRST_ANSWER_MILLIS);
        if (known.clusterId().equals(identity().clusterId())) {
          answers.add(known);
        }
      } catch (IOException e) {
        LOG.debug("{} did not send the list of members", other.id(), e);
      }
    }
    return answers;
  }

  /** What another node says of the members of its cluster, whichever that is. */
  ServerMessage.Members ask(String host, int port) throws IOException {
    return ask(host, port, ANSWER_MILLIS);
  }

  private ServerMessage.Members ask(String host, int port, int patienceMillis) throws IOException {
    try (AdminClient client =
        AdminClient.open(config.security().login(), host, port, "", patienceMillis).client()) {
      return client.ask(ServerMessage.Members.class, new ClientMessage.GetMembers());
    }
  }

  public Identity identity() {
    return directory.identity();
  }

  public Lineage lineage() {
    return lineage;
  }

  /** This node, where it is now. */
  private ClusterMember own(Role role) {
    Member self = config.self();
    return new ClusterMember(
        self.id(), self.host(), self.raftPort(), clientPort, role, identity().incarnation());
  }

  /** Why this node does not belong to the cluster by this list; null if it does, or never did. */
  private String removalBy(MemberList newest) {
    Optional<ClusterMember> own = rowIn(newest);
    if (own.isPresent() ? own.get().role() != Role.LEAVING : !seen) {
      return null;
    }
    return removedText(identity());
  }

  static String removedText(Identity removed) {
    return "node "
        + removed.node()
        + " was removed from cluster "
        + removed.cluster()
        + "; to have it back, start it with an empty data directory and --join";
  }

  private Optional<ClusterMember> rowIn(MemberList any) {
    return any.members().stream()
        .filter(member -> identity().is(member.id(), member.incarnation()))
        .findFirst();
  }

  @Override
  public void membersChanged(MemberList changed) {
    if (update(changed)) {
      listener.run();
    }
  }

  /**
   * Whether the member that this node took for itself, as long as nobody had noted its data, is the
   * one that it was before it lost its own: see {@link #loss}.
   */
  private boolean isFormerSelf(MemberList changed) {
    return rowIn(list).filter(member -> member.incarnation().isEmpty()).isPresent()
        && rowIn(changed).isEmpty()
        && changed.members().stream().anyMatch(member -> member.id().equals(config.node()));
  }

  /** Takes a list over if it is this cluster's, and newer. */
  private synchronized boolean update(MemberList changed) {
    if (changed.version() <= list.version()
        || !changed.clusterId().equals(identity().clusterId())) {
      return false;
    }
    if (identity().joined() && !seen && rowIn(changed).isEmpty()) {
      // A snapshot from before this node was added: it does not say that the node was removed.
      return false;
    }
    if (isFormerSelf(changed)) {
      seen = false;
    }
    removal = removalBy(changed);
    seen |= rowIn(changed).isPresent();
    try {
      file.write(new MembersFile.Content(changed, seen));
    } catch (IOException e) {
      // It is known again from the log.
      LOG.warn("the members of {} are not noted on the disk", config.cluster(), e);
    }
    list = changed;
    LOG.info(
        "the members of {} are {}",
        config.cluster(),
        changed.members().stream()
            .map(member -> member.id() + "=" + MemberPlan.address(member) + " " + member.role())
            .toList());
    return true;
  }

  /**
   * Has somebody told of each change, and now; on the thread that applies, so it must not block.
   */
  public void replaceListener(Runnable newListener) {
    listener = newListener;
    newListener.run();
  }

  /** Says at which port clients reach this node. */
  public void clientPort(int port) {
    clientPort = port;
  }

  /** Tells this process from another one with a copy of the same data. */
  public String start() {
    return start;
  }

  /** As the leader of a term this node knows that the log counts with the members of a list. */
  void settle(long term, long version) {
    settled = new Settled(term, version);
  }

  /** Whether the log counts with exactly the members of the present list, known in this term. */
  boolean isSettled(long term) {
    return list.version() > 0 && settled.equals(new Settled(term, list.version()));
  }

  private record Settled(long term, long version) {}

  /** What the cluster has agreed on, or what the node began with. */
  MemberList list() {
    return list;
  }

  /** Why this node does not belong to the cluster any more; empty while it does. */
  Optional<String> removal() {
    return Optional.ofNullable(removal);
  }

  /**
   * What the cluster is to know of this node.
   *
   * @return empty if it does
   */
  Optional<ClusterMember> unpublished() {
    Optional<ClusterMember> row = rowIn(list);
    Role role = config.origin().learner() ? Role.LEARNER : Role.VOTER;
    ClusterMember now = own(row.map(ClusterMember::role).orElse(role));
    boolean known =
        list.version() > 0 && row.isPresent() && isAt(row.get(), now.raftPort(), now.clientPort());
    return known ? Optional.empty() : Optional.of(now);
  }

  private boolean isAt(ClusterMember row, int raftPort, int ownClientPort) {
    return row.host().equals(config.self().host())
        && row.raftPort() == raftPort
        && row.clientPort() == ownClientPort;
  }

  /** Whether the cluster has counted this node among its members. */
  boolean isKnown() {
    return seen;
  }

  /** The list, with this node where it is: that may not be agreed on yet. */
  List<ClusterMember> withOwnAddress() {
    Member self = self();
    return list.members().stream()
        .map(
            member ->
                identity().is(member.id(), member.incarnation())
                    ? member.at(self.host(), self.raftPort(), self.clientPort())
                    : member)
        .toList();
  }

  /** All nodes. */
  public List<Member> all() {
    List<Member> all = new ArrayList<>();
    boolean hasSelf = false;
    for (ClusterMember member : list.members()) {
      boolean self = member.id().equals(config.node());
      hasSelf |= self;
      all.add(
          self
              ? self()
              : new Member(member.id(), member.host(), member.raftPort(), member.clientPort()));
    }
    if (!hasSelf) {
      all.add(self());
    }
    return all;
  }

  private Member self() {
    Member self = config.self();
    return new Member(self.id(), self.host(), self.raftPort(), clientPort);
  }

  /** All nodes but this one. */
  public List<Member> others() {
    return all().stream().filter(member -> !member.id().equals(config.node())).toList();
  }

  public boolean isAlone() {
    return others().isEmpty();
  }

  /** All nodes with their addresses for clients. */
  List<Topology.Member> forClients() {
    return all().stream()
        .map(member -> new Topology.Member(member.id(), member.host(), member.clientPort()))
        .toList();
  }

  /** All nodes with their addresses for each other. */
  public List<LogOptions.Member> forLog() {
    return all().stream()
        .map(member -> new LogOptions.Member(member.id(), member.host(), member.raftPort()))
        .toList();
  }

  /**
   * What the others know this node to have had in its log: it has less if its directory was put
   * back from a copy. Blocks until they have answered, or a second.
   *
   * @return index of the last entry; 0 if nobody knows
   */
  public long acknowledgedIndex(PeerStatuses statuses) {
    if (list.version() == 0 || beginning() == Beginning.ALONE) {
      return 0;
    }
    Address self = new Address(config.self().host(), config.self().raftPort());
    return statuses.ask().values().stream()
        .filter(status -> status.belongsTo(identity().clusterId()))
        .mapToLong(status -> JRaftLog.acknowledgedIn(status.values(), self))
        .max()
        .orElse(0);
  }

  /** Whom the log is to count with when it is opened now. */
  public Beginning beginning() {
    if (identity().alone() || isSoleAndMoved()) {
      return Beginning.ALONE;
    }
    return identity().joined() ? Beginning.ADDED : Beginning.TOGETHER;
  }

  /** There is nobody who could disagree, and the log knows this node by its former address. */
  private boolean isSoleAndMoved() {
    Optional<ClusterMember> row = rowIn(list);
    return list.members().size() == 1
        && row.isPresent()
        && (seen || !identity().joined())
        && !(row.get().host().equals(config.self().host())
            && row.get().raftPort() == config.self().raftPort());
  }

  /** The log knows that this node is alone. */
  void settleAlone() throws IOException {
    if (identity().alone()) {
      directory.become(identity().settled());
    }
  }
}
