package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.web.server.SessionOptions;
import java.sql.SQLException;
import java.util.List;

/** The rows of a result, as the values that the client is to get. */
public interface ResultRows {
  /** Returns the current row, or throws if JSON cannot express one of its values. */
  Object[] current() throws SQLException;

  /**
   * Returns the rows of the connection's latest result.
   *
   * @param timestamps applies only to requests with the default options
   */
  static ResultRows of(
      RawConnection connection,
      RawResult result,
      SessionOptions options,
      TimestampFormat timestamps) {
    if (!connection.isStandardMode()) {
      return () -> {
        Object[] row = result.row();
        HranaValues.checkRow(row);
        return row;
      };
    }
    boolean isZoned = timestamps == TimestampFormat.ZONED && options.equals(SessionOptions.DEFAULT);
    List<ValueForm> forms =
        result.columns().stream()
            .map(column -> ValueForm.of(ColumnType.of(column.declaredType()), isZoned))
            .toList();
    return () -> {
      Object[] row = result.row();
      for (int i = 0; i < row.length; i++) {
        if (row[i] != null && !(row[i] instanceof byte[])) {
          row[i] = forms.get(i).apply(row[i], result.postgresText(i));
        }
      }
      return row;
    };
  }
}
