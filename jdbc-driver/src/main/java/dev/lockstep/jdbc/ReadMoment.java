package dev.lockstep.jdbc;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A date or time that the application has read from a column with another form than the driver
 * writes, such as {@code 2026-01-31T10:00:00Z}. SQLite compares texts, so that only the form that
 * is stored finds the row again, and goes on behind it.
 *
 * <p>Objects of {@code java.util.Date} and its subclasses are remembered as long as the application
 * holds them. Those of {@code java.time} have no identity by which they could be.
 *
 * @param table the column's
 * @param stored what the column has
 * @param written what the driver writes for the same object
 */
record ReadMoment(String table, String column, Object stored, Object written)
    implements DependentValue {
  private static final Map<Key, ReadMoment> READ = new ConcurrentHashMap<>();
  private static final ReferenceQueue<Date> GONE = new ReferenceQueue<>();

  /** An object by its identity, which does not keep it. */
  private static final class Key extends WeakReference<Date> {
    private final int hash;

    Key(Date object, ReferenceQueue<Date> queue) {
      super(object, queue);
      this.hash = System.identityHashCode(object);
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public boolean equals(Object other) {
      Date object = get();
      return this == other || object != null && other instanceof Key key && key.refersTo(object);
    }
  }

  /** Remembers what an object was read from. */
  static void remember(Date object, ReadMoment origin) {
    for (Object gone = GONE.poll(); gone != null; gone = GONE.poll()) {
      READ.remove(gone);
    }
    READ.put(new Key(object, GONE), origin);
  }

  /**
   * The value of a parameter that is set to an object.
   *
   * @param written what the driver writes for it: something else than when it was read if the
   *     object was changed since, or the connection has other settings
   */
  static Object of(Object object, Object written) {
    if (READ.isEmpty() || !(object instanceof Date date)) {
      return written;
    }
    ReadMoment origin = READ.get(new Key(date, null));
    return origin != null && origin.written.equals(written) ? origin : written;
  }

  /** Elsewhere it has the form of all that the driver writes, so that the columns sort by time. */
  @Override
  public Object at(Place place) {
    return place.isComparedWith(table, column) ? stored : written;
  }
}
