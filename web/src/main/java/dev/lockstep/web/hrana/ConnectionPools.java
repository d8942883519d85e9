package dev.lockstep.web.hrana;

import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.WaitingConnections;
import dev.lockstep.web.server.WebLimits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives each database its own connection pool and streams, so that requests which wait for one
 * database take no connections from another. Thread-safe.
 */
final class ConnectionPools implements AutoCloseable {
  /** How long an unused pool is kept. It must outlast the pragmas that it remembers. */
  private static final Duration IDLE_MAX = LostPragmas.RETENTION.multipliedBy(4);

  private record Pooled(ConnectionPool pool, Streams streams, long usedNanoTime) {}

  private final WebLimits limits;
  private final WaitingConnections waiting;
  private final Map<String, Pooled> byDatabase = new HashMap<>();
  private boolean closed;

  ConnectionPools(WebLimits limits, WaitingConnections waiting) {
    this.limits = limits;
    this.waiting = waiting;
  }

  synchronized Streams streamsOf(String database) throws HttpException {
    if (closed) {
      throw HttpException.unavailable("the web port is closing");
    }
    Pooled known = byDatabase.get(database);
    ConnectionPool pool =
        known == null ? new ConnectionPool(database, limits, waiting) : known.pool();
    Streams streams = known == null ? new Streams(pool, limits) : known.streams();
    byDatabase.put(database, new Pooled(pool, streams, System.nanoTime()));
    return streams;
  }

  void expire(long nanoTime) {
    for (Pooled each : all()) {
      each.streams().expire(nanoTime);
      each.pool().expire(nanoTime);
    }
    synchronized (this) {
      byDatabase
          .values()
          .removeIf(
              each -> nanoTime - each.usedNanoTime() > IDLE_MAX.toNanos() && each.pool().isEmpty());
    }
  }

  private synchronized List<Pooled> all() {
    return List.copyOf(byDatabase.values());
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    all().forEach(each -> each.pool().close());
  }
}
