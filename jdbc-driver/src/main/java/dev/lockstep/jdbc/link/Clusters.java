package dev.lockstep.jdbc.link;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;

/** A reference-counted registry of the clusters that this JVM is connected to. Thread-safe. */
public final class Clusters {
  private static final ReentrantLock LOCK = new ReentrantLock();
  private static final Map<Key, Cluster> CURRENT = new HashMap<>();

  /** Also counts for dropped databases, which new connections no longer get. */
  private static final Map<Cluster, Integer> REFERENCES = new HashMap<>();

  private static final int MEMORIES_MAX = 256;

  /** The least recently used comes first. */
  private static final Map<Key, UrlMemory> MEMORIES = new LinkedHashMap<>(16, 0.75f, true);

  private record Key(List<String> seeds, String database) {
    static Key of(List<NodeAddress> seeds, String database) {
      TreeSet<String> sorted = new TreeSet<>();
      seeds.forEach(seed -> sorted.add(seed.toString()));
      return new Key(List.copyOf(sorted), database);
    }
  }

  private Clusters() {}

  /** Returns the shared state of a cluster. Each call must be paired with {@link #release}. */
  public static Cluster acquire(List<NodeAddress> seeds, String database) {
    LOCK.lock();
    try {
      return retain(
          CURRENT.compute(
              Key.of(seeds, database),
              (key, known) ->
                  known == null || known.isDropped() ? new Cluster(seeds, memoryOf(key)) : known));
    } finally {
      LOCK.unlock();
    }
  }

  private static UrlMemory memoryOf(Key key) {
    UrlMemory memory = MEMORIES.computeIfAbsent(key, absent -> new UrlMemory());
    if (MEMORIES.size() > MEMORIES_MAX) {
      MEMORIES.remove(MEMORIES.keySet().iterator().next());
    }
    return memory;
  }

  /** Takes another reference to a cluster, which must be released too. */
  public static Cluster retain(Cluster cluster) {
    LOCK.lock();
    try {
      REFERENCES.merge(cluster, 1, Integer::sum);
      return cluster;
    } finally {
      LOCK.unlock();
    }
  }

  public static void release(Cluster cluster) {
    LOCK.lock();
    try {
      if (!REFERENCES.containsKey(cluster)) {
        throw new IllegalStateException("a cluster was released more often than acquired");
      }
      if (REFERENCES.merge(cluster, -1, Integer::sum) == 0) {
        REFERENCES.remove(cluster);
        CURRENT.values().remove(cluster);
      }
    } finally {
      LOCK.unlock();
    }
  }

  /** Returns the number of clusters with open connections, for tests. */
  static int count() {
    LOCK.lock();
    try {
      return REFERENCES.size();
    } finally {
      LOCK.unlock();
    }
  }
}
