package dev.lockstep.web.hrana;

import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.WebExchange;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks running HTTP requests by their {@code Lockstep-Request-Id} header, so that a client can
 * cancel one by sending another request with that id. Thread-safe.
 */
final class RunningRequests {
  private record Key(Account account, String id) {}

  private final Map<Key, RequestCancellation> requests = new ConcurrentHashMap<>();

  /**
   * Registers a request and returns its cancellation handle, which is also triggered if the client
   * disconnects.
   */
  RequestCancellation begin(WebExchange exchange) throws HttpException {
    Optional<Key> key =
        exchange.header("Lockstep-Request-Id").map(id -> new Key(exchange.account(), id));
    RequestCancellation cancellation =
        new RequestCancellation(() -> key.ifPresent(requests::remove));
    if (key.isPresent() && requests.putIfAbsent(key.get(), cancellation) != null) {
      throw HttpException.badRequest("a request with this Lockstep-Request-Id is running");
    }
    exchange.onDisconnect(cancellation::cancel);
    if (!exchange.isConnected()) {
      cancellation.cancel();
    }
    return cancellation;
  }

  /**
   * Cancels the account's running request with this id. Returns false if there is no such request.
   */
  boolean cancel(Account account, String id) {
    RequestCancellation cancellation = requests.get(new Key(account, id));
    if (cancellation != null) {
      cancellation.cancel();
    }
    return cancellation != null;
  }
}
