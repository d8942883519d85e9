package dev.lockstep.server.query;

import dev.lockstep.protocol.OpenConnection;
import dev.lockstep.server.transaction.TransactionView;
import java.util.List;
import java.util.Map;

/** The connections of this node's clients. Safe for use by several threads. */
public interface OpenConnections {
  /** Returns the connections, ordered by number. */
  List<OpenConnection> views();

  /** The open read-only transactions, by the number of their connection. */
  Map<Long, TransactionView> readOnlyViews();

  /** The number of each connection, by the id of its latest transaction that may write. */
  Map<Long, Long> connectionsByTransaction();

  /**
   * Stops what a connection is running, or ends it.
   *
   * @return whether there is such a connection
   */
  boolean end(long number, boolean whole);
}
