package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers a few parsed arguments, such as patterns, which most rows repeat. Thread-safe. */
public final class ParseCache<K, V> {
  private static final int ENTRIES_MAX = 32;

  /** A pure function whose results threads can share. */
  public interface Parser<K, V> {
    V parse(K source) throws InvalidValueException;
  }

  private record Entry<K, V>(K source, V parsed) {}

  private final Map<K, V> entries = new ConcurrentHashMap<>();
  private final Parser<K, V> parser;
  private volatile Entry<K, V> latest;

  public ParseCache(Parser<K, V> parser) {
    this.parser = parser;
  }

  public V get(K source) throws InvalidValueException {
    Entry<K, V> known = latest;
    // Comparing a long text is much faster than computing its hash code.
    if (known != null && known.source().equals(source)) {
      return known.parsed();
    }
    V parsed = entries.get(source);
    if (parsed == null) {
      parsed = parser.parse(source);
      if (entries.size() >= ENTRIES_MAX) {
        entries.clear();
      }
      entries.put(source, parsed);
    }
    latest = new Entry<>(source, parsed);
    return parsed;
  }
}
