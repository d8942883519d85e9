package dev.lockstep.web.hrana;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the users who may wrongly believe that foreign keys are off. Some migration tools send
 * each statement on a new stream, so their {@code PRAGMA foreign_keys = OFF} is lost before the
 * {@code DROP TABLE} that relies on it. Thread-safe.
 *
 * <p>An {@code ON} from another stream clears nothing, because another program may have sent it.
 */
final class LostPragmas {
  static final Duration RETENTION = Duration.ofMinutes(15);

  /** The user of each open stream with foreign keys off. Its client may have abandoned it. */
  private final Map<Object, String> usersByStream = new HashMap<>();

  /** When the retention began, for each user whose stream has ended with foreign keys off. */
  private final Map<String, Long> nanoTimesByUser = new HashMap<>();

  synchronized void recordSetting(Object stream, String user, boolean enforced) {
    if (enforced) {
      usersByStream.remove(stream);
    } else {
      usersByStream.put(stream, user);
    }
  }

  synchronized void recordEnd(Object stream, long nanoTime) {
    String user = usersByStream.remove(stream);
    if (user != null) {
      nanoTimesByUser.put(user, nanoTime);
    }
  }

  /** Restarts the retention, because a migration may rebuild many tables after one PRAGMA. */
  synchronized void recordCreate(String user, long nanoTime) {
    nanoTimesByUser.replace(user, nanoTime);
  }

  synchronized boolean affects(String user) {
    return nanoTimesByUser.containsKey(user) || usersByStream.containsValue(user);
  }

  synchronized void expire(long nanoTime) {
    nanoTimesByUser.values().removeIf(since -> nanoTime - since > RETENTION.toNanos());
  }
}
