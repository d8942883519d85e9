package dev.lockstep.web.server;

import java.io.IOException;
import java.sql.SQLException;

/**
 * Answers the requests of a route. Each request has a thread of its own, so a handler may block.
 */
@FunctionalInterface
public interface Handler {
  /** An exception becomes an error response, or cuts off a response that has begun. */
  void handle(WebExchange exchange) throws IOException, SQLException, HttpException;
}
