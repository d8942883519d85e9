package dev.lockstep.web.server;

import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;

/**
 * Maps an HTTP method and path to the handler for such requests. A route that ends with {@code *}
 * matches every path with that prefix. If several routes match, an exact match is preferred, and
 * then the longest prefix. All routes must be added before the server accepts connections.
 */
public final class Routes {
  /** How the caller of a route is identified. */
  enum Access {
    PUBLIC,
    TOKEN,
    TICKET
  }

  record Route(HttpMethod method, String path, Access access, Handler handler) {
    /**
     * Public GET routes also take HEAD, whose body Netty omits. On other routes, HEAD would use up
     * a ticket or open an endless stream.
     */
    boolean takes(HttpMethod requested) {
      return method.equals(requested)
          || (requested.equals(HttpMethod.HEAD)
              && method.equals(HttpMethod.GET)
              && access == Access.PUBLIC);
    }

    /**
     * Scores how well this route matches a path: higher for a more specific match, and negative for
     * no match.
     */
    int match(String requested) {
      if (!path.endsWith("*")) {
        return path.equals(requested) ? Integer.MAX_VALUE : -1;
      }
      return requested.regionMatches(0, path, 0, path.length() - 1) ? path.length() : -1;
    }
  }

  private final List<Route> routes = new ArrayList<>();

  Routes() {}

  /**
   * Adds a GET route that requires a login. GET handlers must have no side effects, because any web
   * site can make a browser send a GET.
   */
  public void get(String path, Handler handler) {
    routes.add(new Route(HttpMethod.GET, path, Access.TOKEN, handler));
  }

  /** Adds a POST that needs a login. */
  public void post(String path, Handler handler) {
    routes.add(new Route(HttpMethod.POST, path, Access.TOKEN, handler));
  }

  /** Adds a GET that needs no login. */
  public void getPublic(String path, Handler handler) {
    routes.add(new Route(HttpMethod.GET, path, Access.PUBLIC, handler));
  }

  void postPublic(String path, Handler handler) {
    routes.add(new Route(HttpMethod.POST, path, Access.PUBLIC, handler));
  }

  /**
   * Adds a GET route that authenticates by the {@code ticket} query parameter, because a download
   * link cannot send an Authorization header.
   */
  public void download(String path, Handler handler) {
    routes.add(new Route(HttpMethod.GET, path, Access.TICKET, handler));
  }

  Route find(WebExchange exchange) throws HttpException {
    Route best = null;
    int bestMatch = -1;
    HttpMethod allowed = null;
    for (Route route : routes) {
      int match = route.match(exchange.path());
      if (match >= 0) {
        allowed = route.method();
      }
      if (match > bestMatch && route.takes(exchange.method())) {
        best = route;
        bestMatch = match;
      }
    }
    if (allowed == null) {
      throw exchange.notFound();
    }
    if (best == null) {
      exchange.setHeader("Allow", allowed.name());
      throw new HttpException(405, "METHOD_NOT_ALLOWED", "this path takes " + allowed);
    }
    return best;
  }
}
