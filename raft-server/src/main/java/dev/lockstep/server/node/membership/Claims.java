package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminRequest.ChangeMember.Change;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.directory.ClaimMark;
import dev.lockstep.server.node.directory.Identity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a member that has lost its disk and has founded a second cluster, as {@code --members} and
 * {@code --bootstrap} make it do. Such a founder may know none of the other members. So the leader
 * of the first cluster claims it, and the founder reads that leader's member list to check the
 * claim. Only the first database takes part. Thread-safe.
 */
public final class Claims {
  private static final Logger LOG = LoggerFactory.getLogger(Claims.class);
  private static final int ANSWER_MILLIS = 1_000;
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NodeConfig config;
  private final Members members;
  private final Consumer<String> stopServing;
  private volatile String accepted;
  private volatile long nextNanos = System.nanoTime();

  /** What a founder makes of another cluster's member list. */
  enum Verdict {
    /** The list does not concern this node's data. */
    NONE,
    /** This node's cluster is the mistake. Its data is set aside, and the node returns. */
    YIELD,
    /** This node's cluster may be the older one. It stops serving, and a person decides. */
    STOP
  }

  /**
   * Creates the claims of one database.
   *
   * @param stopServing refuses all clients from now on, with the given reason
   */
  public Claims(NodeConfig config, Members members, Consumer<String> stopServing) {
    this.config = config;
    this.members = members;
    this.stopServing = stopServing;
  }

  static Verdict verdict(Identity own, AdminResponse.Members said) {
    // An empty incarnation claims nothing: two empty disks of three list the third node so.
    boolean listsAnotherDisk =
        said.members().stream()
            .anyMatch(member ->
                member.id().equals(own.node())
                    && !member.incarnation().isEmpty()
                    && !member.incarnation().equals(own.incarnation()));
    boolean isLiving = said.version() > 0 && !said.leader().isEmpty();
    // An operator has asked for a restored or recovered history, and its ancestor may still run.
    boolean isFounder =
        !own.joined()
            && own.history().beginning() == History.Beginning.FOUNDED
            && !own.history().descendsFrom(said.history());
    if (!isFounder || !isLiving || !listsAnotherDisk || !said.cluster().equals(own.cluster())) {
      return Verdict.NONE;
    }
    long began = own.history().beganMillis();
    return began > 0 && began >= said.history().beganMillis() ? Verdict.YIELD : Verdict.STOP;
  }

  /** Returns why this node has stopped serving, if it has accepted a claim. */
  Optional<String> accepted() {
    return Optional.ofNullable(accepted);
  }

  /**
   * As leader, claims the members at whose address another cluster has a leader. A member that
   * waits without data learns from the greeting where its cluster is. Blocks.
   *
   * @param silent the ids of the members that take no entries
   */
  void claimAmong(Set<String> silent) {
    if (silent.isEmpty() || !config.databaseId().isEmpty() || System.nanoTime() - nextNanos < 0) {
      return;
    }
    for (ClusterMember member : members.list().members()) {
      if (silent.contains(member.id()) && !member.incarnation().isEmpty()) {
        claim(member);
      }
    }
    nextNanos = System.nanoTime() + PAUSE_NANOS;
  }

  private void claim(ClusterMember member) {
    try {
      AdminClient.Opened opened =
          AdminClient.open(
              config.login(),
              new InetSocketAddress(member.host(), member.clientPort()),
              "",
              ANSWER_MILLIS,
              WaitingPort.greeting(config.cluster(), config.self(), member.id()));
      try (AdminClient client = opened.client()) {
        ServerMessage.Welcome there = opened.welcome();
        if (there.nodeId().equals(member.id()) && there.topology().leader().equals(member.id())) {
          client.ask(
              ServerMessage.Done.class,
              new ChangeMember("", Change.CLAIM, members.own(ClusterMember.Role.VOTER), false));
        }
      }
    } catch (IOException e) {
      LOG.debug("{} was not claimed", member.id(), e);
    }
  }

  /** Asks a node for its member list, and stops serving if that list claims this node. Blocks. */
  void checkWith(String host, int clientPort) throws IOException {
    check(members.ask(host, clientPort));
  }

  /** Stops serving if the list claims this node. */
  synchronized void check(AdminResponse.Members said) throws IOException {
    Identity own = members.identity();
    Verdict verdict = verdict(own, said);
    if (accepted != null || verdict == Verdict.NONE || !config.databaseId().isEmpty()) {
      return;
    }
    String reason =
        verdict == Verdict.YIELD
            ? Advice.claimed(own, config.dataDirectory(), said.leader())
            : Advice.formerCluster(own.node());
    stopServing.accept(reason);
    accepted = reason;
    if (verdict == Verdict.YIELD) {
      List<InetSocketAddress> nodes =
          said.members().stream()
              .filter(member -> !member.id().equals(own.node()))
              .map(member -> InetSocketAddress.createUnresolved(member.host(), member.clientPort()))
              .toList();
      new ClaimMark(config.dataDirectory()).write(new ClaimMark.Claim(reason, nodes));
    }
  }
}
