package dev.lockstep.server.apply;

import dev.lockstep.server.state.ReplicaFault;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the apply thread wait and retry when disk space or memory runs out. Failing instead would
 * stop the Raft engine and require a restart. Reads continue meanwhile. Any thread may query the
 * reason.
 */
final class ResourceShortage {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceShortage.class);

  /** The delay before applying is retried after disk space or memory ran out. */
  static final long RETRY_MILLIS = 250;

  /** How long one entry may fail for lack of memory before the replica gives up. */
  static final long NO_MEMORY_MILLIS_MAX = 60_000;

  private final String database;
  private final LongSupplier nanoTime;
  private final long retryMillis;

  /** The error message while a full disk prevents applying entries, otherwise null. */
  private volatile String diskFull;

  /** The error message while a lack of memory prevents applying entries, otherwise null. */
  private volatile String noMemory;

  /**
   * The time at which the current log entry first failed for lack of memory. {@link #noMemoryIndex}
   * is the last index applied before that entry.
   */
  private volatile long noMemoryNanos;

  private long noMemoryIndex;

  /** Whether the current shortage has been logged. */
  private boolean told;

  /** Whether the log is closing, which aborts waits. Guarded by this. */
  private boolean logCloses;

  /**
   * Creates an instance with no shortage recorded.
   *
   * @param nanoTime the clock that measures how long a memory shortage lasts; see {@link
   *     #NO_MEMORY_MILLIS_MAX}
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

  /** Returns how long the current entry has been failing for lack of memory, or 0. */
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
   * Pauses before a retry, if the cause is a full disk or lack of memory.
   *
   * @param applied the index of the last applied entry
   * @param next the index of the first unapplied entry
   * @throws ReplicaFault if the cause is not a shortage of disk space or memory, or if the memory
   *     shortage has lasted too long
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

  /** Whether the failure was a lack of memory, on the Java heap or in SQLite. */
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
    // Pause first and log afterwards: logging needs memory, and some may be freed during the pause.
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
      // There is not even enough memory to log. The next retry tries to log the message again.
    }
  }

  /** Clears the shortage after the batch has been applied. */
  void end(long applied) {
    diskFull = null;
    noMemory = null;
    if (told) {
      told = false;
      LOG.info("{} applies entries again, and is at index {}", database, applied);
    }
  }

  /** Sleeps for the retry interval. Throws {@link ApplyAbandoned} as soon as the log is closing. */
  void pause() {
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
      checkLogOpen();
    }
  }

  synchronized void checkLogOpen() {
    if (logCloses) {
      throw new ApplyAbandoned();
    }
  }
}
