package dev.lockstep.server.log.jraft.transport;

import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs warnings about peer connections. Repeated warnings are rate-limited, because members retry
 * several times a second. Thread-safe.
 */
final class PeerWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(PeerWarnings.class);

  private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final int KEPT_MAX = 1_000;
  private static final Map<String, Long> LAST_LOGGED = new ConcurrentHashMap<>();

  /**
   * What the JDK reports, with no exception class of its own, if the peer closes during a TLS
   * handshake, as it does after a timeout. A peer that has no keys yet sends its closing alert
   * unencrypted.
   */
  private static final Pattern ABANDONED_HANDSHAKE =
      Pattern.compile("plaintext alert.*(close_notify|user_canceled)");

  private PeerWarnings() {}

  /** Whether the connection has merely ended, which needs no warning. */
  static boolean isDisconnect(Throwable cause) {
    if (cause instanceof SSLException) {
      return ABANDONED_HANDSHAKE.matcher(String.valueOf(cause.getCause())).find();
    }
    return cause instanceof IOException && !(cause instanceof PeerProtocolException);
  }

  /** Unwraps a {@link DecoderException}. */
  static Throwable causeOf(Throwable thrown) {
    return thrown instanceof DecoderException && thrown.getCause() != null
        ? thrown.getCause()
        : thrown;
  }

  /**
   * Logs a warning about a failed connection, unless the same warning was logged recently.
   *
   * @param who describes the peer; must not include an ephemeral port, or repeated warnings would
   *     not be recognized
   */
  static void warn(String who, Throwable cause) {
    if (cause instanceof PeerProtocolException) {
      warn(who, cause.getMessage());
    } else if (cause instanceof SSLException) {
      warn(
          who,
          "and this member do not agree on TLS; both need a certificate that is signed by the"
              + " nodes' authority: "
              + cause.getMessage());
    } else if (isDue(who + cause)) {
      LOG.warn("{}: connection closed", who, cause);
    }
  }

  static void warn(String who, String what) {
    if (isDue(who + what)) {
      LOG.warn("{} {}", who, what);
    }
  }

  private static boolean isDue(String what) {
    long now = System.nanoTime();
    if (LAST_LOGGED.size() >= KEPT_MAX) {
      LAST_LOGGED.clear();
    }
    Long before = LAST_LOGGED.get(what);
    if (before != null && now - before < AGAIN_NANOS) {
      return false;
    }
    LAST_LOGGED.put(what, now);
    return true;
  }
}
