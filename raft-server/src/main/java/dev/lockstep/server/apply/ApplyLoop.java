package dev.lockstep.server.apply;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed entries and delivers their results. Leaves a failure that a write may have
 * caused to {@link StuckEntries}. Otherwise retries when disk space or memory runs out, and takes
 * the replica out of service after any other fault. Confined to the apply thread.
 */
final class ApplyLoop {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final StateOptions options;
  private final StateWriter writer;
  private final ReplicaHealth health;
  private final ResourceShortage shortage;
  private final AppliedWaiters waiters;
  private final ReplicaListeners listeners;
  private final StuckEntries stuck;
  private final Confirmations confirmations;

  ApplyLoop(
      StateOptions options,
      StateWriter writer,
      ReplicaHealth health,
      ResourceShortage shortage,
      AppliedWaiters waiters,
      ReplicaListeners listeners,
      StuckEntries stuck,
      Confirmations confirmations) {
    this.options = options;
    this.writer = writer;
    this.health = health;
    this.shortage = shortage;
    this.waiters = waiters;
    this.listeners = listeners;
    this.stuck = stuck;
    this.confirmations = confirmations;
  }

  /**
   * Applies the entries, and completes each entry's proposal with a result or a failure, even if
   * applying throws.
   */
  void apply(EntryBatch taken) {
    long begun = System.nanoTime();
    taken.committed(begun);
    if (health.distrust() != null) {
      taken.fail(new LogFailure(LogFailure.Kind.UNKNOWN, health.distrust()));
      return;
    }
    try {
      store(taken);
    } catch (ApplyAbandoned e) {
      taken.fail(new LogFailure(LogFailure.Kind.UNKNOWN, e.getMessage()));
      throw e;
    } catch (ReplicaFault e) {
      if (!SqlErrors.isDamage(e.getCause())) {
        String fault = health.stop(e.getMessage(), e);
        taken.fail(new LogFailure(LogFailure.Kind.UNKNOWN, fault));
        throw e;
      }
      LOG.error("the state is damaged", e);
      health.condemn("the database file is damaged: " + e.getMessage());
      taken.fail(new LogFailure(LogFailure.Kind.UNKNOWN, e.getMessage()));
      return;
    } catch (RuntimeException | Error e) {
      String fault = health.stop(e.getMessage() == null ? e.toString() : e.getMessage(), e);
      taken.fail(new LogFailure(LogFailure.Kind.UNKNOWN, fault));
      throw e;
    }
    if (health.distrust() != null) {
      // The replica's data was found to be wrong while this batch was applied. Do not send clients
      // results computed from that data.
      taken.fail(new LogFailure(LogFailure.Kind.UNKNOWN, health.distrust()));
      return;
    }
    taken.end(taken.lastIndex());
    waiters.release();
    long nanos = System.nanoTime() - begun;
    listeners.tell(listener -> listener.applied(taken.count(), nanos));
  }

  private void store(EntryBatch taken) {
    health.checkRunning();
    List<PendingCommand> commands = decode(taken);
    while (!commands.isEmpty() && health.distrust() == null) {
      try {
        attempt(commands);
      } catch (ReplicaFault | OutOfMemoryError e) {
        awaitMissing(e, firstUnapplied(commands));
      }
      // A failure can come just after a commit. Only the reopened file then tells what is applied.
      commands = taken.after(writer.applied());
      writer.tellChanges();
      if (!commands.isEmpty() && health.distrust() == null) {
        taken.end(writer.applied().index());
        waiters.release();
      }
    }
    stuck.forgetSettled();
    shortage.end(writer.applied().index());
  }

  /** Applies some of the commands, or none. Throws only failures that count as this node's own. */
  private void attempt(List<PendingCommand> commands) {
    int count = stuck.admit(commands);
    if (count == 0) {
      return;
    }
    if (commands.get(0).isVoided()) {
      commands.forEach(PendingCommand::forgetAttempt);
    }
    // After a shortage, apply one command at a time. That needs less memory, and an exhausted
    // AUTOINCREMENT counter, which looks like a full disk, is then found in the stored state.
    boolean isShort = shortage.noMemory().isPresent() || shortage.diskFull().isPresent();
    List<PendingCommand> tried = withSameVoters(commands.subList(0, isShort ? 1 : count));
    try {
      confirmations.apply(tried);
    } catch (RuntimeException | Error e) {
      tried.get(0).setInPlace(null);
      if (!stuck.failed(e, tried)) {
        throw e;
      }
    }
  }

  /** Returns a prefix, so that no plain entry waits for the confirmation of a later one. */
  private static List<PendingCommand> withSameVoters(List<PendingCommand> commands) {
    List<String> voters = commands.get(0).voters();
    int count = 1;
    while (count < commands.size() && commands.get(count).voters().equals(voters)) {
      count++;
    }
    return commands.subList(0, count);
  }

  /** Returns the index of the command that has probably failed. Allocates no memory. */
  private long firstUnapplied(List<PendingCommand> commands) {
    int next = 0;
    while (next < commands.size() - 1 && commands.get(next).index() <= writer.applied().index()) {
      next++;
    }
    return commands.get(next).index();
  }

  private List<PendingCommand> decode(EntryBatch taken) {
    while (true) {
      try {
        return taken.decode(writer.applied(), options);
      } catch (OutOfMemoryError e) {
        awaitMissing(e, taken.lastIndex());
      }
    }
  }

  /**
   * Waits before a retry if the cause is a full disk or lack of memory. Rethrows any other fault.
   *
   * @param next the first entry that is not applied
   */
  private void awaitMissing(Throwable cause, long next) {
    do {
      shortage.await(cause, writer.applied().index(), next);
    } while (!writer.readAgain());
  }
}
