package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawResult;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Takes the result of a statement: its columns, each row, and its end. */
interface ResultSink {
  /** Drops the result. */
  ResultSink NONE = new ResultSink() {};

  default void columns(List<RawResult.Column> columns) throws IOException, SQLException {}

  default void row(Object[] values) throws IOException, SQLException {}

  /**
   * Ends a statement that has succeeded.
   *
   * @param lastInsertRowid null if the statement has none
   */
  default void end(long affectedRows, Long lastInsertRowid) throws IOException {}
}
