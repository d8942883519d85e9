package dev.lockstep.server.node.membership;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.request.DatabaseClock;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.thread.DaemonThreads;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a wrong system clock by comparing this node's clock with those of the other members, on
 * the thread {@code lockstep-clock-<node>}, once for all databases. A leader that is handling
 * writes compares every 5 seconds, because it timestamps them. Other nodes compare once a minute.
 *
 * <p>If its clock seems wrong, even a follower compares at once, because read-only transactions use
 * its clock and it may soon become leader.
 */
public final class ClockSkewMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClockSkewMonitor.class);
  private static final int POLL_MILLIS = 1_000;
  private static final long LEADER_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long FOLLOWER_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final int CLOSE_MILLIS = 2_000;

  private final String node;
  private final Members members;
  private final Hosted databases;
  private final Supplier<PeerStatuses> statuses;
  private final DatabaseClock clock;

  private final Thread thread;
  private final CountDownLatch closing = new CountDownLatch(1);

  // When the clocks were last compared. Confined to the monitor thread.
  private long comparedNanos = System.nanoTime() - FOLLOWER_NANOS;
  private long comparedIndex = -1;

  /**
   * The result of the last comparison of this node's clock with those of the other members: 1 if
   * this clock was too far ahead, -1 if it was too far behind, and otherwise 0.
   */
  private int wrong;

  /** The databases that use the clock. */
  public interface Hosted {
    /** Whether this node leads any of them. */
    boolean leadsAny();

    /** Returns a number that changes when one that this node leads applies an entry. */
    long progress();

    /** Receives the other nodes' statuses after each comparison. May block. */
    void heard(Collection<PeerStatus> nodes);
  }

  public ClockSkewMonitor(
      NodeConfig config,
      Members members,
      Supplier<PeerStatuses> statuses,
      DatabaseClock clock,
      Hosted databases) {
    this.node = config.node();
    this.members = members;
    this.databases = databases;
    this.statuses = statuses;
    this.clock = clock;

    this.thread = DaemonThreads.create("lockstep-clock-" + node, this::run);
  }

  public void start() {
    thread.start();
  }

  private void run() {
    try {
      do {
        checkClocks();
      } while (!closing.await(POLL_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      // close() has interrupted this thread, so let it exit.
    }
  }

  private void checkClocks() {
    try {
      if (isDue()) {
        compare();
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.error("the clocks could not be compared", e);
    }
  }

  private boolean isDue() {
    // If this node's clock seems wrong, compare it with the other nodes' clocks at once. A single
    // node has nobody to ask, and waits to see whether its clock jumps back.
    boolean doubtful = !members.isAlone() && clock.isDoubtful();
    // Each comparison of clocks sends a request to every other node, so an idle leader compares as
    // rarely as a follower. A leader compares often if it has applied new entries, if its clock was
    // wrong last time, or if it is the only node.
    boolean matters = members.isAlone() || wrong != 0 || databases.progress() != comparedIndex;
    return isDue(databases.leadsAny() && matters, doubtful, System.nanoTime() - comparedNanos);
  }

  static boolean isDue(boolean leads, boolean doubtful, long nanosSince) {
    return doubtful || nanosSince >= (leads ? LEADER_NANOS : FOLLOWER_NANOS);
  }

  private void compare() {
    List<Long> ahead = new ArrayList<>();
    comparedNanos = System.nanoTime();
    comparedIndex = databases.progress();
    int count = members.others().size() + 1;
    Collection<PeerStatus> answers = statuses.get().ask().values();
    for (PeerStatus status : answers) {
      if (status.belongsTo(members.identity().clusterId()) && status.clockMillis().isPresent()) {
        // Compute how far the peer's clock is ahead of ours. There is no correction for network
        // delay, because the peer's answer is at most a second old.
        ahead.add(status.clockMillis().getAsLong() - System.currentTimeMillis());
      }
    }
    long wrongMillis = clock.compare(ahead, count, System.currentTimeMillis(), System.nanoTime());
    int side = Long.signum(wrongMillis);
    if (side != 0 && side != wrong && count == 1) {
      LOG.error(
          "the clock of {} has leapt {} days ahead: writes get its time if it stays there for 5"
              + " minutes",
          node,
          TimeUnit.MILLISECONDS.toDays(wrongMillis));
    } else if (side != 0 && side != wrong) {
      LOG.error(
          "the clock of {} is {} s {} the other members' clocks: writes get their time; use NTP",
          node,
          TimeUnit.MILLISECONDS.toSeconds(Math.abs(wrongMillis)),
          wrongMillis > 0 ? "ahead of" : "behind");
    }
    wrong = side;
    databases.heard(answers);
  }

  /**
   * Stops the thread and waits briefly for it. If the thread is blocked on another node's response,
   * it exits later on its own. Idempotent.
   */
  @Override
  public void close() throws InterruptedException {
    closing.countDown();
    thread.interrupt();
    thread.join(CLOSE_MILLIS);
  }
}
