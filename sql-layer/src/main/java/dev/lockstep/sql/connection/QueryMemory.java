package dev.lockstep.sql.connection;

/**
 * The memory beside the heap that a query may take, as {@link SqliteReader#within} asks for it.
 * Called by the thread that runs the query.
 */
public interface QueryMemory {
  /** Values and rows up to this size need no permission. */
  int SMALL_BYTES = 256 << 10;

  /** Up to this size, many queries can have their values at a time. */
  int MEDIUM_BYTES = 4 << 20;

  /** The greatest text, blob or row that SQLite handles at all. */
  int VALUE_BYTES_MAX = Connections.VALUE_BYTES_MAX;

  /** For queries whose memory nobody counts. */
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

  /** The greatest text, blob or row that the query may have now. */
  int valueBytesMax();

  /**
   * Raises {@link #valueBytesMax}, which is less than {@link #VALUE_BYTES_MAX}. May block.
   *
   * @return false if the query is to end instead
   */
  boolean widen();

  /**
   * The sorts of the statement in progress are going to take so many bytes in all. Does not block.
   *
   * @return false if the query is to end instead
   */
  boolean holdSort(long bytes);
}
