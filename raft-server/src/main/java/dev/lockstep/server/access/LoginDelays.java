package dev.lockstep.server.access;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Slows down password guessing. Each wrong password increases the delay for the next attempt with
 * the same user and address, and concurrent attempts queue. Other users and addresses are not
 * delayed. Thread-safe.
 */
public final class LoginDelays {
  /**
   * The maximum delay of a login attempt. An attempt that would have to wait longer is rejected.
   */
  public static final long WAIT_MILLIS_MAX = 3_000;

  /** The error message for a login that is rejected because of too many wrong passwords. */
  public static final String TOO_MANY_FAILURES = "too many wrong passwords: try again later";

  private static final long FIRST_MILLIS = 50;
  private static final long DELAY_MILLIS_MAX = 1_000;
  private static final long FORGIVEN_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int KEYS_MAX = 10_000;

  /**
   * A login attempt is rejected if this many other attempts with the same user and address have
   * failed since it began.
   */
  private static final int FAILURES_MEANWHILE_MAX = 5;

  /**
   * The failed logins of one user from one address.
   *
   * @param failures the number of failed attempts since the last successful login
   * @param next the {@link System#nanoTime} before which no attempt is answered
   */
  private record Failures(int failures, long next) {
    boolean areForgiven(long nanoTime) {
      return nanoTime - next > FORGIVEN_NANOS;
    }
  }

  /**
   * The recent login failures, keyed by a hash of address and user. Hashing bounds the key size,
   * since an attacker controls the length of the names.
   */
  private final Map<Long, Failures> known = new HashMap<>();

  /** A random salt for the key hash, which prevents attackers from finding colliding names. */
  private final byte[] salt = new byte[16];

  public LoginDelays() {
    new SecureRandom().nextBytes(salt);
  }

  private Long key(String address, String user) {
    try {
      MessageDigest hash = MessageDigest.getInstance("SHA-256");
      hash.update(salt);
      hash.update(address.getBytes(StandardCharsets.UTF_8));
      hash.update((byte) 0);
      return ByteBuffer.wrap(hash.digest(user.getBytes(StandardCharsets.UTF_8))).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** Queues a login attempt, and returns how many milliseconds it must wait. */
  public synchronized long begin(String address, String user, long nanoTime) {
    Long key = key(address, user);
    Failures failures = known.get(key);
    if (failures == null) {
      return 0;
    }
    if (failures.areForgiven(nanoTime)) {
      known.remove(key);
      return 0;
    }
    long wait = Math.max(0, failures.next() - nanoTime);
    if (TimeUnit.NANOSECONDS.toMillis(wait) <= WAIT_MILLIS_MAX) {
      known.put(
          key,
          new Failures(failures.failures(), nanoTime + wait + nanosAfter(failures.failures())));
    }
    return TimeUnit.NANOSECONDS.toMillis(wait + 999_999);
  }

  /**
   * Returns the number of wrong passwords for this user and address since the last successful
   * login.
   */
  public synchronized int failures(String address, String user) {
    Failures failures = known.get(key(address, user));
    return failures == null ? 0 : failures.failures();
  }

  /**
   * Whether too many attempts have failed since this one began. This stops an attacker from
   * avoiding the delay by starting many attempts at once.
   *
   * @param before the value of {@link #failures} when this attempt began
   */
  public synchronized boolean hasFailedTooOften(String address, String user, int before) {
    return failures(address, user) - before >= FAILURES_MEANWHILE_MAX;
  }

  public synchronized void failed(String address, String user, long nanoTime) {
    Long key = key(address, user);
    Failures before = known.get(key);
    if (before == null && known.size() >= KEYS_MAX) {
      makeRoom(nanoTime);
    }
    int failures = before == null ? 1 : before.failures() + 1;
    long next = nanoTime + nanosAfter(failures);
    known.put(
        key,
        new Failures(failures, before == null || next - before.next() > 0 ? next : before.next()));
  }

  /**
   * Shrinks the map of failed logins, evicting the entries with the fewest failures first. An
   * attacker who is guessing one user's password therefore cannot cheaply get that user's entry
   * evicted.
   */
  private void makeRoom(long nanoTime) {
    known.values().removeIf(each -> each.areForgiven(nanoTime));
    for (int few = 1; known.size() > KEYS_MAX / 2; few *= 2) {
      int failuresMax = few;
      known.values().removeIf(each -> each.failures() <= failuresMax);
    }
  }

  synchronized int size() {
    return known.size();
  }

  /**
   * Subtracts one from the count of failed logins. Used when an attempt was counted as failed in
   * advance, but its password was never checked.
   */
  public synchronized void withdrawFailure(String address, String user) {
    known.computeIfPresent(
        key(address, user),
        (key, before) ->
            before.failures() == 1 ? null : new Failures(before.failures() - 1, before.next()));
  }

  public synchronized void succeeded(String address, String user) {
    known.remove(key(address, user));
  }

  private static long nanosAfter(int failures) {
    return TimeUnit.MILLISECONDS.toNanos(
        Math.min(DELAY_MILLIS_MAX, FIRST_MILLIS << Math.min(10, failures - 1)));
  }
}
