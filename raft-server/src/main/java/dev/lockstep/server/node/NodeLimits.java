package dev.lockstep.server.node;

/**
 * Limits on the resources that clients may use on a node.
 *
 * @param connectionsMax the number of client connections
 * @param requestsPerConnectionMax the number of unanswered requests at which reading from a
 *     connection pauses
 * @param handshakeTimeoutMillis the time within which a new connection must send its Hello message
 * @param proposalsMax the number of writes that may wait for consensus at once
 * @param proposalBytesMax the total size of those writes
 * @param workersMax the number of worker threads, which run reads, requests within transactions and
 *     the analysis of new statements
 * @param workQueueMax the number of tasks that may wait for a worker thread
 * @param readersMax the number of read-only SQLite connections, including those held by cursors
 * @param cursorsPerConnectionMax the number of open cursors per client connection
 * @param cursorIdleMillis the time after which an unused cursor is closed
 * @param work the limits for statements, results and the database's size
 */
public record NodeLimits(
    int connectionsMax,
    int requestsPerConnectionMax,
    long handshakeTimeoutMillis,
    int proposalsMax,
    long proposalBytesMax,
    int workersMax,
    int workQueueMax,
    int readersMax,
    int cursorsPerConnectionMax,
    long cursorIdleMillis,
    WorkLimits work) {
  public static final NodeLimits DEFAULT =
      new NodeLimits(
          1_000,
          16,
          10_000,
          4_096,
          64L << 20,
          Math.max(8, 2 * Runtime.getRuntime().availableProcessors()),
          4_096,
          128,
          32,
          60_000,
          WorkLimits.DEFAULT);

  public NodeLimits {
    check("connectionsMax", connectionsMax);
    check("requestsPerConnectionMax", requestsPerConnectionMax);
    check("handshakeTimeoutMillis", handshakeTimeoutMillis);
    check("proposalsMax", proposalsMax);
    check("proposalBytesMax", proposalBytesMax);
    check("workersMax", workersMax);
    check("workQueueMax", workQueueMax);
    check("readersMax", readersMax);
    check("cursorsPerConnectionMax", cursorsPerConnectionMax);
    check("cursorIdleMillis", cursorIdleMillis);
  }

  public NodeLimits withConnectionsMax(int newConnectionsMax) {
    return new NodeLimits(
        newConnectionsMax,
        requestsPerConnectionMax,
        handshakeTimeoutMillis,
        proposalsMax,
        proposalBytesMax,
        workersMax,
        workQueueMax,
        readersMax,
        cursorsPerConnectionMax,
        cursorIdleMillis,
        work);
  }

  public NodeLimits withCursorIdleMillis(long newIdleMillis) {
    return new NodeLimits(
        connectionsMax,
        requestsPerConnectionMax,
        handshakeTimeoutMillis,
        proposalsMax,
        proposalBytesMax,
        workersMax,
        workQueueMax,
        readersMax,
        cursorsPerConnectionMax,
        newIdleMillis,
        work);
  }

  public NodeLimits withWork(WorkLimits newWork) {
    return new NodeLimits(
        connectionsMax,
        requestsPerConnectionMax,
        handshakeTimeoutMillis,
        proposalsMax,
        proposalBytesMax,
        workersMax,
        workQueueMax,
        readersMax,
        cursorsPerConnectionMax,
        cursorIdleMillis,
        newWork);
  }

  public NodeLimits withHandshakeTimeoutMillis(long newTimeoutMillis) {
    return new NodeLimits(
        connectionsMax,
        requestsPerConnectionMax,
        newTimeoutMillis,
        proposalsMax,
        proposalBytesMax,
        workersMax,
        workQueueMax,
        readersMax,
        cursorsPerConnectionMax,
        cursorIdleMillis,
        work);
  }

  private static void check(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " of " + value + ": at least 1 is needed");
    }
  }
}
