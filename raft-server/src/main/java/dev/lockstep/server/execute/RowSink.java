package dev.lockstep.server.execute;

import dev.lockstep.protocol.Column;
import java.util.List;

/** Takes the rows of a result of any size, which are not kept in memory. */
public interface RowSink {
  /** For runs that only compare. */
  RowSink NOWHERE = () -> false;

  /** For a connection that cannot have another open result. */
  RowSink TOO_MANY =
      new RowSink() {
        @Override
        public void begin(List<Column> columns) throws StatementRefused {
          throw new StatementRefused("54000", "too many open results on this connection");
        }

        @Override
        public boolean hasRefused() {
          return true;
        }
      };

  /** The statement runs, perhaps not for the first time: rows that came before do not count. */
  default void begin(List<Column> columns) throws StatementRefused {}

  /** Takes the encoded values of one row; the array stays the caller's. */
  default void add(byte[] row, int length) throws StatementRefused {}

  /** These were all rows. The statement can still be undone. */
  default void end() throws StatementRefused {}

  /** Whether it has made the statement fail, which on other nodes would not. */
  boolean hasRefused();
}
