package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.protocol.ServerMessage.Described;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A replica and what its connections share, in a reference-counted registry. Thread-safe. */
final class SharedReplica {
  private static final int TEXTS_MAX = 1_000;

  /**
   * How long transactions begin at a node, after one with the same first query had to move there.
   */
  private static final long REMOTE_START_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Descriptions expire, because a lagging follower may have described an older schema. */
  private static final long DESCRIPTION_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Guards itself, and {@link #connections} and {@link #acquisitions} of all replicas. */
  private static final Map<Key, SharedReplica> OPEN = new HashMap<>();

  private record Key(Cluster cluster, String user, Path directory, String feed) {}

  private record CachedDescription(Described description, long schemaId, long sinceNanos) {}

  private final Key key;
  private final LocalReplica replica;

  /** The log index that the replica needs for a read with process consistency. */
  private final AtomicLong floor;

  /** When a transaction last moved to a node, by the text of its first query. */
  private final Map<String, Long> movedNanos = new ConcurrentHashMap<>();

  private final Map<String, CachedDescription> descriptions = new ConcurrentHashMap<>();

  /** The options of the newest connection, whose password is the most likely to be valid. */
  private volatile ReplicaOptions options;

  private int connections;
  private long acquisitions;

  private SharedReplica(Key key, String clusterId, ReplicaOptions first) {
    this.key = key;
    this.options = first;
    this.replica =
        first
            .provider()
            .open(key.directory(), key.feed(), () -> ReplicaUpstream.connect(options, clusterId));
    // The replica outlives its connections, and must keep learning what the process writes.
    this.floor =
        Clusters.acquire(first.upstream().seeds(), first.upstream().database()).addReplicaFloor();
  }

  /**
   * Returns the replica, opening it if necessary. Each call must be paired with {@link #release}.
   */
  static SharedReplica acquire(Cluster cluster, String clusterId, ReplicaOptions options) {
    Key key = new Key(cluster, options.upstream().user(), options.directory(), options.feed());
    synchronized (OPEN) {
      SharedReplica shared =
          OPEN.computeIfAbsent(key, absent -> new SharedReplica(key, clusterId, options));
      shared.options = options;
      shared.connections++;
      shared.acquisitions++;
      return shared;
    }
  }

  void release() {
    long acquisitionsSoFar;
    synchronized (OPEN) {
      if (--connections > 0) {
        return;
      }
      acquisitionsSoFar = acquisitions;
    }
    if (options.idleTimeoutMillis() == 0) {
      closeIfIdle(acquisitionsSoFar);
    } else {
      CompletableFuture.delayedExecutor(options.idleTimeoutMillis(), TimeUnit.MILLISECONDS)
          .execute(() -> closeIfIdle(acquisitionsSoFar));
    }
  }

  private void closeIfIdle(long acquisitionsSoFar) {
    synchronized (OPEN) {
      if (acquisitions != acquisitionsSoFar) {
        return;
      }
      OPEN.remove(key);
    }
    key.cluster().removeReplicaFloor(floor);
    Clusters.release(options.upstream().seeds(), options.upstream().database());
    replica.close();
  }

  LocalReplica replica() {
    return replica;
  }

  AtomicLong floor() {
    return floor;
  }

  /** Records that a transaction which began with this query had to move to a node. */
  void movedToNode(String firstSql) {
    putBounded(movedNanos, firstSql, System.nanoTime());
  }

  boolean shouldBeginAtNode(String firstSql) {
    Long moved = movedNanos.get(firstSql);
    return moved != null && System.nanoTime() - moved < REMOTE_START_NANOS;
  }

  /** Returns the cached description of a query under a schema, or null. */
  Described description(String sql, long schemaId) {
    CachedDescription cached = descriptions.get(sql);
    return cached != null
            && cached.schemaId() == schemaId
            && System.nanoTime() - cached.sinceNanos() < DESCRIPTION_NANOS
        ? cached.description()
        : null;
  }

  void cacheDescription(String sql, long schemaId, Described description) {
    putBounded(descriptions, sql, new CachedDescription(description, schemaId, System.nanoTime()));
  }

  private static <T> void putBounded(Map<String, T> bySql, String sql, T value) {
    if (bySql.size() >= TEXTS_MAX) {
      bySql.clear();
    }
    bySql.put(sql, value);
  }
}
