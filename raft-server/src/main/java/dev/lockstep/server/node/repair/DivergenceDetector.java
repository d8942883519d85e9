package dev.lockstep.server.node.repair;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.compare.CheckpointReport;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.node.CheckOptions;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.PollBackoff;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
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

  /**
   * The longest time that an otherwise idle leader postpones a comparison of the replicas because
   * transactions are open.
   */
  static final long YIELDS_MILLIS_MAX = 600_000;

  private final NodeConfig config;
  private final Members members;
  private final CheckOptions options;
  private final ReplicatedLog log;
  private final Replica replica;
  private final IntSupplier openTransactions;
  private final DivergenceSearch search;
  private final Thread thread;

  /**
   * This node's hashes for the current comparison of replicas, or null if none is in progress.
   * {@link #heard} collects the hashes of all members.
   */
  private CheckpointReport open;

  private final Map<String, String> heard = new TreeMap<>();
  private long openSinceNanos;

  /**
   * The log index of the last checkpoint whose comparison with the other replicas has finished or
   * timed out.
   */
  private volatile long settled;

  private volatile String undecided = "";

  /** The number of checkpoints at which all members reported the same digests. */
  private final AtomicLong alike = new AtomicLong();

  /**
   * The log index of the last checkpoint that this node proposed as leader; 0 until that index is
   * known.
   */
  private volatile long proposedIndex;

  private volatile boolean proposalOpen;
  private long proposedNanos;
  private long proposedApplied;
  private long proposedChange = -1;
  private long proposedTerm = -1;
  private byte[] proposedPlace = new byte[0];

  /**
   * The replicas' databases are compared in passes, one range of rows at a time. This is the log
   * index of the last write before the current pass began.
   */
  private long passIndex = -1;

  /**
   * The replicas' entire databases have been compared at least once since the write with this log
   * index; -1 before the first full comparison.
   */
  private long coveredIndex = -1;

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
      DivergenceSearch search) {
    this.openTransactions = openTransactions;
    this.search = search;
    this.config = config;
    this.members = members;
    this.options = config.checks();
    this.log = log;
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
    values.put("checkpoint.reports", encode(replica.contents().reports()));
  }

  private static String encode(List<CheckpointReport> reports) {
    return reports.stream()
        .map(report -> report.index() + "=" + report.value())
        .collect(Collectors.joining(" "));
  }

  private void run() {
    while (pause()) {
      try {
        if (replica.fault().isPresent()) {
          continue;
        }
        compare();
        if (!members.isAlone()) {
          propose();
        }
      } catch (RuntimeException | OutOfMemoryError e) {
        LOG.error("the comparison of the replicas failed", e);
      }
    }
  }

  private boolean pause() {
    return open == null
        ? backoff.rest(Math.min(REST_MILLIS, options.millis()))
        : backoff.pause(POLL_MILLIS);
  }

  private void compare() {
    List<CheckpointReport> reports = replica.contents().reports();
    if (open == null) {
      // Compare only the newest checkpoint, and skip any older ones that are still uncompared.
      CheckpointReport newest = reports.isEmpty() ? null : reports.get(reports.size() - 1);
      if (newest == null || newest.index() <= settled) {
        return;
      }
      open = newest;
      openSinceNanos = System.nanoTime();
      heard.clear();
      heard.put(config.node(), newest.value());
    }
    List<Member> all = members.all();
    for (Member member : all) {
      if (!heard.containsKey(member.id())) {
        String value = ask(member, open.index());
        if (value != null) {
          heard.put(member.id(), value);
        }
      }
    }
    DivergenceVerdict verdict =
        DivergenceVerdict.of(open.index(), config.node(), heard, all.size());
    boolean late = System.nanoTime() - openSinceNanos > REPORT_TIMEOUT_NANOS;
    switch (verdict.kind()) {
      case ALIKE -> {
        search.alike(open);
        boolean whole = heard.size() == all.size();
        if (whole) {
          alike.incrementAndGet();
        }
        settle(late || whole, "");
      }
      case DIVERGED -> {
        replica.condemn(verdict.reason());
        // Find the log entry at which this replica diverged. The incorrect database is still
        // available for that: condemn() has started its replacement, but the replacement waits for
        // this thread to end.
        search.diverged(open, verdict.digests(), holders(all, verdict.digests()));
      }
      case NO_MAJORITY -> replica.suspend(verdict.reason());
      case OPEN ->
          settle(late, heard.values().stream().distinct().count() > 1 ? verdict.reason() : "");
    }
  }

  private List<Member> holders(List<Member> all, String digests) {
    return all.stream().filter(member -> digests.equals(heard.get(member.id()))).toList();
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

  /**
   * Fetches a member's digests for the checkpoint at the index. Returns null if the member does not
   * respond or does not have them.
   */
  private String ask(Member member, long index) {
    try (AdminClient client =
        AdminClient.open(
                config.security().login(), member.host(), member.clientPort(), "", ANSWER_MILLIS)
            .client()) {
      String reports = client.status().getOrDefault("checkpoint.reports", "");
      for (String report : reports.split(" ")) {
        if (report.startsWith(index + "=")) {
          return report.substring(report.indexOf('=') + 1);
        }
      }
    } catch (IOException e) {
      LOG.debug("{} sent no digests", member.id(), e);
    }
    return null;
  }

  private void propose() {
    LogStatus status = log.status();
    if (!status.leads() || proposalOpen) {
      return;
    }
    long now = System.nanoTime();
    if (proposedTerm != status.term()) {
      proposedTerm = status.term();
      proposedIndex = 0;
      proposedNanos = now;
      proposedApplied = replica.appliedIndex();
      proposedPlace = new byte[0];
      passIndex = -1;
    }
    long millis = (now - proposedNanos) / 1_000_000;
    if (millis < options.millisMin()) {
      return;
    }
    byte[] place = proposedPlace;
    if (proposedIndex > 0) {
      CheckpointReport last = reportAt(proposedIndex);
      boolean late = now - proposedNanos > 2 * REPORT_TIMEOUT_NANOS;
      if ((last == null || settled < proposedIndex) && !late) {
        return;
      }
      if (last != null) {
        place = last.next();
        if (place.length == 0 && passIndex > coveredIndex) {
          coveredIndex = passIndex;
        }
      }
    }
    long changed = replica.lastChangeIndex();
    boolean enough = replica.appliedIndex() - proposedApplied >= options.commands();
    boolean due = millis >= options.millis() && changed > coveredIndex;
    if (enough || due && !yields(changed != proposedChange, openTransactions.getAsInt(), millis)) {
      propose(status.term(), place, changed, now);
    }
  }

  /**
   * Returns whether to postpone the next checkpoint (a log entry at which replicas compare a range
   * of rows) in favour of open transactions. Each log entry forces an open transaction to rerun its
   * requests, which counts towards its time limit for blocking other writes. The many checkpoints
   * of a large database could thus abort a long transaction even if no other client writes.
   *
   * @param changed whether anything was written since the last checkpoint
   * @param millis the time since the last checkpoint
   */
  static boolean yields(boolean changed, int openTransactions, long millis) {
    return !changed && openTransactions > 0 && millis < YIELDS_MILLIS_MAX;
  }

  private CheckpointReport reportAt(long index) {
    return replica.contents().reports().stream()
        .filter(report -> report.index() == index)
        .findFirst()
        .orElse(null);
  }

  private void propose(long term, byte[] place, long changed, long now) {
    if (place.length == 0) {
      passIndex = changed;
    }
    proposedPlace = place;
    proposedChange = changed;
    proposedNanos = now;
    proposedApplied = replica.appliedIndex();
    proposedIndex = 0;
    proposalOpen = true;
    byte[] entry =
        new Checkpoint(config.database(), place, options.rows(), options.bytes()).encode();
    log.propose(
        term,
        new CommandProposal() {
          @Override
          public byte[] command() {
            return entry;
          }

          @Override
          public boolean isBackground() {
            return true;
          }

          @Override
          public void applied(long index, CommandResult result) {
            proposedIndex = index;
            proposalOpen = false;
          }

          @Override
          public void failed(LogFailure failure) {
            // A later poll proposes the checkpoint again, if this node is still the leader.
            LOG.debug("a checkpoint did not enter the log: {}", failure);
            proposalOpen = false;
          }
        });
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
