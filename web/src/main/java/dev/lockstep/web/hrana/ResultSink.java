package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawResult;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Takes the result of a statement: its columns, each row, and its end. */
interface ResultSink {
  default void columns(List<RawResult.Column> columns) throws IOException, SQLException {}

  default void row(Object[] values) throws IOException, SQLException {}

  default void warning(String message) {}

  /**
   * Called after a statement has completed successfully.
   *
   * @param lastInsertRowid the rowid of the last inserted row, or 0 if none is known; null unless
   *     the statement is an INSERT
   */
  default void end(long affectedRows, Long lastInsertRowid) throws IOException {}
}
