package dev.lockstep.web.events;

import dev.lockstep.web.hrana.TimestampFormat;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.Routes;
import dev.lockstep.web.server.SessionOptions;
import dev.lockstep.web.server.WaitingConnections;
import dev.lockstep.web.server.WebExchange;
import dev.lockstep.web.server.WebService;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The HTTP endpoints under {@code /events}, which stream server-sent events. Each stream has its
 * own database connection, opened with the caller's credentials. No state outlives a stream, so a
 * client can resume on any of the cluster's web ports. Thread-safe.
 */
public final class EventRoutes implements WebService {
  private static final String FEEDS = "/events/feeds/";

  private final WaitingConnections waiting;
  private final TimestampFormat timestamps;
  private final Set<EventStream> streams = ConcurrentHashMap.newKeySet();
  private volatile boolean closing;

  public EventRoutes(WaitingConnections waiting, TimestampFormat timestamps) {
    this.waiting = waiting;
    this.timestamps = timestamps;
  }

  @Override
  public void addRoutes(Routes routes) {
    routes.get(FEEDS + "*", this::feed);
    routes.post("/events/query", this::query);
  }

  private void feed(WebExchange exchange) throws HttpException, IOException, SQLException {
    // Last-Event-ID takes precedence over the "after" parameter, because a reconnecting client
    // repeats its original URL with an outdated position.
    String after = lastEventId(exchange).or(() -> exchange.parameter("after")).orElse("end");
    serve(
        exchange,
        SessionOptions.DEFAULT,
        ChangeSubscription.opener(exchange.path().substring(FEEDS.length()), after));
  }

  private void query(WebExchange exchange) throws HttpException, IOException, SQLException {
    SessionOptions options = SessionOptions.of(exchange);
    serve(
        exchange,
        options,
        QuerySubscription.opener(
            exchange.json(), lastEventId(exchange).orElse(null), options, timestamps));
  }

  private static Optional<String> lastEventId(WebExchange exchange) {
    return exchange.header("Last-Event-ID").filter(id -> !id.isEmpty());
  }

  private void serve(WebExchange exchange, SessionOptions options, Subscription.Opener opener)
      throws HttpException, IOException, SQLException {
    String database = exchange.account().database();
    waiting.acquire(database);
    try (Connection connection = exchange.account().connect(options)) {
      EventStream stream = new EventStream(exchange, connection);
      streams.add(stream);
      try {
        if (closing) {
          stream.stop();
        }
        stream.serve(opener);
      } finally {
        streams.remove(stream);
      }
    } finally {
      waiting.release(database);
    }
  }

  @Override
  public void beginShutdown() {
    closing = true;
    streams.forEach(EventStream::stop);
  }
}
