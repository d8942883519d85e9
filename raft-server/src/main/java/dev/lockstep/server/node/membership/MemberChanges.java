package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.ProductVersion;
import dev.lockstep.server.request.FirstDatabase;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.request.Membership;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.state.MemberList;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Validates membership changes requested by operators and joining nodes, and passes them to the
 * {@link MembershipProposer}. {@link MembershipReconciler} then carries them out. Thread-safe.
 */
public final class MemberChanges implements Membership {
  private static final int CONNECT_MILLIS = 2_000;

  private final NodeConfig config;
  private final Members members;
  private final ReplicatedLog log;
  private final MembershipProposer ledger;
  private final PeerStatuses statuses;
  private final Successors successors;
  private final FirstDatabase first;
  private final Claims claims;
  private final FormatUpgrader formats;

  public MemberChanges(
      NodeConfig config,
      Members members,
      ReplicatedLog log,
      MembershipProposer ledger,
      PeerStatuses statuses,
      Successors successors,
      FirstDatabase first,
      Claims claims,
      FormatUpgrader formats) {
    this.config = config;
    this.members = members;
    this.log = log;
    this.ledger = ledger;
    this.statuses = statuses;
    this.successors = successors;
    this.first = first;
    this.claims = claims;
    this.formats = formats;
  }

  @Override
  public String formatWaitsFor() {
    return log.status().leads() ? formats.waitsFor() : "";
  }

  @Override
  public long version() {
    return members.list().version();
  }

  @Override
  public History history() {
    return members.history();
  }

  @Override
  public List<Topology.Member> members() {
    return members.forClients();
  }

  @Override
  public AdminResponse.Members describe() {
    LogStatus status = log.status();
    return new AdminResponse.Members(
        config.cluster(),
        members.identity().clusterId(),
        config.database(),
        members.list().version(),
        status.leader(),
        status.leads() && members.isSettled(status.term()),
        members.withOwnAddress(),
        members.history());
  }

  @Override
  public boolean awaitsFeedRestart() {
    return members.identity().alone() && ledger.mustRestartFeeds(members.identity().clusterId());
  }

  @Override
  public void change(ChangeMember request) throws MemberChangeException {
    String clusterId = members.identity().clusterId();
    if (!request.clusterId().isEmpty() && !request.clusterId().equals(clusterId)) {
      throw new MemberChangeException(
          "this is cluster "
              + config.cluster()
              + " with id "
              + clusterId
              + ", not that with id "
              + request.clusterId());
    }
    ClusterMember member = request.member();
    switch (request.change()) {
      case ADD -> add(member);
      case REMOVE -> {
        evacuate(member.id(), request.force());
        ledger.write(clusterId, list -> remove(list, member.id(), request.force()));
      }
      case PROMOTE -> ledger.write(clusterId, list -> promote(list, member.id()));
      case MOVE -> move(member);
      case LEAD -> lead(member.id());
      case REPLACE -> removeLost(member, request.force());
      case CLAIM -> checkClaim(member);
    }
  }

  /**
   * Removes a member that has lost its log, and will join again.
   *
   * @param running whether the member's own process asks, which keeps its other databases
   */
  private void removeLost(ClusterMember lost, boolean running) throws MemberChangeException {
    if (!running) {
      checkDiskNotNeeded(lost);
    }
    ledger.write(
        members.identity().clusterId(),
        list ->
            required(list, lost.id()).incarnation().equals(lost.incarnation())
                ? remove(list, lost.id(), false)
                : null);
  }

  /**
   * Checks a member whose node has come back with an empty disk, or with a former one. No person
   * has decided on its removal, so it is refused if the lost disk might be needed: a volume may
   * merely not be mounted.
   */
  private void checkDiskNotNeeded(ClusterMember lost) throws MemberChangeException {
    PeerStatus there = statusOf(lost);
    if (there.isFrom(lost.id(), members.identity().clusterId())
        && (lost.incarnation().isEmpty() || lost.incarnation().equals(there.incarnation()))) {
      throw new MemberChangeException(
          lost.id() + " still runs at " + lost.host() + ":" + lost.clientPort());
    }
    List<String> needing =
        config.databaseId().isEmpty() && first.cluster().hasFurther()
            ? first.cluster().leaderlessOn(lost.id())
            : List.of();
    if (!needing.isEmpty()) {
      throw new MemberChangeException(
          "database "
              + String.join(", ", needing)
              + " has no leader without the data of "
              + lost.id()
              + "; start its other nodes, and check that all volumes are mounted");
    }
  }

  private void checkClaim(ClusterMember claimant) throws MemberChangeException {
    try {
      claims.checkWith(claimant.host(), claimant.clientPort());
    } catch (IOException e) {
      throw new MemberChangeException(
          "the claim of " + claimant.id() + " was not checked: " + e.getMessage());
    }
  }

