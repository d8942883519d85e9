package dev.lockstep.server.apply;

import dev.lockstep.protocol.ServerPush.FeedMoved;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the log index at which each change feed last changed. Clients that keep a local copy of a
 * feed's tables use this index to tell whether their copy is out of date.
 *
 * <p>The index is published before SQLite commits, so no query result can contain a change that has
 * not been recorded here. An index that is too high is harmless: the client only polls the feed
 * once more.
 *
 * <p>Written under the writer's lock, and read by any thread.
 */
public final class FeedProgress {
  private record End(long position, long index) {}

  private final Map<String, End> ends = new ConcurrentHashMap<>();
  private volatile long definitionIndex;

  /**
   * Marks all feeds as changed at the given log index. Called after a DDL statement or after
   * opening a database file, when any table may have changed.
   */
  void redefined(long index, Map<String, Long> endPositions) {
    definitionIndex = Math.max(definitionIndex, index);
    ends.keySet().retainAll(endPositions.keySet());
    advanced(index, endPositions);
  }

  /**
   * Records the given log index as the latest change of each feed whose end position has moved.
   *
   * @param endPositions the last position of each feed, keyed by the feed's lower-case name
   */
  void advanced(long index, Map<String, Long> endPositions) {
    endPositions.forEach((feed, position) -> {
      End known = ends.get(feed);
      if (known == null || known.position() != position) {
        ends.put(feed, new End(position, index));
      }
    });
  }

  /**
   * Returns the message that tells a client the log indexes at which a feed and the schema last
   * changed.
   *
   * @param feed the lower-case name of the feed, which need not exist
   */
  public FeedMoved of(String feed) {
    End end = ends.get(feed);
    long defined = definitionIndex;
    return new FeedMoved(end == null ? defined : Math.max(end.index(), defined), defined);
  }

  /**
   * Returns the notification for a client that is not allowed to read a feed. It gives the log
   * index of the last schema change, but does not reveal when the feed's data changed.
   */
  public FeedMoved ofDefinitions() {
    long defined = definitionIndex;
    return new FeedMoved(defined, defined);
  }
}
