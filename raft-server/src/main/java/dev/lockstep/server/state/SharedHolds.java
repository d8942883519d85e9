package dev.lockstep.server.state;

import dev.lockstep.protocol.Advisory;
import java.util.NavigableMap;
import java.util.SortedMap;

/**
 * Names the rows of shared locks. Each session that shares the lock {@code advisory:7} has a row of
 * its own, such as {@code advisory:7:shared:31}. The number is the log index that opened the
 * session.
 */
final class SharedHolds {
  private static final String INFIX = Advisory.SHARED + ":";

  private SharedHolds() {}

  /** Returns the row with a session's hold of a name, which may ask for the shared mode. */
  static String rowOf(String name, Session session) {
    return Advisory.isShared(name) ? name + ":" + session.opened() : name;
  }

  static boolean isRow(String name) {
    return name.startsWith(Advisory.PREFIX) && name.contains(INFIX);
  }

  /** Returns the lock to which a row belongs. */
  static String lockOf(String row) {
    return isRow(row) ? row.substring(0, row.indexOf(INFIX)) : row;
  }

  /** Returns a view of the rows by which sessions share an advisory lock. */
  static <T> SortedMap<String, T> of(String lock, NavigableMap<String, T> rows) {
    return rows.subMap(lock + INFIX, lock + INFIX + Character.MAX_VALUE);
  }
}
