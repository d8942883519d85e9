package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.state.WalLimit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Holds the open cursors of one client connection. Only one request at a time can fetch rows from a
 * cursor. Thread-safe.
 */
public final class Cursors {
  /**
   * How many ids of timed-out cursors are remembered, so that a later fetch can tell the client why
   * its cursor is closed.
   */
  private static final int EXPIRED_MAX = 256;

  /** Why the node has closed a cursor. */
  enum Expiry {
    IDLE,
    SNAPSHOT_TOO_OLD
  }

  private final int cursorsMax;
  private final Map<Long, Entry> open = new HashMap<>();

  private final Map<Long, Expiry> expired =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Expiry> eldest) {
          return size() > EXPIRED_MAX;
        }
      };

  private long lastId;
  private boolean closed;

  private static final class Entry {
    private final OpenRows cursor;
    private boolean taken;
    private long idleSinceNanos;

    Entry(OpenRows cursor, long idleSinceNanos) {
      this.cursor = cursor;
      this.idleSinceNanos = idleSinceNanos;
    }
  }

  public Cursors(int cursorsMax) {
    this.cursorsMax = cursorsMax;
  }

  /**
   * Registers a cursor and takes ownership of it.
   *
   * @return the cursor's id, or 0 if too many cursors are open or the connection is closed, in
   *     which case the caller keeps ownership
   */
  synchronized long add(OpenRows cursor) {
    if (closed || open.size() >= cursorsMax) {
      return 0;
    }
    open.put(++lastId, new Entry(cursor, System.nanoTime()));
    return lastId;
  }

  /**
   * Acquires a cursor for exclusive use until {@link #giveBack}. Returns null if the cursor does
   * not exist or is in use.
   */
  QueryCursor take(long id) {
    return take(id, QueryCursor.class);
  }

  /**
   * Reserves a cursor whose rows are in a temporary file for the caller's exclusive use. Returns
   * null if there is no such cursor, or it is already in use.
   */
  SpooledRows takeSpooled(long id) {
    return take(id, SpooledRows.class);
  }

  private synchronized <T extends OpenRows> T take(long id, Class<T> kind) {
    Entry entry = open.get(id);
    if (entry == null || entry.taken || !kind.isInstance(entry.cursor)) {
      return null;
    }
    entry.taken = true;
    return kind.cast(entry.cursor);
  }

  synchronized boolean isSpooled(long id) {
    Entry entry = open.get(id);
    return entry != null && entry.cursor instanceof SpooledRows;
  }

  /** Returns how many more cursors may be opened. */
  synchronized int room() {
    return cursorsMax - open.size();
  }

  /**
   * Releases a cursor after exclusive use. Closes the cursor if {@code keep} is false or the
   * connection has closed.
   */
  void giveBack(long id, boolean keep) {
    OpenRows unwanted = null;
    synchronized (this) {
      Entry entry = open.get(id);
      entry.taken = false;
      entry.idleSinceNanos = System.nanoTime();
      if (!keep || closed) {
        open.remove(id);
        unwanted = entry.cursor;
      }
    }
    if (unwanted != null) {
      unwanted.close();
    }
  }

  /** Returns why the node has closed the cursor, or null. */
  synchronized Expiry expiry(long id) {
    return expired.get(id);
  }

  /**
   * Removes a cursor that nobody uses.
   *
   * @return the cursor, for the caller to close, or null
   */
  public synchronized OpenRows remove(long id) {
    expired.remove(id);
    Entry entry = open.get(id);
    if (entry == null || entry.taken) {
      return null;
    }
    open.remove(id);
    return entry.cursor;
  }

  /**
   * Unregisters the result cursors of a response that cannot be sent, and returns them for the
   * caller to close. The rows in that response are lost. If the cursors stayed open, the client's
   * next fetch would silently skip those rows.
   */
  public List<OpenRows> removeUnanswered(ClientMessage request, ServerMessage answer) {
    List<Long> ids = new ArrayList<>();
    ServerMessage results = answer instanceof ServerMessage.Stepped step ? step.executed() : answer;
    if (request instanceof ClientMessage.Fetch fetch) {
      ids.add(fetch.cursor());
    } else if (results instanceof ServerMessage.Executed executed) {
      executed.results().stream()
          .filter(result -> result.rows() != null)
          .forEach(result -> ids.add(result.rows().cursor()));
    }
    return ids.stream().map(this::remove).filter(Objects::nonNull).toList();
  }

  /**
   * Removes and returns the cursors that are idle too long or too old. The caller must close them.
   */
  public synchronized List<OpenRows> expire(long nanoTime, long idleNanosMax, WalLimit wal) {
    List<OpenRows> removed = new ArrayList<>();
    for (Iterator<Map.Entry<Long, Entry>> each = open.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Long, Entry> candidate = each.next();
      Entry entry = candidate.getValue();
      boolean tooOld = entry.cursor instanceof QueryCursor query && query.lease().isTooOld(wal);
      if (!entry.taken && (tooOld || nanoTime - entry.idleSinceNanos > idleNanosMax)) {
        each.remove();
        expired.put(candidate.getKey(), tooOld ? Expiry.SNAPSHOT_TOO_OLD : Expiry.IDLE);
        removed.add(entry.cursor);
      }
    }
    return removed;
  }

  public synchronized int count() {
    return open.size();
  }

  /**
   * Marks the connection as closed. Cursors in use will be closed by {@link #giveBack}.
   *
   * @return the idle cursors, which the caller must close
   */
  public synchronized List<OpenRows> close() {
    closed = true;
    List<OpenRows> removed = new ArrayList<>();
    open.values().removeIf(entry -> !entry.taken && removed.add(entry.cursor));
    return removed;
  }
}