  /** Moves the additional databases off a node, provided that the node could then be removed. */
  private void evacuate(String id, boolean force) throws MemberChangeException {
    if (config.databaseId().isEmpty()
        && first.cluster().hasFurther()
        && remove(members.list(), id, force) != null) {
      first.cluster().evacuate(id);
    }
  }

  private void add(ClusterMember member) throws MemberChangeException {
    checkAddress(member);
    PeerStatus status = statusThere(member);
    ClusterMember answering = answering(member, status);
    ledger.write(
        members.identity().clusterId(),
        list -> {
          checkReads(member, status);
          ClusterMember former = find(founded(list), member.id());
          if (former != null) {
            boolean same =
                !answering.incarnation().isEmpty()
                    && former.incarnation().equals(answering.incarnation())
                    && former.role() != Role.LEAVING;
            if (same) {
              return null;
            }
            throw new MemberChangeException(
                former.role() == Role.LEAVING
                    ? member.id() + " is being removed; try again afterwards"
                    : member.id()
                        + " is already a member, with other data; if that data is lost, remove the"
                        + " member first: lockstep member remove "
                        + member.id());
          }
          checkFree(list, answering);
          List<ClusterMember> more = new ArrayList<>(list.members());
          more.add(answering);
          checkUnique(more);
          return more;
        });
  }

  private void move(ClusterMember member) throws MemberChangeException {
    checkAddress(member);
    ClusterMember answering = answering(member, statusThere(member));
    checkStopped(required(founded(members.list()), member.id()), answering);
    ledger.write(
        members.identity().clusterId(),
        list -> {
          ClusterMember former = required(founded(list), member.id());
          if (!former.incarnation().isEmpty()
              && !former.incarnation().equals(answering.incarnation())) {
            throw new MemberChangeException(
                member.id() + " at " + member.host() + " has other data than the member " + former);
          }
          checkFree(list, answering);
          ClusterMember moved = answering.withRole(former.role());
          List<ClusterMember> changed = replaced(list, moved);
          checkUnique(changed);
          return moved.equals(former) ? null : changed;
        });
  }

  private void checkFree(MemberList list, ClusterMember member) throws MemberChangeException {
    if (MemberPlan.isAnothers(list.members(), counted(), member)) {
      throw new MemberChangeException(
          "the log still has another member at "
              + MemberPlan.address(member)
              + "; try again later, or give "
              + member.id()
              + " another port");
    }
  }

  /** Returns the current Raft configuration, or throws if this node is not the leader. */
  private LogMembers counted() throws MemberChangeException {
    return log.members()
        .orElseThrow(() ->
            new MemberChangeException(
                new LogFailure(Kind.NOT_LEADER, "this node does not lead any more")));
  }

  /**
   * Rejects an address change while the member still runs at its old address. The two processes
   * would otherwise keep replacing each other in the member list.
   */
  private void checkStopped(ClusterMember former, ClusterMember moved)
      throws MemberChangeException {
    PeerStatus there = statusOf(former);
    boolean runs =
        there.isFrom(former.id(), members.identity().clusterId())
            && !there.start().equals(statusOf(moved).start());
    if (runs) {
      throw new MemberChangeException(
          former.id()
              + " still runs at "
              + former.host()
              + ":"
              + former.clientPort()
              + ": stop it there first, and do not start it there again");
    }
  }

  private PeerStatus statusOf(ClusterMember member) {
    return PeerStatuses.ask(config.login(), member.id(), member.host(), member.clientPort())
        .orElse(PeerStatus.UNKNOWN);
  }

  private static List<ClusterMember> promote(MemberList list, String id)
      throws MemberChangeException {
    ClusterMember member = required(founded(list), id);
    return switch (member.role()) {
      case VOTER -> null;
      case LEARNER -> replaced(list, member.withRole(Role.VOTER));
      case LEAVING -> throw new MemberChangeException(id + " is being removed");
    };
  }

  private List<ClusterMember> remove(MemberList list, String id, boolean force)
      throws MemberChangeException {
    ClusterMember member = required(founded(list), id);
    if (member.role() == Role.LEAVING) {
      return null;
    }
    for (ClusterMember other : list.members()) {
      if (other.role() == Role.LEAVING) {
        throw new MemberChangeException(other.id() + " is being removed; try again afterwards");
      }
    }
    if (member.role() == Role.VOTER) {
      checkMajorityWithout(list, member, force);
    }
    return replaced(list, member.withRole(Role.LEAVING));
  }

