package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminRequest.ChangeMember.Change;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.LeaderCall;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a node without data admitted to its cluster. If the cluster lists the node already, its disk
 * was lost, and its former self is removed first. The node's Raft port is closed meanwhile, so it
 * cannot vote: the removal needs a majority of the old members without it.
 *
 * <p>Every round starts from what the leader says, so the process may end at any point.
 */
public final class Admission {
  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
  private static final int ANSWER_MILLIS = 5_000;

  /** The leader asks the other nodes about their databases before it answers a removal. */
  private static final int REMOVAL_MILLIS = 30_000;

  /** A short timeout, because the other founders of a new cluster may not be running yet. */
  private static final int PROBE_MILLIS = 500;

  private static final long PAUSE_MILLIS = 500;
  private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final PeerLogin login;
  private final List<InetSocketAddress> nodes;
  private final Member self;
  private final boolean awaitsAdd;
  private boolean learner;

  /**
   * Prepares a node's admission.
   *
   * @param nodes the client addresses of any members; may include the node's own
   * @param learner whether the node joins without a vote, unless it had one before
   * @param awaitsAdd whether an operator adds the node, and so also removes its former self
   */
  public Admission(
      PeerLogin login,
      List<InetSocketAddress> nodes,
      Member self,
      boolean learner,
      boolean awaitsAdd) {
    this.login = login;
    this.nodes = List.copyOf(nodes);
    this.self = self;
    this.learner = learner;
    this.awaitsAdd = awaitsAdd;
  }

  /** Returns the member lists that the nodes have agreed on, as far as they answer at once. */
  public List<AdminResponse.Members> probe() {
    try {
      return answers(nodes, PROBE_MILLIS, new ArrayList<>());
    } catch (NodeStartException e) {
      LOG.debug("the nodes refuse to say whether they have a cluster", e);
      return List.of();
    }
  }

  /**
   * Whether the nodes have a cluster of this name that no longer expects this node as a founder.
   * Until a founder has started, its row in the member list has no incarnation.
   */
  public boolean findsFounded(String cluster) {
    return probe().stream()
        .filter(said -> said.cluster().equals(cluster))
        .anyMatch(said -> rowIn(said).map(row -> !row.incarnation().isEmpty()).orElse(true));
  }

  /** What a waiting node does when none of its nodes has a cluster, and when one has. */
  public interface Alternative {
    /** Does nothing but wait. */
    Alternative NONE = new Alternative() {};

    /** Returns the address of a leader that the node has heard of in another way. */
    default Optional<InetSocketAddress> leader() {
      return Optional.empty();
    }

    /**
     * Called in each round in which no cluster answers.
     *
     * @throws IOException with a more exact reason to wait
     */
    default void noClusterAnswers() throws IOException {}

    /** Called in each round in which a cluster answers, before anything is changed. */
    default void clusterAnswers() throws IOException {}

    /** Whether to stop waiting, because the data directory has got a cluster. */
    default boolean hasData() {
      return false;
    }
  }

