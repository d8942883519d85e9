package dev.lockstep.server.lock;

import dev.lockstep.sql.facts.rows.KeyRange;

/**
 * A lock on a set of rows, which {@code range} describes.
 *
 * @param rowKey the key of the locked row if the mode is {@link LockMode#ROW}. Otherwise null, or
 *     the mark of a {@link #newKey} or {@link #newPeriod}
 */
public record Lock(LockMode mode, KeyRange range, Object rowKey) {
  /** The identity of a row that is locked in mode {@link LockMode#ROW}. */
  record Row(String table, Object key) {}

  private static final Object NEW_KEY = new Object();
  private static final Object NEW_PERIOD = new Object();

  public Lock(LockMode mode, KeyRange range) {
    this(mode, range, null);
  }

  /** Returns the lock on a value of a unique key that no committed row may have yet. */
  public static Lock newKey(KeyRange key) {
    return new Lock(LockMode.CHANGED_ROW, key, NEW_KEY);
  }

  /** Returns the lock on the range that a new row takes under an exclusion constraint. */
  public static Lock newPeriod(KeyRange period) {
    return new Lock(LockMode.CHANGED_ROW, period, NEW_PERIOD);
  }

  /** Whether this lock stands for changed rows that are not known one by one. */
  boolean isOnManyRows() {
    return mode == LockMode.CHANGED_ROW && !range.isOneRow() && !NEW_PERIOD.equals(rowKey);
  }

  /** Whether this lock keeps others from changing any column of the stored rows in its range. */
  public boolean isOnWholeRow() {
    return mode == LockMode.SHARED_ROW
        ? range.hasAllColumns()
        : !NEW_KEY.equals(rowKey) && !NEW_PERIOD.equals(rowKey);
  }

  public boolean isNewKey() {
    return NEW_KEY.equals(rowKey);
  }

  /**
   * Whether two row locks exclude each other at READ COMMITTED. Exclusive locks do so on the same
   * row, and a shared one only with a change of its columns. So a foreign key's parent can be
   * updated.
   */
  boolean excludesRow(Lock other) {
    if (isNewKey() || other.isNewKey()) {
      Lock second = isNewKey() ? other : this;
      // Only the check of a unique key can meet a new key, and it counts as a read.
      boolean mayMeet =
          second.range.isOneRow()
              ? second.mode != LockMode.ROW && range.isComparableWith(other.range)
              : second.mode == LockMode.SHARED_ROW;
      return mayMeet && range.withAllColumns().overlaps(other.range.withAllColumns());
    }
    boolean isShared = mode == LockMode.SHARED_ROW;
    boolean otherIsShared = other.mode == LockMode.SHARED_ROW;
    if ((isShared && otherIsShared)
        || (isShared != otherIsShared && !range.sharesColumn(other.range))) {
      return false;
    }
    // The other indexed columns of one row may differ, since each lock has its owner's view of
    // them.
    return range.namesRow() && other.range.namesRow()
        ? range.table().equals(other.range.table())
            && range.uniqueKey().equals(other.range.uniqueKey())
        : range.withAllColumns().overlaps(other.range.withAllColumns());
  }

  Row row() {
    return new Row(range.table(), rowKey);
  }

  /** Whether a request for this lock must wait while another owner holds {@code held}. */
  boolean waitsFor(Lock held) {
    if (!mode.waitsFor(held.mode)) {
      return false;
    }
    if (held.mode == LockMode.ROW) {
      return row().equals(held.row());
    }
    // Two update locks on different columns, such as id = 1 and mail = 'a', might refer to the same
    // row. That is rare, so neither waits for the other.
    boolean needsSameKey = mode == LockMode.UPDATE && held.mode == LockMode.UPDATE;
    return range.overlaps(held.range) && (!needsSameKey || range.isComparableWith(held.range));
  }

  /** Returns a human-readable name of the locked resource. */
  String describe() {
    return switch (mode) {
      case WRITER, WRITER_USE -> "the writer";
      case ADMISSION -> "admission";
      default -> range.describe();
    };
  }
}
