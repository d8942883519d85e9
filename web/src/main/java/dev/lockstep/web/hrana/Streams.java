package dev.lockstep.web.hrana;

import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.Monitors;
import dev.lockstep.web.server.RandomToken;
import dev.lockstep.web.server.WebExchange;
import dev.lockstep.web.server.WebLimits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The streams between their requests, by baton. Safe for use by several threads.
 *
 * <p>Only streams with state are kept, and each of their batons is valid once. The baton of a
 * stateless stream is marked, and any web port continues it as a new stream. So an idle client
 * holds nothing, and survives a restart.
 */
final class Streams {
  private static final String STATELESS = "n.";
  private static final String STATEFUL = "s.";
  private static final int RESUMABLE_MAX = 10_000;

  private record Parked(HranaStream stream, long sinceNanoTime) {}

  private final ConnectionPool pool;
  private final WebLimits limits;
  private final Map<String, Parked> parked = new HashMap<>();

  /** Batons of cursors that are still running. */
  private final Set<String> announced = new HashSet<>();

  /** Unmarked batons of cursors that have left no state after all, the oldest first. */
  private final Set<String> resumable = new LinkedHashSet<>();

  Streams(ConnectionPool pool, WebLimits limits) {
    this.pool = pool;
    this.limits = limits;
  }

  static String newBaton(boolean stateless) {
    return (stateless ? STATELESS : STATEFUL) + RandomToken.next();
  }

  /**
   * The stream of a request, which the caller must {@link #putBack}.
   *
   * @param baton null or empty for a new stream
   */
  HranaStream take(WebExchange exchange, String baton) throws HttpException {
    Account account = exchange.account();
    StreamConnection reserved = null;
    if (baton != null && !baton.isEmpty()) {
      HranaStream kept = unpark(account, baton);
      if (kept != null) {
        return kept;
      }
      reserved = pool.reclaim(account, baton);
    }
    return new HranaStream(account, pool, reserved, exchange.memory().newLease());
  }

  /** Returns null if the baton's stream is stateless. */
  private synchronized HranaStream unpark(Account account, String baton) throws HttpException {
    if (!Monitors.await(this, () -> !announced.contains(baton), limits.transferTimeout())) {
      throw HttpException.unavailable("the stream's cursor is still open; nothing was executed");
    }
    Parked entry = parked.get(baton);
    if (entry != null && entry.stream().account().equals(account)) {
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

  /** Makes a request with this baton wait until the stream is put back. */
  synchronized void announce(String baton) {
    announced.add(baton);
  }

  /**
   * Ends a request's use of a stream.
   *
   * @param baton which the client gets; null ends the stream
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

  /** Ends abandoned streams, and so rolls their transactions back. */
  void expire(long nanoTime) {
    List<Parked> expired;
    synchronized (this) {
      expired =
          parked.values().stream()
              .filter(
                  entry ->
                      nanoTime - entry.sinceNanoTime() > limits.streamTimeout().toNanos()
                          || !entry.stream().account().isValid())
              .toList();
      parked.values().removeAll(expired);
    }
    expired.forEach(entry -> entry.stream().release(null));
  }
}
