package dev.lockstep.server.log.jraft.snapshot;

import java.util.concurrent.TimeUnit;

/** Remembers why downloads of snapshots fail, and how long to wait for the next. Thread-safe. */
final class FailedDownloads {
  /** The member may catch up without a snapshot, so a failure that does not recur is forgotten. */
  private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(4 * Backoff.MILLIS_MAX);

  private final Backoff backoff = new Backoff();
  private String reason = "";
  private long failedNanos;

  /** Records a failure, and returns how many milliseconds to wait. */
  synchronized long failed(String why) {
    reason = why;
    failedNanos = System.nanoTime();
    return backoff.nextMillis();
  }

  synchronized void succeeded() {
    reason = "";
    backoff.reset();
  }

  /** Returns why the last download has failed, or an empty string. */
  synchronized String reason() {
    return System.nanoTime() - failedNanos < KEPT_NANOS ? reason : "";
  }
}
