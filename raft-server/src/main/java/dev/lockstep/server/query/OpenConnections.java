package dev.lockstep.server.query;

import dev.lockstep.protocol.OpenConnection;
import java.util.List;

/** The connections of this node's clients. Safe for use by several threads. */
public interface OpenConnections {
  /** By their numbers. */
  List<OpenConnection> views();

  /**
   * Stops what a connection is running, or ends it.
   *
   * @return whether there is such a connection
   */
  boolean end(long number, boolean whole);
}
