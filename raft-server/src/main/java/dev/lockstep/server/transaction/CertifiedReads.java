package dev.lockstep.server.transaction;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.state.ReplicaFault;
import java.util.List;

/**
 * Knows in which committed state the steps of a transaction show what they did, so that one that
 * only reads commits without an entry in the log. Owns the snapshot on which its long reads run.
 * For the thread that works on the transaction, except where it says otherwise.
 */
final class CertifiedReads {
  private final TransactionRegistry registry;
  private final ProvisionalTransaction transaction;
  private final TakenSteps steps;

  /** Where its reads run, if they took too long for the writer; else null. */
  private volatile SnapshotReads snapshot;

  /** What {@link #certainIndex} is when all steps have shown the same there. */
  private long snapshotIndex;

  /** Whether all steps show in the committed state at {@link #certainIndex} what they did. */
  private volatile boolean certain;

  /** The applied index of that state; -1 if they were not seen together in any. */
  private volatile long certainIndex;

  /**
   * What was committed when the transaction began, up to this index; not known as long as it is the
   * greatest. A state that has it can be the one in which the transaction has taken place.
   */
  private volatile long beganIndex = Long.MAX_VALUE;

  /**
   * @param steps with those that the transaction has taken at another node
   */
  CertifiedReads(
      TransactionRegistry registry, ProvisionalTransaction transaction, TakenSteps steps) {
    this.registry = registry;
    this.transaction = transaction;
    this.steps = steps;
    this.certain = steps.count() == 0;
  }

  /** The first step is a read. */
  void begin() {
    registry.askReadIndex(index -> beganIndex = index);
  }

  /**
   * The steps have just run on the writer, whose lock is held.
   *
   * @param partial whether without all that comes before them in the log
   */
  void ranOnWriter(boolean partial) {
    Speculation speculation = registry.access().speculation();
    long index = registry.access().appliedIndex();
    // Footprints are no proof: reads that were not seen in one state run again at the commit.
    boolean oneState =
        !partial
            || (speculation.isNothingBuilt()
                && (steps.list().size() == 1 || (certain && certainIndex == index)));
    certain =
        !steps.wrote()
            && steps.onlyPlainReads()
            && (partial
                ? !speculation.touches(transaction.footprint())
                : speculation.isOnCommittedState());
    certainIndex = oneState ? index : -1;
  }

  /** Whether nothing was read that is not committed. For any thread. */
  boolean areCommitted() {
    return certain;
  }

  /** Whether they are of one state that was the newest since the transaction began. */
  boolean areOfOneState() {
    return steps.list().isEmpty() || certainIndex >= beganIndex;
  }

  boolean areOnSnapshot() {
    return snapshot != null;
  }

  /**
   * Reads without holding up anybody, from the first read on that took too long or had a large
   * result, until the first write. The turn is for others meanwhile.
   */
  StepResult stepOnSnapshot(List<StatementCommand> statements, int bytes, LargeResult large)
      throws TransactionLostException, Interrupted {
    registry.passTurn(transaction);
    if (snapshot == null) {
      snapshotIndex = registry.awaitReadIndex() ? Long.MAX_VALUE : registry.access().appliedIndex();
      snapshot = new SnapshotReads(transaction.start(), registry.access());
      if (registry.isOver(transaction)) {
        leaveSnapshot();
      }
    }
    SnapshotReads reads = snapshot;
    if (reads == null || !reads.showSame(steps.list(), transaction.room())) {
      registry.check(transaction);
      throw transaction.conflict();
    }
    certainIndex = snapshotIndex;
    StepResult result = reads.run(statements, transaction.limits(), large, transaction.room());
    if (result.seen() != null) {
      steps.add(new Step(large.form(statements), result.seen()), bytes);
    }
    certain = true;
    return result;
  }

  /** What was read must be so in a committed state that nobody can have seen a newer one before. */
  void certify() throws TransactionLostException {
    if (areOfOneState() || certainIndex == registry.access().appliedIndex()) {
      return;
    }
    leaveSnapshot();
    try {
      SnapshotReads now = new SnapshotReads(transaction.start(), registry.access());
      snapshot = now;
      registry.check(transaction);
      if (!now.showSame(steps.list(), transaction.room())) {
        throw transaction.conflict();
      }
    } catch (Interrupted e) {
      registry.check(transaction);
      throw transaction.conflict();
    } catch (ReplicaFault e) {
      throw transaction.lose(TransactionLostException.of(e));
    } finally {
      leaveSnapshot();
    }
  }

  /** For any thread. */
  void leaveSnapshot() {
    SnapshotReads reads = snapshot;
    snapshot = null;
    if (reads != null) {
      reads.close();
    }
  }

  /** Interrupts what runs on the snapshot. For any thread. */
  void interrupt() {
    SnapshotReads reads = snapshot;
    if (reads != null) {
      reads.interrupt();
    }
  }
}
