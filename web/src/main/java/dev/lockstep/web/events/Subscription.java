package dev.lockstep.web.events;

import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.MemoryLease;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** The source of one client's events. A subscription ends when its connection is closed. */
interface Subscription {
  /**
   * Returns the next events, or an empty list if none arrives within {@code wait}.
   *
   * @param memory the lease from which the events' memory is reserved; it is released after they
   *     are sent
   */
  List<ServerSentEvent> next(Duration wait, MemoryLease memory) throws SQLException, HttpException;

  /**
   * Creates the subscription that a client has requested, once a database connection is available.
   */
  interface Opener {
    Subscription open(Connection connection) throws SQLException, HttpException;
  }
}
