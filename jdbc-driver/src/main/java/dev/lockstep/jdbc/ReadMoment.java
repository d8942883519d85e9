package dev.lockstep.jdbc;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A date or time that was read from a column in a different format than the driver writes, such as
 * {@code 2026-01-31T10:00:00Z}. SQLite compares dates as text, so when the application uses the
 * date in a later WHERE clause, the driver must bind it in the stored format for the comparison to
 * be correct.
 *
 * <p>Instances of {@code java.util.Date} and its subclasses are tracked by identity for as long as
 * the application holds them. Values of {@code java.time} have no identity and cannot be tracked.
 *
 * @param table the column's table
 * @param stored the value in the column
 * @param written the value that the driver would write for the same object
 */
record ReadMoment(String table, String column, Object stored, Object written)
    implements DependentValue {
  private static final Map<Key, ReadMoment> READ = new ConcurrentHashMap<>();
  private static final ReferenceQueue<Date> GONE = new ReferenceQueue<>();

  /** A weak map key that compares by identity. */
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

  /** Records the column and stored value that an object was read from. */
  static void remember(Date object, ReadMoment origin) {
    for (Object gone = GONE.poll(); gone != null; gone = GONE.poll()) {
      READ.remove(gone);
    }
    READ.put(new Key(object, GONE), origin);
  }

  /**
   * Returns the parameter value to bind for a date or time object. If {@link #remember} recorded
   * the column that the object was read from, and the object still converts to the same value as
   * then, returns that {@code ReadMoment}. Otherwise returns {@code written}.
   *
   * @param written the object converted to the driver's storage format; this value changes if the
   *     object is modified or is bound on a connection with other settings
   */
  static Object of(Object object, Object written) {
    if (READ.isEmpty() || !(object instanceof Date date)) {
      return written;
    }
    ReadMoment origin = READ.get(new Key(date, null));
    return origin != null && origin.written.equals(written) ? origin : written;
  }

  /**
   * Returns the date exactly as it was stored if the parameter is compared with the column that the
   * date was read from. Otherwise returns the date in the driver's format, so that stored values
   * sort chronologically.
   */
  @Override
  public Object at(Place place) {
    return place.isComparedWith(table, column) ? stored : written;
  }
}
