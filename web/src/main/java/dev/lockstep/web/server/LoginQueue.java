package dev.lockstep.web.server;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serializes each user's logins to the cluster, giving priority to previously accepted passwords.
 * After failed logins, a node rejects concurrent logins from the same address, and all HTTP clients
 * share the web server's address. Without this queue, an attacker guessing passwords could
 * therefore lock a user out. Thread-safe.
 */
final class LoginQueue {
  /**
   * The maximum time to wait for the same user's earlier logins, which may be blocked waiting for a
   * leader.
   */
  private static final Duration WAIT_MAX = Duration.ofSeconds(3);

  private final Map<String, UserLogins> byUser = new ConcurrentHashMap<>();

  /** A permit to attempt one login. Closing the permit lets the next login proceed. */
  interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Waits for the user's other logins to finish, and returns a permit to log in.
   *
   * @param known whether the cluster has accepted this password before
   * @throws HttpException 429 if the password is unverified, and another unverified password is
   *     still being checked after the wait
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
    /**
     * The number of this user's waiting and running logins. Accessed only in the compute methods of
     * {@code byUser}.
     */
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
