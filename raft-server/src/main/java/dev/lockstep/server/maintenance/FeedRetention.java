package dev.lockstep.server.maintenance;

import dev.lockstep.server.command.TrimFeed;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.Workers;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.feed.FeedStorage;
import dev.lockstep.sql.runtime.feed.Feeds;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the retention period of change feeds. Every ten seconds, measures the feeds for the
 * node's status and, on the leader, deletes expired changes. Proposes one {@link TrimFeed} command
 * at a time, and blocks no thread while waiting for the log. Thread-safe.
 */
public final class FeedRetention {
  private static final Logger LOG = LoggerFactory.getLogger(FeedRetention.class);
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long YIELD_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  /**
   * The maximum number of change feeds that the node's status describes. Each feed adds entries to
   * the status message, and the protocol limits their number.
   */
  private static final int DESCRIBED_FEEDS_MAX = 100;

  private final ServedDatabase database;
  private final ReaderPool readers;
  private final Workers workers;
  private final AtomicBoolean inRound = new AtomicBoolean();
  private volatile Map<String, FeedStorage.Extent> extents = Map.of();
  private volatile long nextRoundNanos = System.nanoTime();

  /**
   * When {@code mayTrim()} last decided not to postpone the deletion of expired changes. Open
   * transactions can postpone the deletion only for a limited time after that.
   */
  private volatile long proceededNanos = System.nanoTime();

  /**
   * Used to detect whether a client has written since expired feed changes were last deleted: any
   * write above this log index counts as a client's. It is the applied index before that deletion,
   * or the deletion's own index if no other entry came in between.
   */
  private volatile long knownChangeIndex;

  public FeedRetention(ServedDatabase database, ReaderPool readers, Workers workers) {
    this.database = database;
    this.readers = readers;
    this.workers = workers;
  }

  /**
   * Starts measuring and trimming the feeds in the background, if the interval has elapsed. Call
   * periodically; does not block.
   */
  public void sweep(long nanoTime) {
    if (!database.replica().hasFeeds()) {
      extents = Map.of();
    } else if (nanoTime - nextRoundNanos >= 0 && inRound.compareAndSet(false, true)) {
      nextRoundNanos = nanoTime + INTERVAL_NANOS;
      continueRound(database.clock().now());
    }
  }

  /** Adds each feed's size and the age of its oldest change to the node's status. */
  public void describe(Map<String, String> values) {
    long now = database.clock().now();
    extents.forEach((name, extent) -> {
      long age = extent.oldest() == null ? 0 : now - extent.oldest().toEpochMilli();
      values.put("feed.changes." + name, String.valueOf(extent.changes()));
      values.put("feed.bytes." + name, String.valueOf(extent.bytes()));
      values.put("feed.oldestSeconds." + name, String.valueOf(Math.max(0, age / 1_000)));
    });
  }

  /**
   * Schedules the next deletion of expired changes in the current pass over the change feeds.
   *
   * @param clockMillis the time at which the pass began. With the current time instead, changes
   *     would keep expiring under steady writes, and the pass would never end
   */
  private void continueRound(long clockMillis) {
    if (database.unavailable() != null || !workers.execute(() -> trimNext(clockMillis))) {
      inRound.set(false);
    }
  }

  private void trimNext(long clockMillis) {
    boolean proposed = false;
    try {
      long term = database.log().status().term();
      TrimFeed trim = inspect(clockMillis);
      if (trim != null) {
        BackgroundProposal proposal = new BackgroundProposal(trim);
        database.log().propose(term, proposal);
        proposed = true;
        var unused = proposal.outcome().thenRun(() -> trimEnded(proposal.index(), clockMillis));
      }
    } finally {
      if (!proposed) {
        inRound.set(false);
      }
    }
  }

  private void trimEnded(long index, long clockMillis) {
    if (index == 0) {
      inRound.set(false);
    } else {
      // The deletion is itself a log entry. Mark it as seen, or mayTrim() would mistake it for a
      // client's write. Do so only if no other entry came before it, since mayTrim() must notice
      // those.
      if (index == knownChangeIndex + 1) {
        knownChangeIndex = index;
      }
      continueRound(clockMillis);
    }
  }

  /**
   * Returns a command that deletes the next expired changes from a change feed. If nothing should
   * be deleted now, records the feeds' sizes and returns null.
   */
  private TrimFeed inspect(long clockMillis) {
    ReaderPool.Lease lease = readers.take();
    if (lease == null) {
      nextRoundNanos = System.nanoTime();
      return null;
    }
    try {
      lease.reader().begin();
      Connection connection = lease.reader().connection();
      List<Feed> feeds = Feeds.read(connection);
      TrimFeed trim = mayTrim() ? firstExpired(connection, feeds, clockMillis) : null;
      if (trim == null) {
        measure(connection, feeds);
      }
      return trim;
    } catch (SQLException e) {
      LOG.warn("the feeds could not be inspected", e);
      lease.spoil();
      return null;
    } finally {
      lease.release();
    }
  }

  private TrimFeed firstExpired(Connection connection, List<Feed> feeds, long clockMillis)
      throws SQLException {
    for (Feed feed : feeds) {
      long position = new FeedStorage(connection, feed).expiredPosition(clockMillis);
      if (position > 0) {
        return new TrimFeed(database.name(), feed.name(), position);
      }
    }
    return null;
  }

  private void measure(Connection connection, List<Feed> feeds) throws SQLException {
    Map<String, FeedStorage.Extent> measured = new TreeMap<>();
    for (Feed feed : feeds.subList(0, Math.min(feeds.size(), DESCRIBED_FEEDS_MAX))) {
      measured.put(feed.name(), new FeedStorage(connection, feed).extent());
    }
    extents = measured;
  }

  /**
   * Returns whether this node may delete expired changes from the change feeds now. If transactions
   * are open and no client has written since the last deletion, the deletion is postponed for a
   * limited time.
   *
   * <p>The reason is that each deletion is a log entry, which forces a long transaction to rerun
   * its statements. Such a transaction may block other writes only for a limited total time, so the
   * reruns alone could abort a long migration.
   */
  private boolean mayTrim() {
    long now = System.nanoTime();
    long changeIndex = database.replica().lastChangeIndex();
    if (changeIndex <= knownChangeIndex
        && database.transactions().count() > 0
        && now - proceededNanos < YIELD_NANOS_MAX) {
      return false;
    }
    proceededNanos = now;
    knownChangeIndex = database.replica().appliedIndex();
    return database.leads() && database.fullDisk().isEmpty();
  }
}
