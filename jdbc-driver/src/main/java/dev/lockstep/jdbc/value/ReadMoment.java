package dev.lockstep.jdbc.value;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the original form of a date or time that was read from a column. For example, a column
 * may hold {@code 2026-01-31T10:00:00Z}, which the driver would write as {@code 2026-01-31
 * 10:00:00}. SQLite compares dates as text. If the application later uses the date in a WHERE
 * clause, only the original form matches the row.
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
  private static final ReferenceQueue<Date> COLLECTED = new ReferenceQueue<>();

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

  /**
   * Records which column a date object was read from and how it was stored there, in case the
   * application later binds the object as a parameter.
   */
  static void remember(Date object, ReadMoment origin) {
    for (Object gone = COLLECTED.poll(); gone != null; gone = COLLECTED.poll()) {
      READ.remove(gone);
    }
    READ.put(new Key(object, COLLECTED), origin);
  }

  /**
   * Checks whether a date parameter is an object that the application earlier read from a column.
   * If so, returns the {@code ReadMoment} that records how the column stored it. Otherwise returns
   * {@code written}.
   *
   * <p>The record is ignored if the object now converts to a different value than when it was read.
   * That happens if the object was modified or the connection has other settings.
   *
   * @param written the object converted to the driver's storage format
   */
  static Object of(Object object, Object written) {
    if (READ.isEmpty() || !(object instanceof Date date)) {
      return written;
    }
    ReadMoment origin = READ.get(new Key(date, null));
    return origin != null && origin.written.equals(written) ? origin : written;
  }

  /**
   * Returns the value to bind when the application passes a date that it read earlier back as a
   * statement parameter.
   *
   * <p>If the parameter is compared with the column that the date came from, returns the column's
   * original value. SQLite compares dates as text, so the same date in another format would not
   * match. Anywhere else, such as in an INSERT, returns the date in the driver's own format, so
   * that newly written dates sort chronologically.
   */
  @Override
  public Object at(Place place) {
    return place.isComparedWith(table, column) ? stored : written;
  }
}
