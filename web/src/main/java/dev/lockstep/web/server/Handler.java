package dev.lockstep.web.server;

import java.io.IOException;
import java.sql.SQLException;

/**
 * Answers the requests of a route. Each request has a thread of its own, so a handler may block.
 */
@FunctionalInterface
public interface Handler {
  /**
   * Handles one request. A thrown exception becomes an error response, or aborts the response if
   * sending has already begun.
   */
  void handle(WebExchange exchange) throws IOException, SQLException, HttpException;
}
