package dev.lockstep.server.lock;

import dev.lockstep.sql.facts.rows.KeyRange;

/**
 * A lock on a set of rows, which {@code range} describes.
 *
 * @param rowKey the key of the locked row if the mode is {@link LockMode#ROW}; otherwise null
 */
public record Lock(LockMode mode, KeyRange range, Object rowKey) {
  /** The identity of a row that is locked in mode {@link LockMode#ROW}. */
  record Row(String table, Object key) {}

  public Lock(LockMode mode, KeyRange range) {
    this(mode, range, null);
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
    // row. That is rare, so neither waits for the other. Nor is it worth a wait through a pause.
    boolean needsSameKey =
        mode == LockMode.OVERWRITE || (mode == LockMode.UPDATE && held.mode == LockMode.UPDATE);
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
