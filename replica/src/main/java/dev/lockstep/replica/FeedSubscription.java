package dev.lockstep.replica;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.jdbc.spi.ReplicaProvider.Upstream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Keeps the replica's file up to date by polling the change feed over one connection. An instance
 * cannot be used after a failure.
 */
final class FeedSubscription implements AutoCloseable {
  /** The version of the file's layout. A file with another version is replaced. */
  private static final String LAYOUT_VERSION = "2";

  /** The row counts that a node had at a position of the feed. */
  private record RowCounts(long position, Map<String, Long> byTable) {}

  private final Upstream upstream;
  private final Connection node;
  private final String feedName;
  private final ServedCopy copy;
  private final Confirmations confirmations;

  private ChangeFeed feed;
  private FeedSchema schema;

  /**
   * The Raft log index of the latest schema change, as the node reported it just before {@link
   * #schema} was read. If the node later reports a different index, that schema is out of date and
   * is read again.
   */
  private long definitionIndex;

  /**
   * The node's row counts, to be compared with the replica's row counts when the replica reaches
   * the same feed position. Null if no comparison is pending.
   */
  private RowCounts expectedCounts;

  FeedSubscription(
      Upstream upstream, String feedName, ServedCopy copy, Confirmations confirmations) {
    this.upstream = upstream;
    this.node = upstream.connection();
    this.feedName = feedName;
    this.copy = copy;
    this.confirmations = confirmations;
  }

  /**
   * Prepares for polling the feed. Reuses the replica's existing file if it belongs to the same
   * cluster, feed and schema, and otherwise copies the tables from the cluster.
   *
   * @param audit whether to verify the file even though it is already serving queries. The
   *     verification copies all tables again if one is missing, which happens after a change to
   *     that table could not be applied
   */
  void start(boolean audit) throws SQLException, IOException {
    boolean unverified = audit || copy.readers() == null;
    // The tables and the feed's end must come from one snapshot.
    node.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
    node.setAutoCommit(false);
    readSchema();
    long end = ChangeFeed.endPosition(node, feedName);
    if (!copy.resume(origin())
        || (unverified && copy.file().tableNames().size() < schema.tables().size())) {
      copy.replace(node, schema, origin(), end);
    } else if (unverified) {
      copy.file().verify();
      expectedCounts = new RowCounts(end, copy.file().countRowsAt(node));
    }
    node.setAutoCommit(true);
    feed = ChangeFeed.open(node, feedName, copy.position());
    compareCountsAt(copy.position());
  }

  private void readSchema() throws SQLException {
    definitionIndex = upstream.definitionIndex();
    schema = FeedSchema.read(node, feedName);
  }

  private String origin() {
    return String.join("\n", LAYOUT_VERSION, upstream.identity(), feedName, schema.signature());
  }

  /**
   * Applies changes until the end of the feed, and then marks the replica as current.
   *
   * @return false if the tables must be copied again, because the schema, the user's privileges or
   *     the SQL mode changed
   */
  boolean catchUp() throws SQLException, DamagedCopyException {
    while (true) {
      long askedNanos = System.nanoTime();
      List<Change> changes = feed.poll(Duration.ZERO);
      long logIndex = upstream.logIndex();
      if (!isSchemaUnchanged() || !apply(changes, logIndex)) {
        return false;
      }
      if (!feed.hasMore()) {
        confirmations.confirm(logIndex, askedNanos);
        copy.serve(schema.standardMode(), logIndex);
        return true;
      }
    }
  }

  private boolean isSchemaUnchanged() throws SQLException {
    if (upstream.definitionIndex() == definitionIndex) {
      return true;
    }
    readSchema();
    // A feed that was created anew with an older clock ends before the copy.
    return copy.file().isCopyOf(origin())
        && ChangeFeed.endPosition(node, feedName) >= copy.position();
  }

  /**
   * Applies the changes from one poll to the replica's file. Commits up to the last complete
   * transaction, and leaves later changes uncommitted. Returns false if the tables must be copied
   * again.
   */
  private boolean apply(List<Change> changes, long logIndex)
      throws SQLException, DamagedCopyException {
    long commitPosition =
        changes.stream()
            .filter(Change::endsTransaction)
            .mapToLong(Change::position)
            .max()
            .orElse(-1);
    for (Change change : changes) {
      if (!copy.apply(change, schema)) {
        return false;
      }
      compareCountsAt(change.position());
      if (change.position() == commitPosition) {
        copy.commit(commitPosition, logIndex);
      }
    }
    return true;
  }

  private void compareCountsAt(long position) throws SQLException, DamagedCopyException {
    if (expectedCounts != null && expectedCounts.position() == position) {
      copy.file().verifyRowCounts(expectedCounts.byTable());
      expectedCounts = null;
    }
  }

  /** Closes the connection at once, which also ends a request that another thread waits for. */
  @Override
  public void close() throws SQLException {
    node.abort(Runnable::run);
  }
}
