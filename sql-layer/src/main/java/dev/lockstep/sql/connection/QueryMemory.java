package dev.lockstep.sql.connection;

/**
 * The native memory budget of a query, used by {@link SqliteReader#within} on the query's thread.
 */
public interface QueryMemory {
  /** Values and rows up to this size need no memory reservation. */
  int SMALL_BYTES = 256 << 10;

  /**
   * The size limit for medium-sized values, which is low enough for many queries to use such values
   * at the same time.
   */
  int MEDIUM_BYTES = 4 << 20;

  /** The greatest text, blob or row that SQLite handles at all. */
  int VALUE_BYTES_MAX = Connections.VALUE_BYTES_MAX;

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
