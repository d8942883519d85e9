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
import java.util.List;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds checkpoints to the log, slice after slice. Polled by the thread that compares them. */
final class CheckpointProposer {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointProposer.class);

  /** How long the next checkpoint waits for the comparison of the last one. */
  private static final long SETTLE_NANOS_MAX = 20_000_000_000L;

  /**
   * The longest time that an otherwise idle leader postpones a comparison of the replicas because
   * transactions are open.
   */
  static final long YIELDS_MILLIS_MAX = 600_000;

  private final NodeConfig config;
  private final CheckOptions options;
  private final ReplicatedLog log;
  private final Replica replica;
  private final IntSupplier openTransactions;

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

  CheckpointProposer(
      NodeConfig config, ReplicatedLog log, Replica replica, IntSupplier openTransactions) {
    this.config = config;
    this.options = config.checks();
    this.log = log;
    this.replica = replica;
    this.openTransactions = openTransactions;
  }

  /**
   * Proposes a checkpoint if this node leads and one is due.
   *
   * @param settled the last checkpoint whose comparison has finished
   */
  void poll(long settled) {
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
      passIndex = -1;
    }
    long millis = (now - proposedNanos) / 1_000_000;
    if (millis < options.millisMin()) {
      return;
    }
    // Continue after the last slice, even if a former leader has proposed it.
    List<CheckpointReport> reports = replica.contents().reports();
    byte[] place = reports.isEmpty() ? new byte[0] : reports.get(reports.size() - 1).next();
    if (proposedIndex > 0) {
      CheckpointReport last = reportAt(proposedIndex);
      boolean late = now - proposedNanos > SETTLE_NANOS_MAX;
      if ((last == null || settled < proposedIndex) && !late) {
        return;
      }
      if (last != null && last.content() != null) {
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
}
