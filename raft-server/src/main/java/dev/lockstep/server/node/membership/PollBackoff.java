package dev.lockstep.server.node.membership;

import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.state.MemberList;
import java.util.concurrent.TimeUnit;

/**
 * Paces a polling thread: short intervals after activity, and long ones on an idle node. A leader
 * or membership change ends a long wait. One thread waits; any may call {@link #stir} or close.
 */
public class PollBackoff implements ReplicaListener {
  /** The number of fast polls after an event, whose effects may become visible with a delay. */
  static final int FAST_POLLS = 10;

  private final long briskMillis;

  /** How many more polls use the short interval before the long one applies again. */
  private volatile int brisk = FAST_POLLS;

  // Whether polling should stop. Guarded by this object's lock.
  private boolean closed;

  public PollBackoff(long briskMillis) {
    this.briskMillis = briskMillis;
  }

  /**
   * Reports activity, which switches the polling thread to its short interval and ends a long wait.
   * Repeated calls before the next poll cost only a volatile read.
   */
  public final void stir() {
    if (brisk < FAST_POLLS) {
      synchronized (this) {
        brisk = FAST_POLLS;
        notifyAll();
      }
    }
  }

  /**
   * Waits until the next poll. After recent activity the wait is short; otherwise it lasts until
   * new activity or for {@code millisMax}.
   *
   * @return false if the polling thread should exit
   */
  public final synchronized boolean rest(long millisMax) {
    if (brisk > 0) {
      brisk = brisk - 1;
      return pause(briskMillis);
    }
    return await(Math.max(briskMillis, millisMax), true);
  }

  /**
   * Sleeps for the given time, ignoring activity.
   *
   * @return false if the polling thread should exit
   */
  public final synchronized boolean pause(long millis) {
    return await(millis, false);
  }

  private boolean await(long millis, boolean untilStirred) {
    long left = TimeUnit.MILLISECONDS.toNanos(millis);
    long end = System.nanoTime() + left;
    try {
      while (!closed && left > 0 && !(untilStirred && brisk > 0)) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
        left = end - System.nanoTime();
      }
      return !closed;
    } catch (InterruptedException e) {
      // The thread is interrupted only when its owner or the JVM shuts down, so stop polling.
      return false;
    }
  }

  public final synchronized void close() {
    closed = true;
    notifyAll();
  }

  public final synchronized boolean isClosed() {
    return closed;
  }

  @Override
  public final void membersChanged(MemberList members) {
    stir();
  }

  @Override
  public final void leadershipGained(long term) {
    stir();
  }

  @Override
  public final void leadershipLost(LogStatus status) {
    stir();
  }

  @Override
  public final void leaderChanged(String leader, long term) {
    stir();
  }
}
