package dev.lockstep.web.server;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends each user's logins to the cluster one at a time, known passwords first. After wrong
 * passwords a node refuses parallel logins from one address, so without this queue a guesser could
 * lock a user out of the whole web port. Safe for use by several threads.
 */
final class LoginQueue {
  /** A login that waits for a leader holds up the others only for so long. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(3);

  private final Map<String, UserLogins> byUser = new ConcurrentHashMap<>();

  /** The right to log in, until it is closed. */
  interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Waits for the user's other logins.
   *
   * @param known whether the cluster has accepted this password before
   * @throws HttpException 429 if the password is new, and other new ones keep the queue busy
   */
  Permit enter(String user, boolean known) throws HttpException {
    if (user.isEmpty()) {
      return () -> {};
    }
    UserLogins logins =
        byUser.compute(
            user,
            (name, present) -> {
              UserLogins entry = present == null ? new UserLogins() : present;
              entry.references++;
              return entry;
            });
    try {
      logins.begin(known);
    } catch (HttpException e) {
      leave(user);
      throw e;
    }
    return () -> {
      logins.end(known);
      leave(user);
    };
  }

  private void leave(String user) {
    byUser.computeIfPresent(user, (name, entry) -> --entry.references == 0 ? null : entry);
  }

  private static final class UserLogins {
    /** The waiting and running logins; guarded by the map. */
    private int references;

    private int running;
    private int knownWaiting;
    private boolean unknownRunning;

    synchronized void begin(boolean known) throws HttpException {
      if (known) {
        knownWaiting++;
        try {
          Monitors.await(this, () -> running == 0, WAIT_MAX);
        } finally {
          knownWaiting--;
        }
      } else {
        Monitors.await(this, () -> running == 0 && knownWaiting == 0, WAIT_MAX);
        if (unknownRunning) {
          throw HttpException.tooManyLogins();
        }
        unknownRunning = true;
      }
      running++;
    }

    synchronized void end(boolean known) {
      running--;
      if (!known) {
        unknownRunning = false;
      }
      notifyAll();
    }
  }
}
