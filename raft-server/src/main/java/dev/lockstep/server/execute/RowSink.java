package dev.lockstep.server.execute;

import dev.lockstep.protocol.Column;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.List;

/** Receives the rows of a result that may be too large to keep in memory. */
public interface RowSink {
  /**
   * A sink that discards all rows. Used when a statement is re-executed only to compare the digest
   * of its result.
   */
  RowSink NOWHERE = () -> false;

  /** A sink that fails the statement with the error "too many open results on this connection". */
  RowSink TOO_MANY =
      new RowSink() {
        @Override
        public void begin(List<Column> columns) throws StatementRefused {
          throw new StatementRefused(
              SqlState.PROGRAM_LIMIT_EXCEEDED.code(), "too many open results on this connection");
        }

        @Override
        public boolean hasRefused() {
          return true;
        }
      };

  /** Starts a result, and discards the rows of any earlier attempt. */
  default void begin(List<Column> columns) throws StatementRefused {}

  /** Receives the encoded values of one row. Must not keep a reference to the array. */
  default void add(byte[] row, int length) throws StatementRefused {}

  /** Called after the last row, while the statement can still be rolled back. */
  default void end() throws StatementRefused {}

  /**
   * Returns whether this sink made the statement fail, for example for lack of disk space. Other
   * nodes would not reproduce such a failure.
   */
  boolean hasRefused();
}
