package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.web.server.SessionOptions;
import java.sql.SQLException;
import java.util.function.Consumer;

/** The rows of a result, as the values that the client is to get. */
public interface ResultRows {
  /** Returns the current row, or throws if JSON cannot express one of its values. */
  Object[] current() throws SQLException;

  /**
   * Returns the rows of the connection's latest result.
   *
   * @param timestamps applies only without the dialect, whose TIMESTAMP is no instant
   */
  static ResultRows of(
      RawConnection connection,
      RawResult result,
      SessionOptions options,
      TimestampFormat timestamps) {
    if (options.hasDialect()) {
      return () -> withPostgresTexts(result);
    }
    Consumer<Object[]> formatter = timestamps.formatter(connection, result);
    return () -> {
      Object[] row = result.row();
      HranaValues.checkRow(row);
      formatter.accept(row);
      return row;
    };
  }

  /**
   * Replaces texts and infinite numbers with PostgreSQL's texts, so that an instant has its offset.
   * Other numbers stay numbers, and get that text as an addition.
   */
  private static Object[] withPostgresTexts(RawResult result) throws SQLException {
    Object[] row = result.row();
    for (int i = 0; i < row.length; i++) {
      if (row[i] instanceof Number number && Double.isFinite(number.doubleValue())) {
        row[i] = new HranaValues.NumberWithText(number, result.postgresText(i));
      } else if (!(row[i] instanceof byte[])) {
        row[i] = result.postgresText(i);
      }
    }
    return row;
  }
}
