package dev.lockstep.web.events;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.jdbc.ChangedRow;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.MemoryLease;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends an event for each change of a feed, with the change's position as its id. */
final class ChangeSubscription implements Subscription {
  private static final int PAGE_SIZE_MAX = 1_000;

  /**
   * The approximate number of bytes to fetch per poll of the feed. The value is small because every
   * event stream may buffer that much, and a node may share the same heap.
   */
  private static final int PAGE_BYTES = 512 << 10;

  /** The estimated heap bytes of one change, excluding its old and new row. */
  private static final int CHANGE_BYTES = 256;

  private final ChangeFeed feed;
  private boolean readySent;
  private int pageSize = 1;

  private ChangeSubscription(ChangeFeed feed) {
    this.feed = feed;
  }

  /**
   * Returns a factory for a subscription to a change feed.
   *
   * @param after where to begin: "start", "end", or the numeric position of the last change to skip
   */
  static Opener opener(String feed, String after) {
    return connection ->
        new ChangeSubscription(
            ChangeFeed.open(connection, feed, position(connection, feed, after)));
  }

  private static long position(Connection connection, String feed, String after)
      throws SQLException, HttpException {
    try {
      return switch (after) {
        case "start" -> ChangeFeed.startPosition(connection, feed);
        case "end" -> ChangeFeed.endPosition(connection, feed);
        default -> Long.parseLong(after);
      };
    } catch (NumberFormatException e) {
      throw HttpException.badRequest("'after' and Last-Event-ID take a position, start or end");
    }
  }

  @Override
  public List<ServerSentEvent> next(Duration wait, MemoryLease memory)
      throws SQLException, HttpException {
    if (!readySent) {
      readySent = true;
      return List.of(ready());
    }
    List<ServerSentEvent> events = new ArrayList<>();
    long largestBytes = CHANGE_BYTES;
    feed.setPageSize(pageSize);
    for (Change change : feed.poll(wait)) {
      long bytes = CHANGE_BYTES + heapBytes(change.oldRow()) + heapBytes(change.newRow());
      memory.take(bytes);
      largestBytes = Math.max(largestBytes, bytes);
      events.add(
          new ServerSentEvent(
              null, Long.toString(change.position()), json -> json.writeRaw(change.toJson())));
    }
    // Size the next page from the largest change just read. At the end of the feed, the size of
    // future changes is unknown, so fetch a single change first.
    pageSize = feed.hasMore() ? (int) Math.min(1 + PAGE_BYTES / largestBytes, PAGE_SIZE_MAX) : 1;
    return events;
  }

  /**
   * Returns the "ready" event that opens the stream. Its id is the starting position, so a client
   * that reconnects before receiving any change misses nothing.
   */
  private ServerSentEvent ready() {
    return new ServerSentEvent(
        "ready", Long.toString(feed.position()), json -> json.writeRaw("{}"));
  }

  private static long heapBytes(ChangedRow row) {
    return row == null ? 0 : (long) Character.BYTES * row.json().length();
  }
}
