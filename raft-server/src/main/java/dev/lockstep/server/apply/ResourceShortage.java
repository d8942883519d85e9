package dev.lockstep.server.apply;

import dev.lockstep.server.state.ReplicaFault;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What committed entries wait for: room on the disk, or memory. They must be applied, and can be
 * when there is some again; to fail instead would stop the engine, which then needs a restart.
 * Readers go on meanwhile.
 *
 * <p>The log's thread waits here; whoever wants to know why may ask from any thread.
 */
final class ResourceShortage {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceShortage.class);

  /** How often it is tried to apply what lacked something. */
  static final long RETRY_MILLIS = 250;

  /** An entry that finds no memory for so long will find none: another node does better. */
  static final long NO_MEMORY_MILLIS_MAX = 60_000;

  private final String database;
  private final LongSupplier nanoTime;
  private final long retryMillis;

  /** Why committed entries cannot be applied at the moment, or null: their disk is full. */
  private volatile String diskFull;

  /** Why committed entries are not applied at the moment, or null: there is no memory for them. */
  private volatile String noMemory;

  /** Since when the same entry finds no memory, and the last one applied then. */
  private volatile long noMemoryNanos;

  private long noMemoryIndex;

  /** Whether the log tells of the present shortage. */
  private boolean told;

  /** Guarded by this: the log closes, and nobody may wait any more. */
  private boolean logCloses;

  /**
   * @param nanoTime the clock for {@link #NO_MEMORY_MILLIS_MAX}
   */
  ResourceShortage(String database, LongSupplier nanoTime, long retryMillis) {
    this.database = database;
    this.nanoTime = nanoTime;
    this.retryMillis = retryMillis;
  }

  Optional<String> diskFull() {
    return Optional.ofNullable(diskFull);
  }

  Optional<String> noMemory() {
    return Optional.ofNullable(noMemory);
  }

  /** For how long the same entry has found no memory; 0 if there is none that does. */
  long withoutMemoryMillis() {
    return noMemory == null
        ? 0
        : TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - noMemoryNanos);
  }

  synchronized void logOpens() {
    logCloses = false;
  }

  synchronized void logCloses() {
    logCloses = true;
    notifyAll();
  }

  /**
   * Waits a little for what was missing, after which it is worth while to try again.
   *
   * @param applied index of the last entry that is applied
   * @param next index of the first one that is not
   * @throws ReplicaFault the cause, if it was something else; or if there was no memory for too
   *     long
   * @throws ApplyAbandoned if the log closes
   */
  void await(Throwable cause, long applied, long next) {
    if (lacksMemory(cause)) {
      awaitMemory(cause, applied, next);
    } else if (cause instanceof ReplicaFault fault && fault.isDiskFull()) {
      diskFull = fault.getMessage();
      tell(applied, diskFull);
      pause();
    } else {
      throw (ReplicaFault) cause;
    }
  }

  /** Whether it was memory that something lacked, in Java's heap or for SQLite. */
  static boolean lacksMemory(Throwable cause) {
    return !(cause instanceof ReplicaFault fault) || fault.isNoMemory();
  }

  private void awaitMemory(Throwable cause, long applied, long next) {
    if (noMemory == null || applied != noMemoryIndex) {
      noMemoryNanos = nanoTime.getAsLong();
      noMemoryIndex = applied;
      noMemory = String.valueOf(cause.getMessage());
    } else if (withoutMemoryMillis() > NO_MEMORY_MILLIS_MAX) {
      throw new ReplicaFault(
          "this node has too little memory for the entry at index "
              + next
              + ", and needs a larger heap (-Xmx): "
              + noMemory
              + "; if no node can have one, stop all, run 'lockstep recover --data DIR --skip-entry"
              + " "
              + next
              + "' on each, and start them",
          cause);
    }
    // First: to log it takes memory, too.
    pause();
    tell(applied, noMemory);
  }

  private void tell(long applied, String why) {
    if (told) {
      return;
    }
    try {
      LOG.error("{} waits to apply the entries after index {}: {}", database, applied, why);
      told = true;
    } catch (OutOfMemoryError e) {
      // The next try tells.
    }
  }

  /** Everything is applied. */
  void end(long applied) {
    diskFull = null;
    noMemory = null;
    if (told) {
      told = false;
      LOG.info("{} applies entries again, and is at index {}", database, applied);
    }
  }

  /** Waits a little, unless the log closes. */
  private void pause() {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(retryMillis);
    boolean interrupted = false;
    synchronized (this) {
      while (!logCloses && deadline - System.nanoTime() > 0) {
        try {
          TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      if (logCloses) {
        throw new ApplyAbandoned();
      }
    }
  }
}
