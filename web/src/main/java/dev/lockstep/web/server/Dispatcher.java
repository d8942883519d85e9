package dev.lockstep.web.server;

import dev.lockstep.server.node.admin.AdminClient;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a request's Host and Origin headers, finds its route, authenticates the caller and invokes
 * the handler. Thread-safe.
 */
final class Dispatcher {
  private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

  private final SiteGuard guard;
  private final Routes routes;
  private final Authenticator authenticator;

  Dispatcher(SiteGuard guard, Routes routes, Authenticator authenticator) {
    this.guard = guard;
    this.routes = routes;
    this.authenticator = authenticator;
  }

  void serve(WebExchange exchange) {
    try {
      dispatch(exchange);
    } catch (HttpException e) {
      exchange.fail(e);
    } catch (SQLException e) {
      exchange.fail(HttpException.ofSqlState(e.getSQLState(), e.getMessage()));
    } catch (AdminClient.RefusedException e) {
      exchange.fail(HttpException.ofSqlState(e.failure().sqlState(), e.getMessage()));
    } catch (IOException e) {
      exchange.fail(HttpException.unavailable(Objects.toString(e.getMessage(), e.toString())));
    } catch (RuntimeException | Error e) {
      // Fail the exchange, or a partially written response would be sent with a success status.
      exchange.fail(
          new HttpException(500, "OUTCOME_UNKNOWN", "the web port has failed; its log says why"));
      LOG.error("a request to the web port failed", e);
    } finally {
      exchange.finish();
    }
  }

  private void dispatch(WebExchange exchange) throws HttpException, IOException, SQLException {
    String host = exchange.header("Host").orElse("");
    guard.checkHost(host);
    String origin = exchange.header("Origin").orElse(null);
    boolean crossOrigin = origin != null && !guard.isOwnOrigin(origin, host);
    if (crossOrigin) {
      guard.checkListed(origin);
      exchange.setHeader("Access-Control-Allow-Origin", origin);
      exchange.setHeader("Vary", "Origin");
      if (exchange.method().equals(HttpMethod.OPTIONS)) {
        answerPreflight(exchange);
        return;
      }
    }
    Routes.Route route = routes.find(exchange);
    switch (route.access()) {
      case PUBLIC -> {}
      case TOKEN -> exchange.logIn(authenticator);
      case TICKET -> exchange.setAccount(authenticator.byTicket(exchange));
    }
    if (crossOrigin && !isOpenToOtherSites(exchange)) {
      throw HttpException.forbidden("pages of other sites need the token of a user of the cluster");
    }
    route.handler().handle(exchange);
  }

  private static boolean isOpenToOtherSites(WebExchange exchange) {
    return exchange.account() == null
        ? exchange.method().equals(HttpMethod.GET)
        : !exchange.account().user().isEmpty();
  }

  private static void answerPreflight(WebExchange exchange) {
    exchange.setHeader("Access-Control-Allow-Methods", "GET, POST");
    exchange.setHeader("Access-Control-Allow-Headers", "Authorization, *");
    exchange.setHeader("Access-Control-Max-Age", "600");
  }
}
