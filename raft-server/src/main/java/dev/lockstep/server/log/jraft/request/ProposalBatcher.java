package dev.lockstep.server.log.jraft.request;

import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.log.jraft.request.PendingProposal.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Groups Raft proposals into batches that share one fsync, one message and one SQLite transaction.
 * Thread-safe; proposals keep the order of the calls to {@link #pass}.
 *
 * <p>Queued proposals are submitted as soon as there are at least as many of them as there are
 * submitted but unfinished proposals. On an idle node, a proposal is therefore submitted at once.
 * Under load, a batch holds about half of all pending proposals, and is replicated while the
 * previous batch is applied. Proposals with a {@link CommitDelay} instead wait until the earliest
 * deadline in their batch.
 */
public final class ProposalBatcher {
  /** Receives batches. May complete proposals synchronously, and must not throw. */
  public interface Engine {
    void accept(List<PendingProposal> group);
  }

  /** A timer that runs a task on another thread after a delay. Implementations must not throw. */
  public interface Alarm {
    void after(long nanos, Runnable task);
  }

  private final Engine engine;
  private final Alarm alarm;
  private final LongSupplier nanoTime;
  private List<PendingProposal> waiting = new ArrayList<>();
  private int underWay;

  /**
   * Determines how long the batch waits for more proposals. Taken from the most recently queued
   * proposal.
   */
  private CommitDelay delay = CommitDelay.NONE;

  /** The earliest deadline of the queued proposals. */
  private long dueNanos;

  /** Whether the alarm is set for {@link #dueNanos}. */
  private boolean alarmSet;

  /**
   * How many periodic calls of {@link #sweep} have found proposals waiting since the last batch was
   * sent.
   */
  private int sweeps;

  /**
   * Whether a thread is currently submitting a batch. That thread also takes care of proposals that
   * arrive in the meantime.
   */
  private boolean open;

  public ProposalBatcher(Engine engine, Alarm alarm, LongSupplier nanoTime) {
    this.alarm = alarm;
    this.nanoTime = nanoTime;
    this.engine = engine;
  }

  void pass(PendingProposal proposal) {
    synchronized (this) {
      if (proposal.place == Place.ENDED) {
        return;
      }
      proposal.place = Place.WAITS;
      long due = nanoTime.getAsLong() + proposal.delay.nanos();
      if (waiting.isEmpty() || due - dueNanos < 0) {
        dueNanos = due;
        alarmSet = false;
      }
      delay = proposal.delay;
      waiting.add(proposal);
    }
    release(false);
  }

  /** Called when a proposal has committed or failed. */
  void ended(PendingProposal proposal) {
    synchronized (this) {
      Place before = proposal.place;
      proposal.place = Place.ENDED;
      if (before != Place.UNDER_WAY) {
        return;
      }
      underWay--;
    }
    release(false);
  }

  /**
   * Submits the queued proposals if they were already waiting at the previous call. Call
   * periodically. This is a safety net: a batch normally waits for earlier proposals to complete,
   * which never happens if SOFAJRaft has dropped them.
   */
  void sweep() {
    synchronized (this) {
      sweeps = waiting.isEmpty() ? 0 : sweeps + 1;
      if (sweeps < 2) {
        return;
      }
    }
    release(true);
  }

  private void release(boolean regardless) {
    List<PendingProposal> group = begin(regardless);
    while (group != null) {
      // Submit outside the lock: SOFAJRaft may run callbacks that take other locks.
      engine.accept(group);
      group = next();
    }
  }

  private synchronized List<PendingProposal> begin(boolean regardless) {
    return open ? null : group(regardless);
  }

  private synchronized List<PendingProposal> next() {
    open = false;
    return group(false);
  }

  private List<PendingProposal> group(boolean regardless) {
    if (waiting.isEmpty()
        || !regardless && (delay.nanos() == 0 ? waiting.size() < underWay : isDelayed())) {
      return null;
    }
    List<PendingProposal> group = waiting;
    waiting = new ArrayList<>(group.size());
    group.removeIf(proposal -> proposal.place == Place.ENDED);
    for (PendingProposal proposal : group) {
      proposal.place = Place.UNDER_WAY;
    }
    underWay += group.size();
    sweeps = 0;
    open = true;
    return group;
  }

  /**
   * Whether the batch should wait for more proposals. If so, starts a timer for the batch's
   * deadline.
   */
  private boolean isDelayed() {
    long nanos = dueNanos - nanoTime.getAsLong();
    if (nanos <= 0 || delay.isServedBy(waiting.size())) {
      return false;
    }
    if (!alarmSet) {
      alarmSet = true;
      long due = dueNanos;
      alarm.after(nanos, () -> delayEnded(due));
    }
    return true;
  }

  private void delayEnded(long due) {
    synchronized (this) {
      // If this timer was set for the current deadline, clear alarmSet. A timer can fire early, and
      // isDelayed() must then be able to set a new one.
      alarmSet &= due != dueNanos;
    }
    release(false);
  }
}
