package dev.lockstep.server.state;

/**
 * Limits on a database's client sessions. Except for the two memory limits, they affect the
 * replicated state and so must be equal on all nodes.
 *
 * <p>When {@code sessionsMax} is reached, the least recently used sessions are evicted. An idle
 * client that loses its session opens a new one automatically. Refusing new sessions would be
 * worse: an application that leaks connections could lock out other clients for a day.
 *
 * @param sessionsMax the maximum number of sessions
 * @param removedTogether how many sessions are evicted at once
 * @param resultBytesMax the largest result of a write that is stored in case the client retries
 * @param resultBytesAlways results up to this size are stored even beyond {@code resultBytesTotal}
 * @param resultBytesTotal the limit for all stored results
 * @param memoryBytesEach the largest result that is also cached in memory
 * @param memoryBytesTotal the limit for all cached results
 */
public record SessionLimits(
    int sessionsMax,
    int removedTogether,
    int resultBytesMax,
    int resultBytesAlways,
    long resultBytesTotal,
    int memoryBytesEach,
    long memoryBytesTotal) {
  public static final SessionLimits DEFAULT =
      new SessionLimits(100_000, 1_000, 1 << 20, 1 << 10, 256L << 20, 1 << 10, 16L << 20);
}
