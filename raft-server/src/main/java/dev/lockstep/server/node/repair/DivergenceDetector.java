package dev.lockstep.server.node.repair;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.compare.CheckpointReport;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.node.CheckOptions;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.PollBackoff;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects whether this replica's data differs from the other replicas. The leader adds checkpoint
 * entries to the log, at which each replica computes digests. A background thread fetches the other
 * nodes' digests from their status and compares them.
 */
public final class DivergenceDetector implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DivergenceDetector.class);
  private static final int POLL_MILLIS = 100;

  /**
   * The background thread's polling interval while the node is idle: no log entries are being
   * applied, and no comparison of replicas is in progress.
   */
  private static final int REST_MILLIS = 1_000;

  private static final int ANSWER_MILLIS = 2_000;

  /**
   * How long to wait for the other members to report their hashes in one comparison of the
   * replicas.
   */
  private static final long REPORT_TIMEOUT_NANOS = 10_000_000_000L;

  private final NodeConfig config;
  private final Members members;
  private final CheckOptions options;
  private final Replica replica;
  private final CheckpointProposer proposer;
  private final DivergenceSearch search;
  private final Thread thread;

  /**
   * This node's hashes for the current comparison of replicas, or null if none is in progress.
   * {@link #heard} collects the reports of the other members.
   */
  private CheckpointReport open;

  private final Map<String, MemberReports> heard = new TreeMap<>();
  private final StateOrigin storedOrigin;
  private volatile String origin;

  /** The end of the log when this node started. */
  private final long startIndex;

  /** The slices that have matched the majority's. */
  private final ContentPass compared = new ContentPass();

  /** The slices that have matched those of a member of another origin, or of all members. */
  private final ContentPass confirmed = new ContentPass();

  /** When {@link #compared} was last complete, or null. */
  private volatile Long passNanos;

  private long openSinceNanos;

  /**
   * The log index of the last checkpoint whose comparison with the other replicas has finished or
   * timed out.
   */
  private volatile long settled;

  private volatile String undecided = "";

  /** The number of checkpoints at which all members reported the same digests. */
  private final AtomicLong alike = new AtomicLong();

  private final PollBackoff backoff =
      new PollBackoff(POLL_MILLIS) {
        @Override
        public void applied(int entries, long nanos) {
          stir();
        }
      };

  public DivergenceDetector(
      NodeConfig config,
      Members members,
      ReplicatedLog log,
      Replica replica,
      IntSupplier openTransactions,
      DivergenceSearch search,
      StateOrigin storedOrigin)
      throws IOException {
    this.storedOrigin = storedOrigin;
    this.startIndex = log.lastIndexAtOpening().orElse(0);
    if (startIndex == 0
        && members.identity().joined()
        && storedOrigin.read().equals(config.node())) {
      storedOrigin.copiedFrom(StateOrigin.JOINED);
    }
    this.origin = storedOrigin.read();
    this.proposer = new CheckpointProposer(config, log, replica, openTransactions);
    this.search = search;
    this.config = config;
    this.members = members;
    this.options = config.checks();
    this.replica = replica;
    this.thread = DaemonThreads.create("lockstep-divergence-" + config.database(), this::run);
  }

  /** Starts the thread once the node has peers. May be called repeatedly. */
  public synchronized void start() {
    if (!members.isAlone() && thread.getState() == Thread.State.NEW && !backoff.isClosed()) {
      replica.addListener(backoff);
      thread.start();
    }
  }

  /**
   * Adds the progress of the replica comparison to the node's status, including the digests that
   * other nodes fetch and compare with their own.
   */
  public void describe(Map<String, String> values) {
    values.put("checkpoint.settled", String.valueOf(settled));
    values.put("checkpoint.alike", String.valueOf(alike.get()));
    values.put("checkpoint.passes", String.valueOf(replica.contents().passes()));
    values.put("checkpoint.undecided", undecided);
    values.put("checkpoint.unread", replica.contents().unread());
    Long pass = passNanos;
    values.put(
        "checkpoint.passAgeMillis",
        pass == null ? "" : String.valueOf((System.nanoTime() - pass) / 1_000_000));
    MemberReports.describe(origin, replica.contents().reports(), values);
  }

  private void run() {
    while (pause()) {
      try {
        if (replica.fault().isPresent()) {
          continue;
        }
        compare();
        if (!members.isAlone()) {
          proposer.poll(settled);
        }
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        LOG.error("the comparison of the replicas failed", e);
      }
    }
  }

  private boolean pause() {
    return open == null
        ? backoff.rest(Math.min(REST_MILLIS, options.millis()))
        : backoff.pause(POLL_MILLIS);
  }

  private void compare() throws IOException {
    List<CheckpointReport> reports = replica.contents().reports();
    if (open == null) {
      // Wait only for the newest checkpoint. Older ones are judged by the reports that come with
      // it.
      CheckpointReport newest = reports.isEmpty() ? null : reports.get(reports.size() - 1);
      if (newest == null || newest.index() <= settled) {
        return;
      }
      open = newest;
      openSinceNanos = System.nanoTime();
      heard.clear();
    }
    List<Member> all = members.all();
    for (Member member : all) {
      if (!valuesAt(open).containsKey(member.id())) {
        ask(member);
      }
    }
    for (CheckpointReport older : reports) {
      if (older.index() > settled && older.index() < open.index()) {
        judge(older, all);
        if (replica.fault().isPresent()) {
          return;
        }
      }
    }
    DivergenceVerdict verdict = judge(open, all);
    boolean late = System.nanoTime() - openSinceNanos > REPORT_TIMEOUT_NANOS;
    if (verdict.kind() == DivergenceVerdict.Kind.ALIKE) {
      boolean whole = valuesAt(open).size() == all.size();
      if (whole) {
        alike.incrementAndGet();
      }
      settle(late || whole, "");
    } else if (verdict.kind() == DivergenceVerdict.Kind.OPEN) {
      settle(late, Set.copyOf(valuesAt(open).values()).size() > 1 ? verdict.reason() : "");
    }
  }

  /** Compares one of this node's reports with those heard so far, and acts on the verdict. */
  private DivergenceVerdict judge(CheckpointReport own, List<Member> all) throws IOException {
    Map<String, String> values = valuesAt(own);
    DivergenceVerdict verdict =
        DivergenceVerdict.judge(
            own.index(),
            config.node(),
            values,
            this::originOf,
            replica.members().members(),
            member -> yields(member, own.index()),
            all.size());
    List<Member> majority =
        all.stream().filter(member -> verdict.digests().equals(values.get(member.id()))).toList();
    switch (verdict.kind()) {
      case ALIKE -> {
        // A single voter is right by itself, but that is no comparison.
        if (majority.size() > 1 || all.size() == 1) {
          search.resultsAlike(own.index());
          if (own.content() != null && verdict.digests().equals(own.value())) {
            contentAlike(own, majority, all);
          }
        }
      }
      case DIVERGED -> {
        replica.condemn(verdict.reason());
        // Find the log entry at which this replica diverged. The incorrect database is still
        // available for that: condemn() has started its replacement, but the replacement waits for
        // this thread to end.
        search.diverged(own, verdict.digests(), majority);
      }
      case NO_MAJORITY -> replica.suspend(verdict.reason());
      case OPEN -> {}
    }
    return verdict;
  }

  /**
   * Returns the members' digests at a checkpoint; only those of results if one lacks the content.
   */
  private Map<String, String> valuesAt(CheckpointReport own) {
    Map<String, String> values = new TreeMap<>(Map.of(config.node(), own.value()));
    heard.forEach((member, reports) ->
        values.compute(member, (id, none) -> reports.values().get(own.index())));
    if (values.values().stream().anyMatch(v -> v.equals(CheckpointReport.withoutContent(v)))) {
      values.replaceAll((member, value) -> CheckpointReport.withoutContent(value));
    }
    return values;
  }

  private boolean yields(String member, long index) {
    return member.equals(config.node())
        ? origin.equals(StateOrigin.JOINED)
        : heard.containsKey(member) && heard.get(member).yieldsAt(index);
  }

  private String originOf(String member) {
    return member.equals(config.node())
        ? StateOrigin.of(member, origin)
        : heard.get(member).origin();
  }

  private void contentAlike(CheckpointReport slice, List<Member> majority, List<Member> all)
      throws IOException {
    if (compared.add(slice)) {
      search.contentAlike(compared.firstIndex());
      passNanos = System.nanoTime();
    }
    String own = originOf(config.node());
    boolean confirms =
        majority.equals(all)
            || majority.stream().anyMatch(member -> !originOf(member.id()).equals(own));
    // One checkpoint covers the results of all entries that were answered before an upgrade.
    // After a fault, the stored origin may already be that of the next copy.
    if (!origin.equals(config.node())
        && confirms
        && (StateOrigin.isUpgrade(origin) ? slice.index() > startIndex : confirmed.add(slice))
        && replica.fault().isEmpty()) {
      storedOrigin.confirm();
      origin = config.node();
    }
  }

  /**
   * Updates the state of the current comparison of replicas.
   *
   * @param done whether to end the comparison without waiting for more members
   * @param why the reason why the comparison is undecided, or an empty string
   */
  private void settle(boolean done, String why) {
    if (!why.equals(undecided)) {
      undecided = why;
      if (!why.isEmpty()) {
        LOG.warn("{}; other members do not answer", why);
      }
    }
    if (done) {
      settled = open.index();
      open = null;
    }
  }

  /** Fetches a member's reports, unless it does not answer. */
  private void ask(Member member) {
    try (AdminClient client =
        AdminClient.open(config.login(), member.host(), member.clientPort(), "", ANSWER_MILLIS)
            .client()) {
      Map<String, String> status = client.status();
      // Digests are matched by index alone, so those of another group would condemn a healthy
      // state.
      if (PeerStatus.parse(status).isFrom(member.id(), members.identity().clusterId())) {
        heard.put(member.id(), MemberReports.of(member.id(), status));
      }
    } catch (IOException e) {
      LOG.debug("{} sent no digests", member.id(), e);
    }
  }

  /** Ends the thread. Idempotent. */
  @Override
  public void close() {
    synchronized (this) {
      backoff.close();
    }
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