  /**
   * Waits until the node may join, however long that takes, and logs why it waits.
   *
   * @param check throws if the cluster is not the expected one; called before anything is changed
   * @return the node's configuration; empty if the data directory has got a cluster meanwhile
   * @throws NodeStartException if waiting cannot help
   */
  public Optional<NodeConfig> await(
      Path data, Consumer<AdminResponse.Members> check, Alternative alternative)
      throws NodeStartException {
    String told = "";
    long toldNanos = 0;
    while (!alternative.hasData()) {
      try {
        return Optional.of(
            KnownCluster.joining(
                withoutFormerSelf(check, alternative), nodes, self, data, learner, awaitsAdd));
      } catch (IOException e) {
        if (alternative.hasData()) {
          break;
        }
        String why = String.valueOf(e.getMessage());
        if (!why.equals(told) || System.nanoTime() - toldNanos > REMINDER_NANOS) {
          LOG.warn("{} has no data, and waits: {}", self.id(), why);
          told = why;
          toldNanos = System.nanoTime();
        }
      }
      try {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new NodeStartException(Reason.FAILED, told, e);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the leader's member list once this node is not in it.
   *
   * @throws IOException with the reason to wait
   */
  private AdminResponse.Members withoutFormerSelf(
      Consumer<AdminResponse.Members> check, Alternative alternative)
      throws IOException, NodeStartException {
    AdminResponse.Members known = leadersList(check, alternative);
    ClusterMember former = rowIn(known).orElse(null);
    if (former == null) {
      return known;
    }
    if (former.role() != Role.LEAVING) {
      if (awaitsAdd || !former.host().equals(self.host()) || former.raftPort() != self.raftPort()) {
        // With another address, this may be a second machine that was given a name by mistake.
        throw KnownCluster.memberAlready(known.cluster(), former);
      }
      learner = former.role() == Role.LEARNER;
      askForRemoval(known, former, false);
    }
    throw new IOException("the cluster is removing the member that had this node's lost data");
  }

  /** Returns the member list as the leader has it. */
  AdminResponse.Members leadersList(Consumer<AdminResponse.Members> check, Alternative alternative)
      throws IOException, NodeStartException {
    AdminResponse.Members known =
        LeaderCall.ask(
            login,
            List.of(findLeader(check, alternative)),
            AdminResponse.Members.class,
            new AdminRequest.GetMembers(),
            ANSWER_MILLIS);
    check.accept(known);
    return known;
  }

  /**
   * Asks the leader to remove this node's former self.
   *
   * @param running whether the node runs on its own directory, and has lost only this copy
   */
  void askForRemoval(AdminResponse.Members known, ClusterMember former, boolean running)
      throws IOException {
    AdminClient.Opened opened = AdminClient.open(login, leaderIn(known), "", REMOVAL_MILLIS);
    try (AdminClient client = opened.client()) {
      client.ask(
          ServerMessage.Done.class,
          new ChangeMember(known.clusterId(), Change.REPLACE, former, running));
    }
  }

  /** Returns the address of the leader, provided that the nodes have only one living history. */
  private InetSocketAddress findLeader(
      Consumer<AdminResponse.Members> check, Alternative alternative)
      throws IOException, NodeStartException {
    List<String> failures = new ArrayList<>();
    List<AdminResponse.Members> answers = answers(nodes, ANSWER_MILLIS, failures);
    if (answers.isEmpty()) {
      answers = answers(alternative.leader().stream().toList(), ANSWER_MILLIS, failures);
    }
    if (answers.isEmpty()) {
      alternative.noClusterAnswers();
      throw new IOException(
          "no member of a cluster answers: "
              + String.join("; ", failures)
              + ". If the cluster has other nodes, name them in --join. A new cluster that"
              + " install.sh has set up begins when all its nodes run. For any other new cluster,"
              + " run 'lockstep found' on one of its nodes");
    }
    alternative.clusterAnswers();
    AdminResponse.Members chosen = choose(answers);
    check.accept(chosen);
    return leaderIn(chosen);
  }

  private static InetSocketAddress leaderIn(AdminResponse.Members chosen) throws IOException {
    return chosen.members().stream()
        .filter(member -> member.id().equals(chosen.leader()))
        .map(member -> LeaderCall.address(member.host(), member.clientPort()))
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                "cluster "
                    + chosen.cluster()
                    + " has no leader. It needs a majority of its members with their data:"
                    + " start them, and check that their volumes are mounted"));
  }

  /**
   * Chooses the answer to follow: that of a node with a leader, if there is one.
   *
   * @throws IOException if two histories could be meant
   */
  static AdminResponse.Members choose(List<AdminResponse.Members> answers) throws IOException {
    List<AdminResponse.Members> current =
        answers.stream()
            .filter(said -> answers.stream().noneMatch(by -> by.history().replaces(said.history())))
            .toList();
    List<AdminResponse.Members> living =
        current.stream().filter(said -> !said.leader().isEmpty()).toList();
    for (AdminResponse.Members other : living) {
      if (!other.history().mayBe(living.get(0).history())) {
        throw new IOException(
            "%s and %s lead different clusters; stop the wrong one"
                .formatted(living.get(0).leader(), other.leader()));
      }
    }
    return !living.isEmpty() ? living.get(0) : current.isEmpty() ? answers.get(0) : current.get(0);
  }

  /**
   * Asks every node for its member list.
   *
   * @throws NodeStartException if none gives one, and one refuses this node
   */
  private List<AdminResponse.Members> answers(
      List<InetSocketAddress> asked, int timeoutMillis, List<String> failures)
      throws NodeStartException {
    List<AdminResponse.Members> answers = new ArrayList<>();
    NodeStartException refusal = null;
    for (InetSocketAddress node : asked) {
      List<String> ofNode = new ArrayList<>();
      try {
        Optional.ofNullable(KnownCluster.ask(login, List.of(node), timeoutMillis, ofNode))
            .ifPresent(answers::add);
      } catch (NodeStartException e) {
        refusal = e;
      }
      failures.addAll(ofNode);
    }
    if (answers.isEmpty() && refusal != null) {
      throw refusal;
    }
    return answers;
  }

  private Optional<ClusterMember> rowIn(AdminResponse.Members said) {
    return said.members().stream().filter(member -> member.id().equals(self.id())).findFirst();
  }
}
