package dev.lockstep.server.log.jraft.request;

import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.log.jraft.request.PendingProposal.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Gives proposals to the engine in groups, so that each write to a disk, message and SQLite
 * transaction serves many of them: a proposal waits while more are under way than wait. One that
 * comes alone passes at once; under load the groups grow to about half of what is open, and one is
 * agreed upon while the one before is applied and answered. Proposals with a {@link CommitDelay}
 * wait by that instead, for as long as all in the group allow. Used by several threads; the order
 * of {@link #pass} is kept.
 */
public final class ProposalBatcher {
  /** Takes the proposals that pass; may end them at once, and throws nothing. */
  public interface Engine {
    void accept(List<PendingProposal> group);
  }

  /** Runs a task after a while, on another thread; throws nothing. */
  public interface Alarm {
    void after(long nanos, Runnable task);
  }

  private final Engine engine;
  private final Alarm alarm;
  private final LongSupplier nanoTime;
  private List<PendingProposal> waiting = new ArrayList<>();
  private int underWay;

  /** Of the last one that waits. */
  private CommitDelay delay = CommitDelay.NONE;

  /** When the first delay of those that wait is over. */
  private long dueNanos;

  /** Whether the alarm is set for {@link #dueNanos}. */
  private boolean alarmSet;

  /** How often those that wait have been seen waiting. */
  private int sweeps;

  /** Whether a thread is giving proposals to the engine; it takes along what comes meanwhile. */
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

  /** The proposal has come back, or will not. */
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
   * Lets pass what waits since the last call but one. To be called now and then: what the engine
   * has forgotten must not hold up the others for ever.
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
      // Without the lock: the engine ends proposals, and whoever waits for them has locks too.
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

  /** Whether those that wait are to wait for more; if so, the alarm is set. */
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
      // An alarm that comes early is set again.
      alarmSet &= due != dueNanos;
    }
    release(false);
  }
}
