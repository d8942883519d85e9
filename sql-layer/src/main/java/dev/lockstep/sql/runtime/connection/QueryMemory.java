package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.function.StatementContext;

/**
 * Limits the native memory that SQLite uses for one query's large values and sorts. {@link
 * SqliteReader#within} calls it on the thread that runs the query.
 */
public interface QueryMemory {
  /** Values and rows up to this size need no memory reservation. */
  int SMALL_BYTES = 256 << 10;

  /**
   * The middle one of three limits on the size of a query's values and rows. It is low enough that
   * many queries can run with this limit at once.
   */
  int MEDIUM_BYTES = 4 << 20;

  /** The greatest text, blob or row that SQLite handles at all. */
  int VALUE_BYTES_MAX = StatementContext.VALUE_BYTES_MAX;

  /** An unlimited budget without accounting. */
  QueryMemory UNCOUNTED =
      new QueryMemory() {
        @Override
        public int valueBytesMax() {
          return VALUE_BYTES_MAX;
        }

        @Override
        public boolean widen() {
          throw new IllegalStateException("no value is larger");
        }

        @Override
        public boolean holdSort(long bytes) {
          return true;
        }
      };

  /** Returns the query's current size limit for a text, blob or row. */
  int valueBytesMax();

  /**
   * Raises the query's size limit for a text, blob or row. Call only while that limit is below
   * {@link #VALUE_BYTES_MAX}. May block.
   *
   * @return false if the query must be aborted instead
   */
  boolean widen();

  /**
   * Reserves a total of {@code bytes} for the running statement's sorts. Does not block.
   *
   * @return false if the query must be aborted instead
   */
  boolean holdSort(long bytes);
}
