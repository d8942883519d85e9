package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.feed.Feed;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.core.CoreStatement;

/** The columns of a prepared statement, as SQLite names them. */
public final class ResultColumns {
  private ResultColumns() {}

  /**
   * Returns the statement's result columns, or an empty list if the statement has no result set.
   */
  public static List<ColumnInfo> of(PreparedStatement statement) throws SQLException {
    return ((CoreStatement) statement)
        .pointer.safeRun((database, pointer) -> {
          int count = database.column_count(pointer);
          List<ColumnInfo> columns = new ArrayList<>(count);
          for (int i = 0; i < count; i++) {
            columns.add(
                column(
                    text(database.column_name(pointer, i)),
                    text(database.column_table_name(pointer, i)),
                    text(database.column_decltype(pointer, i))));
          }
          return columns;
        });
  }

  /**
   * Creates the description of a result column. A change feed's {@code position} column is reported
   * as BIGINT. The schema has to declare that column as INTEGER, because it is the rowid.
   */
  private static ColumnInfo column(String label, String table, String type) {
    return new ColumnInfo(
        label, table, Feed.isStorage(table) && type.equals("INTEGER") ? "BIGINT" : type);
  }

  private static String text(String nullable) {
    return nullable == null ? "" : nullable;
  }
}
