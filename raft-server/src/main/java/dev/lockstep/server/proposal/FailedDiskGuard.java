package dev.lockstep.server.proposal;

import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.thread.OnDemandThread;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy with a failed disk from holding up the database. A leader gives way if a majority of
 * the voters has working disks; otherwise no other leader would do better. A hung copy that does
 * not lead disconnects the applications that wait for it.
 *
 * <p>Works on a thread of its own, because any other thread of the copy may be waiting for the
 * disk.
 */
public final class FailedDiskGuard implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FailedDiskGuard.class);
  private static final long POLL_MILLIS = 500;

  /** The pause after a transfer of the leadership, because one that fails delays all writes. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ServedDatabase database;
  private final ReplicatedLog log;
  private final CopyDisks disks;
  private final NodeStatuses others;
  private final Runnable disconnectWaiting;
  private final OnDemandThread thread;
  private final Future<?> polling;

  // What has been done about the present failure. Confined to the guard's thread.
  private boolean reported;

  private long transferredNanos = System.nanoTime() - RETRY_NANOS;

  /** Whether the guard's thread has yet to see the end of a failure. */
  private volatile boolean alert;

  /**
   * Starts the guard.
   *
   * @param timer must not be used by tasks that wait for a disk
   */
  public FailedDiskGuard(
      ServedDatabase database,
      NodeStatuses others,
      Runnable disconnectWaiting,
      ScheduledExecutorService timer) {
    this.database = database;
    this.log = database.log();
    this.disks = database.replica().storage().disks();
    this.others = others;
    this.disconnectWaiting = disconnectWaiting;
    this.thread = new OnDemandThread("lockstep-disk-guard-" + database.name(), this::check);
    this.polling = RepeatedTask.schedule(timer, POLL_MILLIS, "the check of the disks", this::poll);
  }

  private void poll() {
    if (alert || !disks.failure().isEmpty()) {
      thread.wake();
    }
  }

  private void check() {
    String failure = disks.failure();
    alert = !failure.isEmpty();
    // Only the leader knows the members. Its status may not show the role yet, since the status
    // follows the apply thread.
    boolean leads = alert && log.members().isPresent();
    if (leads) {
      VoterRoom.ask(database, others)
          .successor()
          .ifPresent(successor -> giveWay(successor, failure));
    } else if (disks.isHung()) {
      disconnectWaiting.run();
    }

    // The log comes last, because it may be written to the same disk.
    if (alert && !reported) {
      LOG.error("the disk of database {} fails: {}", database.name(), failure);
    } else if (reported && !alert) {
      LOG.info("the disk of database {} works again", database.name());
    }
    reported = alert;
  }

  private void giveWay(String successor, String failure) {
    if (disks.isHung()) {
      // A transfer would end in a new term, which this member could not store.
      log.fail("its disk hangs: " + failure);
    } else if (System.nanoTime() - transferredNanos >= RETRY_NANOS) {
      transferredNanos = System.nanoTime();
      log.transferLeadership(
          successor,
          refusal -> {
            if (refusal != null) {
              LOG.warn("{} did not take the leadership over: {}", successor, refusal.message());
            }
          });
    }
  }

  @Override
  public void close() {
    polling.cancel(false);
    thread.close();
  }
}
