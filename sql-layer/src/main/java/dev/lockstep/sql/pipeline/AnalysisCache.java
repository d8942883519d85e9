package dev.lockstep.sql.pipeline;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A two-generation cache of analysis results for one schema version. Each text has one entry in
 * each {@linkplain Fact#scope scope}, which holds the {@link Fact}s that have been asked for. When
 * the young generation is full, it replaces the old one; a hit in the old generation is copied to
 * the young one. This keeps entries that are in use without locking readers.
 *
 * <p>Thread-safe.
 */
final class AnalysisCache {
  /** The most results of one kind in a generation. */
  static final int ANSWERS_MAX = 8_192;

  /** The most that a generation's texts and results may weigh. */
  static final long CHARACTERS_MAX = 16L << 20;

  /** The facts of one text, as an immutable linked list. */
  private record Entry(String fact, Object result, Entry next) {}

  private record Key(String scope, String text) {}

  private static final class Generation {
    final Map<Key, Entry> entries = new ConcurrentHashMap<>();
    final Map<String, Integer> counts = new ConcurrentHashMap<>();
    final AtomicLong characters = new AtomicLong();

    @SuppressWarnings("unchecked") // put stores each result with its own fact.
    <T> T get(Fact<T> fact, String text) {
      for (Entry entry = entries.get(new Key(fact.scope(), text));
          entry != null;
          entry = entry.next) {
        if (entry.fact.equals(fact.name())) {
          return (T) entry.result;
        }
      }
      return null;
    }
  }

  private record Generations(Generation young, Generation old) {}

  private final int schemaVersion;
  private final AtomicReference<Generations> generations =
      new AtomicReference<>(new Generations(new Generation(), new Generation()));

  AnalysisCache(int schemaVersion) {
    this.schemaVersion = schemaVersion;
  }

  int schemaVersion() {
    return schemaVersion;
  }

  /** Whether a result that was found under a version of the schema belongs in this cache. */
  boolean accepts(Fact<?> fact, int version) {
    return version == schemaVersion || fact.outlivesSchema();
  }

  /** Returns the cached result, or null. */
  <T> T get(Fact<T> fact, String text) {
    Generations present = generations.get();
    T result = present.young.get(fact, text);
    if (result == null) {
      result = present.old.get(fact, text);
      if (result != null) {
        put(fact, text, result);
      }
    }
    return result;
  }

  <T> void put(Fact<T> fact, String text, T result) {
    Generations present = generations.get();
    Generation young = present.young;
    long weight = fact.weigher().weigh(text, result);
    if (weight == Fact.UNCACHED || young.get(fact, text) != null) {
      return;
    }
    Entry entry =
        young.entries.compute(
            new Key(fact.scope(), text), (key, rest) -> new Entry(fact.name(), result, rest));
    if (young.characters.addAndGet(
                entry.next == null ? weight + text.length() + fact.scope().length() : weight)
            > CHARACTERS_MAX
        || young.counts.merge(fact.name(), 1, Integer::sum) > ANSWERS_MAX) {
      generations.compareAndSet(present, new Generations(new Generation(), young));
    }
  }

  int size() {
    Generations present = generations.get();
    return present.young.entries.size() + present.old.entries.size();
  }
}
