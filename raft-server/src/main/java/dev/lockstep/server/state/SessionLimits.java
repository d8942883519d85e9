package dev.lockstep.server.state;

/**
 * Limits on a database's sessions. All but the memory limits affect the replicated state, and must
 * be equal on all nodes.
 *
 * <p>At the limit, the least recently used sessions are evicted. A client replaces a lost idle
 * session transparently, whereas refusing new sessions could block clients for a day when an
 * application leaks connections.
 *
 * @param sessionsMax the maximum number of sessions
 * @param removedTogether how many sessions are evicted at once
 * @param resultBytesMax the largest result that is stored for a retry
 * @param resultBytesAlways the largest result that is stored regardless of the total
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
