package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminRequest.ChangeMember.Change;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogMembers.Address;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles membership on a background thread. A leader moves the Raft configuration towards the
 * replicated member list, one {@link MemberPlan} at a time. A follower reports its address to the
 * leader if the list is outdated, and detects its own removal.
 */
public final class MembershipReconciler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipReconciler.class);
  private static final int POLL_MILLIS = 100;

  /** The poll interval of an idle follower that has a leader and a correct address. */
  private static final int REST_MILLIS = 1_000;

  /** The delay before a retry. */
  private static final int PAUSE_MILLIS = 1_000;

  private static final int ANSWER_MILLIS = 15_000;
  private static final int CHANGE_SECONDS = 10;
  private static final int CLOSE_MILLIS = 2_000;

  /** After this time without a leader, a member asks its peers whether it was removed. */
  private static final long LEADERLESS_NANOS = TimeUnit.SECONDS.toNanos(3);

  /**
   * The interval at which the leader polls the members. It asks which log formats they can read,
   * and fetches any data directory ids that the member list lacks.
   */
  private static final long QUESTIONS_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** How often a follower checks whether it has lost its data; see {@link Members#loss}. */
  private static final long LOSS_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The maximum number of entries by which a member may lag when it is made a voter. */
  private static final long LAG_MAX = 1_000;

  private static final String NEWCOMER = "members.newcomer";

  /**
   * After this time without a leader, an election is not merely slow, and the status says what
   * prevents one.
   */
  private static final int STALLED_ELECTION_TIMEOUTS = 20;

  private final NodeConfig config;
  private final Members members;
  private final ReplicatedLog log;
  private final Replica replica;
  private final MembershipProposer ledger;
  private final FormatUpgrader formats;
  private final PeerStatuses statuses;
  private final Claims claims;
  private final Successors successors;
  private final Thread thread;
  private final PollBackoff backoff = new PollBackoff(POLL_MILLIS);
  private long leaderSeenNanos = System.nanoTime();
  private long questionsNanos = System.nanoTime();
  private long lossNanos = System.nanoTime() - LOSS_NANOS;

  /** The catch-up progress of joining members, by id. Replaced as a whole. */
  private volatile Map<String, String> joining = Map.of();

  /** The comma-separated ids of the voters. Valid while this node leads. */
  private volatile String voters = "";

  /** The current membership problem, or an empty string. */
  private volatile String trouble = "";

  /**
   * Why this node has permanently stopped participating, for example after losing its data;
   * otherwise empty.
   */
  private volatile String loss = "";

  public MembershipReconciler(
      NodeConfig config,
      Members members,
      ReplicatedLog log,
      Replica replica,
      MembershipProposer ledger,
      FormatUpgrader formats,
      PeerStatuses statuses,
      Claims claims,
      Successors successors) {
    this.config = config;
    this.members = members;
    this.log = log;
    this.replica = replica;
    this.ledger = ledger;
    this.formats = formats;
    this.statuses = statuses;
    this.claims = claims;
    this.successors = successors;
    this.thread = DaemonThreads.create("lockstep-members-" + config.database(), this::run);
  }

  public void start() {
    replica.addListener(backoff);
    thread.start();
  }

  /** Adds membership values to the node's status. */
  public void describe(Map<String, String> values) {
    values.put(NEWCOMER, String.valueOf(members.isNewcomer()));
    MemberList list = members.list();
    values.put("members.version", String.valueOf(list.version()));
    values.put("members.learners", idsOf(list, Role.LEARNER));
    values.put("members.leaving", idsOf(list, Role.LEAVING));
    if (log.status().leads()) {
      values.put("members.voters", voters);
      values.put(
          "members.joining",
          joining.entrySet().stream()
              .map(member -> member.getKey() + "=" + member.getValue())
              .collect(Collectors.joining(",")));
    }
    values.put(
        "members.trouble",
        members.removal().or(() -> olderCopy(values)).orElse(loss.isEmpty() ? trouble : loss));
    values.put("format.waitsFor", log.status().leads() ? formats.waitsFor() : "");
  }

  private static String idsOf(MemberList list, Role role) {
    return list.members().stream()
        .filter(member -> member.role() == role)
        .map(ClusterMember::id)
        .collect(Collectors.joining(","));
  }

  /**
   * Returns a warning if the Raft log lacks entries that this node once had, which suggests that
   * its data directory was restored from an old copy.
   */
  private static Optional<String> olderCopy(Map<String, String> values) {
    return Optional.ofNullable(values.get("log.lost"))
        .map(had ->
            "its data directory seems to be restored from a copy: the log ends at index "
                + values.get("log.last")
                + ", but this node had entries up to index "
                + had
                + ". It gets them from the other nodes, and cannot vote for a node without"
                + " them");
  }

  private void run() {
    boolean goOn = backoff.pause(POLL_MILLIS);
    while (goOn) {
      try {
        reconcile();
        trouble = "";
        goOn = isAtRest() ? rest() : backoff.pause(POLL_MILLIS);
      } catch (IOException | MemberChangeException e) {
        if (!trouble.equals(e.getMessage())) {
          LOG.warn("{}: {}", config.node(), e.getMessage());
        }
        trouble = String.valueOf(e.getMessage());
        goOn = backoff.pause(PAUSE_MILLIS);
      } catch (RuntimeException | OutOfMemoryError e) {
        LOG.error("could not reconcile the membership of {}", config.cluster(), e);
        goOn = backoff.pause(PAUSE_MILLIS);
      }
    }
  }

  /** Whether this node has no membership work to do until the leader or the member list changes. */
  private boolean isAtRest() {
    LogStatus status = log.status();
    return members.unpublished().isEmpty()
        && !members.isNewcomer()
        && (status.leads() ? members.isSettled(status.term()) : !status.leader().isEmpty());
  }

  private boolean rest() {
    long untilQuestions = questionsNanos + QUESTIONS_NANOS - System.nanoTime();
    boolean goOn =
        backoff.rest(
            log.status().leads() ? TimeUnit.NANOSECONDS.toMillis(untilQuestions) + 1 : REST_MILLIS);
    // Do not count the pause as time without a leader. The loss of the leader would have ended
    // pace.rest() at once.
    leaderSeenNanos = System.nanoTime();
    return goOn;
  }

  private void reconcile() throws IOException, MemberChangeException {
    members.arriveIfListedIn(replica.members());
    replica.members().history().ifPresent(members::adopt);
    if (loss.isEmpty()) {
      claims.accepted().ifPresent(this::giveUp);
    }
    boolean leads = log.status().leads();
    if (!leads && members.removal().isPresent()) {
      if (config.databaseId().isEmpty()) {
        replica.suspend(members.removal().get());
      } else {
        replica.retire(members.removal().get());
      }
      if (members.hasLeft() && log.status().role() != LogStatus.Role.STOPPED) {
        // Members of version 0.4.0 would count this one's answers for a successor at its address.
        log.close();
      }
    }
    if (replica.fault().isPresent()) {
      if (leads && members.removal().isPresent()) {
        // This node is being removed and no longer serves clients. It still runs only because the
        // cluster needs its vote. Since it has been elected leader, hand the leadership to another
        // node.
        carryOut(new MemberPlan.HandOver());
      }
      return;
    }
    if (leads) {
      leaderSeenNanos = System.nanoTime();
      lead();
    } else {
      follow();
    }
  }

  private void lead() throws IOException, MemberChangeException {
    if (!replica.isFounded()) {
      ledger.found(config.formatMax(), config.emptyDatabase().content());
    }
    if (corrected(replica.members()) != null) {
      ledger.write(members.identity().clusterId(), this::corrected);
      return;
    }
    members.branchedAt(log.lastIndexAtOpening().orElse(0));
    members.settleAlone();
    formats.recordHistory();
    claims.claimAmong(log.silentVoters());
    MemberList agreed = replica.members();
    members.store(agreed);
    Optional<LogMembers> present = log.members();
    if (present.isEmpty()) {
      return;
    }
    Member self = config.self();
    Map<String, String> waiting = new TreeMap<>();
    Optional<MemberPlan> plan =
        MemberPlan.next(
            agreed.members(),
            present.get(),
            new Address(self.host(), self.raftPort()),
            member -> isCaughtUp(member, agreed.version(), waiting));
    joining = waiting;
    voters =
        agreed.members().stream()
            .filter(member -> present.get().voters().contains(MemberPlan.address(member)))
            .map(ClusterMember::id)
            .collect(Collectors.joining(","));
    if (plan.isPresent()) {
      carryOut(plan.get());
    } else if (!members.isSettled(log.status().term())
        && MemberPlan.isSettled(agreed.members(), present.get())) {
      // The Raft configuration matches the member list, but SOFAJRaft also reports configurations
      // that are not committed yet. To make sure, request a change to that same configuration,
      // which succeeds only once it is committed.
      long term = log.status().term();
      await(completion -> log.changeMembers(present.get(), completion));
      members.settle(term, agreed.version());
    } else if (System.nanoTime() - questionsNanos > QUESTIONS_NANOS) {
      questionsNanos = System.nanoTime();
      Optional<String> strangers = learnIncarnations(agreed);
      formats.check();
      if (strangers.isPresent()) {
        throw new IOException(strangers.get());
      }
    }
  }

  /**
   * Completes the member list with each member's incarnation, the id of its data directory. Asks
   * the members whose id is missing, and commits their answers. Ids are missing in a new cluster,
   * whose members start without knowing each other's ids.
   *
   * @return a message if a member has another cluster's data
   */
  private Optional<String> learnIncarnations(MemberList agreed) throws MemberChangeException {
    Map<String, String> learnt = new HashMap<>();
    Optional<String> stranger = Optional.empty();
    for (ClusterMember member : agreed.members()) {
      if (member.incarnation().isEmpty()) {
        PeerStatus status = statusOf(member);
        if (status.isFrom(member.id(), members.identity().clusterId())) {
          Optional<Boolean> identityCheck = belongsToCluster(member);
          if (identityCheck.isPresent() && identityCheck.get()) {
            learnt.put(member.id(), status.incarnation());
          } else if (identityCheck.isPresent()) {
            stranger = Optional.of(Advice.formerCluster(member.id()));
          }
        }
      }
    }
    if (!learnt.isEmpty()) {
      ledger.write(
          members.identity().clusterId(),
          list ->
              list.members().stream()
                  .map(member ->
                      member.incarnation().isEmpty() && learnt.containsKey(member.id())
                          ? member.born(learnt.get(member.id()))
                          : member)
                  .toList());
    }
    return stranger;
  }

  /**
   * Returns whether a member's data belongs to this cluster, rather than to an earlier cluster of
   * the same name. Fetches that member's copy of the member list and checks it with {@link
   * Lineage}. Returns empty if the member does not respond.
   */
  private Optional<Boolean> belongsToCluster(ClusterMember member) {
    try {
      AdminResponse.Members said = members.ask(member.host(), member.clientPort());
      return Optional.of(members.lineage().mayInclude(said));
    } catch (IOException e) {
      LOG.debug("{} did not send the list of members", member.id(), e);
      return Optional.empty();
    }
  }

  private PeerStatus statusOf(ClusterMember member) {
    return PeerStatuses.ask(config.login(), member.id(), member.host(), member.clientPort())
        .orElse(PeerStatus.UNKNOWN);
  }

  /**
   * Returns the member list that this leader should commit if the committed list ({@code agreed})
   * is out of date. In a new cluster, or one recovered from the loss of its majority, this node's
   * own list replaces the committed list. Otherwise only this node's address is updated.
   *
   * @return null if the list needs no correction
   */
  private List<ClusterMember> corrected(MemberList agreed) {
    boolean founded = agreed.clusterId().equals(members.identity().clusterId());
    Optional<ClusterMember> own = members.unpublished();
    if (founded && own.isEmpty()) {
      return null;
    }
    List<ClusterMember> known = founded ? agreed.members() : members.list().members();
    boolean leaving =
        known.stream().anyMatch(m -> m.id().equals(config.node()) && m.role() == Role.LEAVING);
    if (own.isEmpty() || leaving) {
      return founded ? null : known;
    }
    List<ClusterMember> changed = new ArrayList<>();
    for (ClusterMember member : known) {
      changed.add(member.id().equals(config.node()) ? own.get() : member);
    }
    return changed;
  }

  /**
   * Whether a member is healthy and has applied enough of the log to become a voter.
   *
   * @param waiting receives the download progress of a member that responds but lags
   */
  private boolean isCaughtUp(ClusterMember member, long version, Map<String, String> waiting) {
    if (member.id().equals(config.node())) {
      return true;
    }
    PeerStatus status = statusOf(member);
    boolean caughtUp =
        status.belongsTo(members.identity().clusterId())
            && !Boolean.parseBoolean(status.values().get(NEWCOMER))
            && MemberPlan.isFitToVote(status, Math.max(version, replica.appliedIndex() - LAG_MAX));
    if (!caughtUp && !status.equals(PeerStatus.UNKNOWN)) {
      waiting.put(
          member.id(), status.snapshotReceivedBytes() + "/" + status.snapshotExpectedBytes());
    }
    return caughtUp;
  }

  private void carryOut(MemberPlan plan) throws MemberChangeException {
    if (plan instanceof MemberPlan.Change change) {
      LOG.info("changing the Raft configuration of {} to {}", config.database(), change.members());
      await(completion -> log.changeMembers(change.members(), completion));
    } else if (plan instanceof MemberPlan.HandOver) {
      LOG.info("{} is being removed and hands over the leadership", config.node());
      await(completion -> successors.transfer("", completion));
    } else if (plan instanceof MemberPlan.Forget forget) {
      ledger.write(
          members.identity().clusterId(),
          list -> {
            List<ClusterMember> left = new ArrayList<>(list.members());
            left.removeAll(forget.members());
            return left;
          });
    }
  }

  /** An asynchronous log operation. */
  private interface Action {
    void begin(ReplicatedLog.Completion completion);
  }

  private static void await(Action action) throws MemberChangeException {
    CompletableFuture<Optional<LogFailure>> end = new CompletableFuture<>();
    action.begin(failure -> end.complete(Optional.ofNullable(failure)));
    try {
      Optional<LogFailure> failure = end.get(CHANGE_SECONDS, TimeUnit.SECONDS);
      if (failure.isPresent()) {
        throw new MemberChangeException(failure.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      throw new MemberChangeException(
          "a change of the members is taking long: a majority of both the old and the new members"
              + " must answer");
    }
  }

  private void follow() throws IOException {
    long now = System.nanoTime();
    if (!log.status().leader().isEmpty()) {
      leaderSeenNanos = now;
      if (now - lossNanos > LOSS_NANOS) {
        // Repeat the startup check for lost data, because no peer may have been reachable at
        // startup.
        if (hasLostData()) {
          return;
        }
        lossNanos = now;
      }
    }
    boolean joins = members.identity().joined() && !members.isKnown();
    Optional<ClusterMember> own = members.unpublished();
    if (joins && config.origin().waits()) {
      Member self = config.self();
      throw new IOException(
          "is waiting for: lockstep member add HOST:PORT "
              + "%s=%s:%d:%d"
                  .formatted(self.id(), self.host(), self.raftPort(), self.clientPort()));
    }
    if (own.isPresent() && (joins || members.list().version() > 0)) {
      List<InetSocketAddress> nodes = new ArrayList<>();
      members.others().forEach(m -> nodes.add(LeaderCall.address(m.host(), m.clientPort())));
      nodes.addAll(config.origin().nodes());
      if (nodes.isEmpty()) {
        return;
      }
      try {
        LeaderCall.ask(
            config.login(),
            nodes,
            ServerMessage.Done.class,
            new ChangeMember(
                members.identity().clusterId(), joins ? Change.ADD : Change.MOVE, own.get(), false),
            ANSWER_MILLIS);
      } catch (AdminClient.RefusedException e) {
        // This node may have been removed while it was offline, so fetch the current member list.
        fetchMemberList();
        throw e;
      }
      if (joins) {
        // This node has just been added, so fetch the new member list at once. The node asks to
        // join until it has seen itself in the list. If it waited for replication and were removed
        // meanwhile, it would ask to join again.
        fetchMemberList();
      }
      if (members.unpublished().isPresent()) {
        // Give the updated member list time to arrive through the log.
        backoff.pause(PAUSE_MILLIS);
      }
    } else if (now - leaderSeenNanos > LEADERLESS_NANOS) {
      Optional<String> hidden =
          LoopbackNameCheck.trouble(config, members.others(), InetAddress::getByName);
      if (hidden.isPresent()) {
        throw new IOException(hidden.get());
      }
      fetchMemberList();
      // No leader sends entries to an empty disk that has taken a founder's place.
      if (members.removal().isEmpty() && claims.accepted().isEmpty() && hasLostData()) {
        return;
      }
      // A newcomer's list is not agreed on: it counts the newcomer itself as a voter.
      Optional<String> obstacle =
          members.isNewcomer()
              ? Optional.empty()
              : BootstrapCheck.obstacle(members.list().members(), logs());
      long stalledNanos =
          TimeUnit.MILLISECONDS.toNanos(
              (long) STALLED_ELECTION_TIMEOUTS * config.electionTimeoutMillis());
      if (obstacle.isPresent() && now - leaderSeenNanos > stalledNanos) {
        throw new IOException(obstacle.get());
      }
      backoff.pause(PAUSE_MILLIS);
    }
  }

  /** Gives up if this node has begun as a founder, although it was a member before. */
  private boolean hasLostData() {
    Optional<String> lost = loss.isEmpty() ? members.loss() : Optional.empty();
    if (lost.isPresent()) {
      checkClaims();
      giveUp(claims.accepted().orElse(lost.get()));
    }
    return !loss.isEmpty();
  }

  private void checkClaims() {
    for (Member other : members.others()) {
      try {
        claims.checkWith(other.host(), other.clientPort());
      } catch (IOException e) {
        LOG.debug("the claim of {} was not checked", other.id(), e);
      }
    }
  }

  /** Permanently stops serving clients and closes the Raft log. */
  private void giveUp(String why) {
    LOG.error("{}: {}", config.node(), why);
    loss = why;
    replica.suspend(why);
    log.close();
  }

  /** Returns the last log index of this node and of each member that responds, keyed by node id. */
  private Map<String, Long> logs() {
    Map<String, PeerStatus> all = new HashMap<>(statuses.ask());
    Map<String, String> own = new HashMap<>(Map.of("cluster.id", members.identity().clusterId()));
    log.describe(own);
    all.put(config.node(), PeerStatus.parse(own));
    Map<String, Long> last = new HashMap<>();
    all.forEach((id, status) -> {
      if (status.belongsTo(members.identity().clusterId()) && status.lastLogIndex().isPresent()) {
        last.put(id, status.lastLogIndex().getAsLong());
      }
    });
    return last;
  }

  /**
   * Fetches the current member list from the other members. This is how a node learns that it was
   * removed while offline, because a removed node no longer receives log entries.
   */
  private void fetchMemberList() throws IOException {
    for (Member other : members.others()) {
      AdminResponse.Members said;
      try {
        said = members.ask(other.host(), other.clientPort());
      } catch (IOException e) {
        LOG.debug("{} did not send the list of members", other.id(), e);
        continue;
      }
      if (members.learnOfReplacement(said)) {
        return;
      }
      claims.check(said);
      if (claims.accepted().isPresent()) {
        return;
      }
      if (!said.clusterId().equals(members.identity().clusterId())) {
        throw new IOException(elsewhere(other, said));
      }
      if (!members.lineage().mayInclude(said)) {
        if (!said.leader().isEmpty()) {
          giveUp(
              config.databaseId().isEmpty()
                  ? Advice.foreignData(members.identity(), said)
                  : elsewhere(other, said));
          return;
        }
        continue;
      }
      members.membersChanged(new MemberList(said.clusterId(), said.version(), said.members()));
    }
  }

  private String elsewhere(Member other, AdminResponse.Members said) {
    Map<String, String> own = new HashMap<>();
    log.describe(own);
    return Advice.elsewhere(
        config, members.identity(), !"0".equals(own.get("log.last")), other, said);
  }

  /**
   * Stops the thread and waits briefly for it. If the thread is blocked on another node's response,
   * it exits later on its own. Idempotent.
   */
  @Override
  public void close() throws InterruptedException {
    backoff.close();
    thread.interrupt();
    thread.join(CLOSE_MILLIS);
  }
}
