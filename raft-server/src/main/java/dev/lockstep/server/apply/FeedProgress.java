package dev.lockstep.server.apply;

import dev.lockstep.protocol.ServerMessage.FeedMoved;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows the log index at which each feed last changed, for clients that read from a copy of a
 * feed's tables. An index is published before SQLite commits, so no answer can show a change that
 * is unknown here. An index that is too high only costs such a client a poll.
 *
 * <p>Written under the writer's lock, and read by any thread.
 */
public final class FeedProgress {
  private record End(long position, long index) {}

  private final Map<String, End> ends = new ConcurrentHashMap<>();
  private volatile long definitionIndex;

  /**
   * Records that anything may have changed up to an index: by a definition, or in a newly opened
   * file.
   */
  void redefined(long index, Map<String, Long> endPositions) {
    definitionIndex = Math.max(definitionIndex, index);
    ends.keySet().retainAll(endPositions.keySet());
    advanced(index, endPositions);
  }

  /** Records the last position of each feed, by its name in lower case, as of a log index. */
  void advanced(long index, Map<String, Long> endPositions) {
    endPositions.forEach(
        (feed, position) -> {
          End known = ends.get(feed);
          if (known == null || known.position() != position) {
            ends.put(feed, new End(position, index));
          }
        });
  }

  /** Returns the announcement for a feed, which need not exist. The name is in lower case. */
  public FeedMoved of(String feed) {
    End end = ends.get(feed);
    long defined = definitionIndex;
    return new FeedMoved(end == null ? defined : Math.max(end.index(), defined), defined);
  }

  /** Returns the announcement for a client that may not learn when its feed changes. */
  public FeedMoved ofDefinitions() {
    long defined = definitionIndex;
    return new FeedMoved(defined, defined);
  }
}
