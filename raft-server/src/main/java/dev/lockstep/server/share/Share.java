package dev.lockstep.server.share;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What one database uses of one resource, and how much it may use. Half of the node's limit is
 * reserved in equal parts, and the other half goes to whoever asks first. A sole database gets all.
 *
 * <p>Thread-safe. Databases do not lock each other out, so concurrent requests may exceed the
 * node's limit by one request for each database.
 */
public final class Share {
  private final List<Share> all;
  private final AtomicLong used = new AtomicLong();

  Share(List<Share> all) {
    this.all = all;
  }

  /** Returns a share that has no competitors. */
  public static Share whole() {
    return new Share(List.of());
  }

  /** Returns how much of the node's limit this database may use now, including what it has. */
  public long limit(long nodeLimit) {
    int databases = all.size();
    if (databases <= 1) {
      return nodeLimit;
    }
    long reserved = nodeLimit / (2L * databases);
    long left = nodeLimit;
    for (Share other : all) {
      if (other != this) {
        left -= Math.max(reserved, other.used());
      }
    }
    return Math.max(left, Math.max(1, reserved));
  }

  public long used() {
    return used.get();
  }

  /** Changes the amount in use, and returns the new amount. */
  public long add(long amount) {
    return used.addAndGet(amount);
  }

  /** Sets the amount in use, for an owner that counts under its own lock. */
  public void set(long amount) {
    used.lazySet(amount);
  }
}
