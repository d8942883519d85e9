package dev.lockstep.server.query;

import dev.lockstep.protocol.OpenConnection;
import dev.lockstep.server.transaction.state.TransactionView;
import java.util.List;
import java.util.Map;

/** The connections of this node's clients. Safe for use by several threads. */
public interface OpenConnections {
  /** Returns the connections, ordered by number. */
  List<OpenConnection> views();

  /** The open read-only transactions, by the number of their connection. */
  Map<Long, TransactionView> readOnlyViews();

  /**
   * Returns a map from the id of each connection's latest read-write transaction to the
   * connection's number.
   */
  Map<Long, Long> connectionsByTransaction();

  /**
   * Cancels a connection's current request, or closes the connection if {@code whole} is set.
   *
   * @return whether the connection exists
   */
  boolean end(long number, boolean whole);
}
