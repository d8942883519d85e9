package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.Cluster;
import dev.lockstep.jdbc.link.Clusters;
import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.protocol.ServerMessage.Described;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A local replica that is shared by all connections with the same cluster, user, directory and
 * feed. Instances are reference-counted, and close after an idle timeout. Thread-safe.
 */
final class SharedReplica {
  private static final int TEXTS_MAX = 1_000;

  /**
   * How long a query's parameter and column types stay cached. Entries must expire, because they
   * may have come from a lagging follower with an outdated schema.
   */
  private static final long DESCRIPTION_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * All open replicas of this process. Synchronize on this map to access it, or to access {@link
   * #connections} and {@link #acquisitions} of any replica.
   */
  private static final Map<Key, SharedReplica> OPEN = new HashMap<>();

  private record Key(Cluster cluster, String user, Path directory, String feed) {}

  /** A query as a connection to one kind of database has sent it. */
  record Text(String sql, boolean isStandardMode, String searchPath) {}

  private record CachedDescription(Described description, long schemaId, long sinceNanos) {}

  private final Key key;
  private final LocalReplica replica;

  /**
   * The Raft log index that the replica must reach to include everything that this process has
   * written or read. Until then, it may not answer queries with {@code readConsistency=process}.
   */
  private final AtomicLong floor;

  private final MovedTransactions moves = new MovedTransactions();

  private final Map<Text, CachedDescription> descriptions = new ConcurrentHashMap<>();

  /**
   * The options with which the replica reconnects to the cluster. They come from the application's
   * newest connection, whose password is the most likely to be still valid.
   */
  private volatile ReplicaOptions options;

  private int connections;
  private long acquisitions;

  private SharedReplica(Key key, String clusterId, ReplicaOptions first) {
    this.key = key;
    this.options = first;
    this.replica =
        first
            .provider()
            .open(
                key.directory(),
                key.feed(),
                () -> ReplicaUpstream.connect(options, clusterId, key.cluster().history()));
    // Acquire a separate reference to the shared Cluster object, which tracks this process's
    // writes. The replica needs that object even after the application's last connection has
    // closed.
    this.floor = Clusters.retain(key.cluster()).addReplicaFloor();
  }

  /**
   * Returns the replica, opening it if necessary. Each call must be paired with {@link #release}.
   */
  static SharedReplica acquire(Cluster cluster, String clusterId, ReplicaOptions options) {
    Key key = new Key(cluster, options.user(), options.directory(), options.feed());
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
    Clusters.release(key.cluster());
    replica.close();
  }

  LocalReplica replica() {
    return replica;
  }

  AtomicLong floor() {
    return floor;
  }

  String feed() {
    return key.feed();
  }

  MovedTransactions moves() {
    return moves;
  }

  /**
   * Returns the cached parameter and column types of a query. Returns null if there is no entry, or
   * if the entry has expired or belongs to another schema version.
   */
  Described description(Text text, long schemaId) {
    CachedDescription cached = descriptions.get(text);
    return cached != null
            && cached.schemaId() == schemaId
            && System.nanoTime() - cached.sinceNanos() < DESCRIPTION_NANOS
        ? cached.description()
        : null;
  }

  void cacheDescription(Text text, long schemaId, Described description) {
    if (descriptions.size() >= TEXTS_MAX) {
      descriptions.clear();
    }
    descriptions.put(text, new CachedDescription(description, schemaId, System.nanoTime()));
  }
}
