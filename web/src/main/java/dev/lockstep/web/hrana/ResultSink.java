package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawResult;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Takes the result of a statement: its columns, each row, and its end. */
interface ResultSink {
  /** A sink that discards the result. */
  ResultSink NONE = new ResultSink() {};

  default void columns(List<RawResult.Column> columns) throws IOException, SQLException {}

  default void row(Object[] values) throws IOException, SQLException {}

  /**
   * Called after a statement has completed successfully.
   *
   * @param lastInsertRowid the rowid of the last inserted row, or null if not available
   */
  default void end(long affectedRows, Long lastInsertRowid) throws IOException {}
}
