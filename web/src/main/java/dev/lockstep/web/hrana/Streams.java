package dev.lockstep.web.hrana;

import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.Monitors;
import dev.lockstep.web.server.RandomToken;
import dev.lockstep.web.server.SessionOptions;
import dev.lockstep.web.server.WebExchange;
import dev.lockstep.web.server.WebLimits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds streams (client sessions) between HTTP requests, keyed by baton (the token with which a
 * client continues its stream). Thread-safe.
 *
 * <p>Only stateful streams are stored, and their batons are single-use. A stateless stream's baton
 * has a special prefix, and any web port accepts it by starting a new stream. An idle stateless
 * client therefore holds no resources, and is unaffected by a server restart.
 */
final class Streams {
  private static final String STATELESS = "n.";
  private static final String STATEFUL = "s.";
  private static final int RESUMABLE_MAX = 10_000;

  private record Parked(HranaStream stream, long sinceNanoTime) {}

  private final ConnectionPool pool;
  private final WebLimits limits;
  private final Map<String, Parked> parked = new HashMap<>();

  /**
   * Session tokens (batons) that clients have received but cannot use yet, because the request that
   * issued the token is still streaming its results. A new request with such a token waits until
   * that request has finished.
   */
  private final Set<String> announced = new HashSet<>();

  /**
   * Session tokens (batons) that must be accepted although no session is stored for them, oldest
   * first. A streaming response starts with the token, before it is known whether the SQL will
   * leave any session state. If it leaves none, the token is added here.
   */
  private final Set<String> resumable = new LinkedHashSet<>();

  Streams(ConnectionPool pool, WebLimits limits) {
    this.pool = pool;
    this.limits = limits;
  }

  static String newBaton(boolean stateless) {
    return (stateless ? STATELESS : STATEFUL) + RandomToken.next();
  }

  /**
   * Returns the stream (client session) for a request. The caller must return the stream with
   * {@link #putBack}.
   *
   * @param baton the continuation token from the previous response; null or empty for a new stream
   */
  HranaStream take(WebExchange exchange, String baton) throws HttpException {
    Account account = exchange.account();
    SessionOptions options = SessionOptions.of(exchange);
    StreamConnection reserved = null;
    if (baton != null && !baton.isEmpty()) {
      HranaStream kept = unpark(account, options, baton);
      if (kept != null) {
        return kept;
      }
      reserved = pool.reclaim(account, options, baton);
    }
    return new HranaStream(account, options, pool, reserved, exchange.memory().newLease());
  }

  /**
   * Looks up a client's session by its baton (the token from the previous response), and removes
   * the session from the stored ones.
   *
   * @return the session, or null if the baton is valid but there was no session state to store
   * @throws HttpException if the baton is unknown, or its session has other options
   */
  private synchronized HranaStream unpark(Account account, SessionOptions options, String baton)
      throws HttpException {
    if (!Monitors.await(this, () -> !announced.contains(baton), limits.transferTimeout())) {
      throw HttpException.unavailable("the stream's cursor is still open; nothing was executed");
    }
    Parked entry = parked.get(baton);
    if (entry != null && entry.stream().account().equals(account)) {
      if (!entry.stream().options().equals(options)) {
        throw HttpException.badRequest(
            "the stream began with other headers, such as another time zone; send the same ones"
                + " with each of its requests");
      }
      return parked.remove(baton).stream();
    }
    if (baton.startsWith(STATELESS) || resumable.remove(baton)) {
      return null;
    }
    throw new HttpException(
        400,
        "STREAM_EXPIRED",
        "the stream has expired, or its baton was used before or is of another web port; nothing of"
            + " this request was executed");
  }

  /**
   * Marks a baton, the token with which a client continues its session, as issued but not usable
   * yet. Call when the baton is sent before the current request has finished. A request that
   * presents the baton then waits until the current request calls {@link #putBack}.
   */
  synchronized void announce(String baton) {
    announced.add(baton);
  }

  /**
   * Stores or releases a stream (client session) when a request has finished using it.
   *
   * @param baton the continuation token sent to the client; null to close the stream
   */
  void putBack(HranaStream stream, String baton) {
    if (baton == null) {
      stream.release(null);
      return;
    }
    boolean stateless = stream.isStateless();
    boolean keep = !stateless && !stream.connection().isBroken();
    if (!keep) {
      stream.release(stateless ? baton : null);
    }
    synchronized (this) {
      if (keep) {
        parked.put(baton, new Parked(stream, System.nanoTime()));
      } else if (stateless && !baton.startsWith(STATELESS)) {
        resumable.add(baton);
        if (resumable.size() > RESUMABLE_MAX) {
          resumable.remove(resumable.iterator().next());
        }
      }
      if (announced.remove(baton)) {
        notifyAll();
      }
    }
  }

  /**
   * Closes the client sessions that have timed out or whose login is no longer valid, and rolls
   * back their transactions.
   */
  void expire(long nanoTime) {
    List<Parked> expired;
    synchronized (this) {
      expired =
          parked.values().stream()
              .filter(entry ->
                  nanoTime - entry.sinceNanoTime() > limits.streamTimeout().toNanos()
                      || !entry.stream().account().isValid())
              .toList();
      parked.values().removeAll(expired);
    }
    expired.forEach(entry -> entry.stream().release(null));
  }
}
