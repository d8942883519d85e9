package dev.lockstep.server.query;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The latest slow requests of this node, for {@code lockstep.slow_statements}. Safe for use by
 * several threads.
 */
public final class SlowRequests {
  private static final int ENTRIES_MAX = 100;
  private static final int CHARACTERS_MAX = 8_192;

  private final Deque<Entry> entries = new ArrayDeque<>();

  /**
   * One slow request. Long strings are truncated to bound memory use.
   *
   * @param sqlState null if the request succeeded
   * @param plan the query plan, or empty if there is none
   */
  public record Entry(
      long endedMillis,
      String connection,
      String application,
      String text,
      long millis,
      long waitingMillis,
      long consensusMillis,
      long rows,
      String sqlState,
      String plan) {
    public Entry {
      application = cut(application);
      text = cut(text);
      plan = cut(plan);
    }
  }

  private static String cut(String text) {
    return text.length() <= CHARACTERS_MAX ? text : text.substring(0, CHARACTERS_MAX) + "…";
  }

  public synchronized void add(Entry entry) {
    if (entries.size() == ENTRIES_MAX) {
      entries.removeFirst();
    }
    entries.addLast(entry);
  }

  /** Returns the recorded slow requests, oldest first. */
  synchronized List<Entry> entries() {
    return List.copyOf(entries);
  }
}