  /** Checks that the remaining voters can form a quorum. */
  private void checkMajorityWithout(MemberList list, ClusterMember leaving, boolean force)
      throws MemberChangeException {
    LogMembers present = counted();
    List<ClusterMember> left =
        list.members().stream()
            .filter(member -> !member.id().equals(leaving.id()))
            .filter(member -> present.voters().contains(MemberPlan.address(member)))
            .toList();
    if (left.isEmpty()) {
      throw new MemberChangeException(
          leaving.id() + " is the last voter: without it there is no cluster");
    }
    if (force) {
      return;
    }
    Map<String, PeerStatus> answers = statuses.ask();
    List<String> silent =
        left.stream()
            .map(ClusterMember::id)
            .filter(id -> !id.equals(config.node()) && !answers.containsKey(id))
            .toList();
    if (left.size() - silent.size() <= left.size() / 2) {
      throw new MemberChangeException(
          "without "
              + leaving.id()
              + " there would be no majority: "
              + String.join(", ", silent)
              + (silent.size() == 1 ? " does" : " do")
              + " not answer; start or remove them first, or use --force if only a port for clients"
              + " cannot be reached");
    }
  }

  private void lead(String id) throws MemberChangeException {
    MemberList list = members.list();
    if (!id.isEmpty() && required(founded(list), id).role() != Role.VOTER) {
      throw new MemberChangeException(id + " does not vote, so it cannot lead");
    }
    if (members.isAlone()) {
      throw new MemberChangeException("there is no other node that could lead");
    }
    successors.awaitReady(id);
    new LeadershipTransfer(successors::transfer, log::status).to(id);
  }

  private static MemberList founded(MemberList list) throws MemberChangeException {
    if (list.version() == 0) {
      throw new MemberChangeException(
          new LogFailure(Kind.BUSY, "the cluster is still being created; try again"));
    }
    return list;
  }

  private static ClusterMember find(MemberList list, String id) {
    return list.members().stream()
        .filter(member -> member.id().equals(id))
        .findFirst()
        .orElse(null);
  }

  private static ClusterMember required(MemberList list, String id) throws MemberChangeException {
    ClusterMember member = find(list, id);
    if (member == null) {
      throw new MemberChangeException(
          "there is no member '"
              + id
              + "'; there are "
              + String.join(", ", list.members().stream().map(ClusterMember::id).toList()));
    }
    return member;
  }

  private static List<ClusterMember> replaced(MemberList list, ClusterMember changed) {
    return list.members().stream()
        .map(member -> member.id().equals(changed.id()) ? changed : member)
        .toList();
  }

  /** Validates the member's id and address. */
  private static void checkAddress(ClusterMember member) throws MemberChangeException {
    try {
      NodeConfig.Member.checkNewHost(member.host());
      new NodeConfig.Member(member.id(), member.host(), member.raftPort(), member.clientPort());
    } catch (IllegalArgumentException e) {
      throw new MemberChangeException(e.getMessage());
    }
  }

  private static void checkUnique(List<ClusterMember> list) throws MemberChangeException {
    try {
      NodeConfig.checkMembers(
          list.stream()
              .map(m -> new NodeConfig.Member(m.id(), m.host(), m.raftPort(), m.clientPort()))
              .toList());
    } catch (IllegalArgumentException e) {
      throw new MemberChangeException(e.getMessage());
    }
  }

  /** Rejects a member that cannot read the cluster's format. */
  private void checkReads(ClusterMember member, PeerStatus status) throws MemberChangeException {
    int reads = status.format();
    if (reads < ledger.format()) {
      throw new MemberChangeException(
          member.id()
              + " runs Lockstep "
              + status.version()
              + ", which reads up to format "
              + reads
              + ", and the cluster has agreed on format "
              + ledger.format()
              + ": start it with the version of the other nodes, "
              + ProductVersion.get());
    }
  }

  private PeerStatus statusThere(ClusterMember member) throws MemberChangeException {
    return PeerStatuses.ask(config.login(), member.id(), member.host(), member.clientPort())
        .orElseThrow(() ->
            new MemberChangeException(
                member.id()
                    + " does not answer at "
                    + member.host()
                    + ":"
                    + member.clientPort()
                    + ", asked by "
                    + config.node()
                    + ": is it started, and reachable from here by this address?"));
  }

  /**
   * Verifies that the node is reachable from here at its advertised address, before that address
   * enters the Raft configuration.
   *
   * @param status the status of the node that responds at the address
   * @return the member, with its incarnation (the random id of its data directory) filled in
   */
  private ClusterMember answering(ClusterMember member, PeerStatus status)
      throws MemberChangeException {
    if (!status.isFrom(member.id(), members.identity().clusterId())) {
      throw new MemberChangeException(
          "at "
              + member.host()
              + ":"
              + member.clientPort()
              + " answers node "
              + status.node()
              + " of cluster "
              + status.cluster()
              + " ("
              + status.clusterId()
              + "), not "
              + member.id());
    }
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(member.host(), member.raftPort()), CONNECT_MILLIS);
    } catch (IOException e) {
      throw new MemberChangeException(
          member.id()
              + " does not answer at its port for other nodes, "
              + member.host()
              + ":"
              + member.raftPort()
              + ": "
              + e.getMessage());
    }
    return new ClusterMember(
        member.id(),
        member.host(),
        member.raftPort(),
        member.clientPort(),
        member.role(),
        status.incarnation());
  }
}
