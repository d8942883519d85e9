package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.syntax.text.RandomNames;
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
   * Like {@link #of}, but a column whose label has one of SQLite's {@link RandomNames} gets its
   * position in place of the number. So every compilation gives the same labels.
   */
  public static List<ColumnInfo> withFixedLabels(PreparedStatement statement, String sql)
      throws SQLException {
    List<ColumnInfo> columns = of(statement);
    for (int i = 0; i < columns.size(); i++) {
      ColumnInfo column = columns.get(i);
      String label = column.label();
      if (RandomNames.mayBeIn(label) && RandomNames.areIn(label, sql, statement.getConnection())) {
        String fixed = label.substring(0, label.lastIndexOf(':') + 1) + i;
        columns.set(i, new ColumnInfo(fixed, column.table(), column.declaredType()));
      }
    }
    return columns;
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
