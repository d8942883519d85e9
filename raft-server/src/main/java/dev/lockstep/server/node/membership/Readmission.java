package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.log.TermStarts;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.request.PeerStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@link Admission} of a running node whose copy of one database has lost its log. The copy's
 * log must be closed, so that it cannot vote for its own removal. Each instance is one look at the
 * group, taken from its leader. A copy that has lost only its state finds its donors that way.
 */
public final class Readmission {
  private static final int ANSWER_MILLIS = 5_000;

  private final PeerLogin login;
  private final Members members;
  private final Admission admission;
  private final AdminResponse.Members known;
  private final Map<String, PeerStatus> statuses = new HashMap<>();

  private Readmission(NodeConfig config, Members members, List<Topology.Member> nodes)
      throws IOException, NodeStartException {
    this.login = config.login();
    this.members = members;
    // The copy's own list is as old as its loss, and all its members may have left since.
    Stream<InetSocketAddress> others =
        Stream.concat(members.forClients().stream(), nodes.stream())
            .filter(node -> !node.nodeId().equals(config.node()))
            .map(node -> LeaderCall.address(node.host(), node.port()));
    this.admission =
        new Admission(
            config.login(),
            Stream.concat(others, config.origin().nodes().stream()).distinct().toList(),
            config.self(),
            false,
            false);
    this.known =
        admission.leadersList(
            said -> {},
            new Admission.Alternative() {
              @Override
              public void noClusterAnswers() throws IOException {
                throw new IOException("no other member of the database answers");
              }
            });
    if (!known.history().mayBe(members.history()) || !members.lineage().mayInclude(known)) {
      throw new IOException(known.leader() + " leads another history of the database");
    }
    if (known.version() < members.list().version()) {
      throw new IOException(known.leader() + " has an older list of members than this node");
    }
  }

  private PeerStatus statusOf(String node) {
    return others().stream()
        .filter(member -> member.id().equals(node))
        .findFirst()
        .map(member -> statuses.computeIfAbsent(node, unused -> askStatus(member)))
        .orElse(PeerStatus.UNKNOWN);
  }

  private PeerStatus askStatus(Member member) {
    try (AdminClient client =
        AdminClient.open(login, member.host(), member.clientPort(), "", ANSWER_MILLIS).client()) {
      return PeerStatus.parse(client.status());
    } catch (IOException e) {
      // The caller names the members that do not answer.
      return PeerStatus.UNKNOWN;
    }
  }

  /**
   * Asks the other members.
   *
   * @param nodes the cluster's nodes, any of which may have become a member
   * @throws IOException with the reason to wait, unless the copy's history has a leader
   */
  public static Readmission ask(NodeConfig config, Members members, List<Topology.Member> nodes)
      throws IOException {
    try {
      return new Readmission(config, members, nodes);
    } catch (NodeStartException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns the leader's committed member list. */
  public AdminResponse.Members known() {
    return known;
  }

  /** Returns the members in the leader's list, except this node. */
  public List<Member> others() {
    return known.members().stream()
        .filter(member -> !member.id().equals(members.identity().node()))
        .map(member ->
            new Member(member.id(), member.host(), member.raftPort(), member.clientPort()))
        .toList();
  }

  /** Whether the group has committed the removal of the former self, or never listed it. */
  public boolean isRemoved() {
    return formerSelf().isEmpty();
  }

  private Optional<ClusterMember> formerSelf() {
    String node = members.identity().node();
    return known.members().stream().filter(member -> member.id().equals(node)).findFirst();
  }

  /** Returns the size of the leader's database. */
  public long stateBytes() throws IOException {
    return Long.parseLong(ofLeader("file.bytes"));
  }

  /** Returns the terms of the leader's log; none if it runs version 0.4.0 or older. */
  public TermStarts terms() throws IOException {
    // A leader that does not answer must not pass for one that has no terms.
    ofLeader("term");
    return TermStarts.parse(
        statusOf(known.leader()).values().getOrDefault(TermStarts.STATUS_KEY, ""));
  }

  private String ofLeader(String key) throws IOException {
    String value = statusOf(known.leader()).values().get(key);
    if (value == null) {
      throw new IOException("the leader " + known.leader() + " does not answer");
    }
    return value;
  }

  /**
   * Checks that the copy may give up its place: it or its successor still has one, and the others
   * are a healthy majority without it. A member that somebody else has removed does not return by
   * itself.
   */
  public void checkReplaceable() throws IOException {
    boolean listed =
        formerSelf().filter(row -> row.role() != Role.LEAVING).filter(this::isOwn).isPresent();
    if (!listed && (members.isKnown() || !isRemoved())) {
      throw new IOException(members.removalAdvice());
    }
    if (listed && !members.hasOwnPlace(formerSelf().orElseThrow())) {
      // This may be a copy of a directory whose node still runs.
      throw new IOException("the member has another address than this node; start it there");
    }
    List<String> voters = List.of(ofLeader("members.voters").split(","));
    List<String> lacking = voters.stream().filter(voter -> !isHealthy(voter)).toList();
    if (2 * lacking.size() >= voters.size()) {
      throw new IOException(
          "the voters are no healthy majority without " + String.join(", ", lacking));
    }
  }

  /** Whether a row is this copy's, or that of the directory which has stood in for it. */
  private boolean isOwn(ClusterMember row) {
    return members.identity().is(row.id(), row.incarnation())
        || (members.replacement().isPresent() && members.hasOwnPlace(row));
  }

  private boolean isHealthy(String node) {
    PeerStatus status = statusOf(node);
    return status.isFrom(node, known.clusterId()) && status.fault().isEmpty();
  }

  /** Asks the leader to remove the former self, unless that is under way. */
  public void askForRemoval() throws IOException {
    ClusterMember former = formerSelf().orElseThrow();
    if (!isOwn(former)) {
      throw new IOException("another copy has taken this one's place as " + former.id());
    }
    if (former.role() != Role.LEAVING) {
      // The node does not run on a successor's directory, which additional databases may need.
      admission.askForRemoval(known, former, members.replacement().isEmpty());
    }
  }
}
