package dev.lockstep.server.write;

import dev.lockstep.server.command.TrimFeed;
import dev.lockstep.server.query.ReaderPool;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.Workers;
import dev.lockstep.sql.feed.Feed;
import dev.lockstep.sql.feed.FeedStorage;
import dev.lockstep.sql.feed.Feeds;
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
 * Every ten seconds, measures the feeds for the node's status and, on the leader, trims the changes
 * that are older than their feed's retention. A round proposes one {@link TrimFeed} at a time, and
 * holds no thread while it waits for the log. Thread-safe.
 */
public final class FeedRetention {
  private static final Logger LOG = LoggerFactory.getLogger(FeedRetention.class);
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long YIELD_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  /** Keeps the status within the protocol's limit on its number of values. */
  private static final int DESCRIBED_FEEDS_MAX = 100;

  private final ServedDatabase database;
  private final ReaderPool readers;
  private final Workers workers;
  private final AtomicBoolean inRound = new AtomicBoolean();
  private volatile Map<String, FeedStorage.Extent> extents = Map.of();
  private volatile long nextRoundNanos = System.nanoTime();

  /** When trimming last did not yield to open transactions. */
  private volatile long proceededNanos = System.nanoTime();

  /** The applied index at that time, or the index of the trim that directly followed. */
  private volatile long knownChangeIndex;

  public FeedRetention(ServedDatabase database, ReaderPool readers, Workers workers) {
    this.database = database;
    this.readers = readers;
    this.workers = workers;
  }

  /** Starts a round if one is due. Call periodically; does not block. */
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
    extents.forEach(
        (name, extent) -> {
          long age = extent.oldest() == null ? 0 : now - extent.oldest().toEpochMilli();
          values.put("feed.changes." + name, String.valueOf(extent.changes()));
          values.put("feed.bytes." + name, String.valueOf(extent.bytes()));
          values.put("feed.oldestSeconds." + name, String.valueOf(Math.max(0, age / 1_000)));
        });
  }

  /** A round keeps the clock of its start, or it would never end under steady writes. */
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
      // Entries between the decision and the trim show that others write as well.
      if (index == knownChangeIndex + 1) {
        knownChangeIndex = index;
      }
      continueRound(clockMillis);
    }
  }

  /** Returns the next trim to propose. If there is none, measures the feeds and returns null. */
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
   * Whether to trim now. Every log entry makes a long transaction replay its steps, so trimming
   * yields to open transactions while nothing else is written. A lone migration could otherwise use
   * up its blocking budget.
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
