package dev.lockstep.cli.shell;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.regex.Pattern;

/** Reads a value of a result for a {@link RowPrinter}. */
enum CellReader {
  /** Gives dates, times and booleans as strings in their stored form. */
  STORED,

  /** Like {@link #STORED}, but keeps booleans, and numbers in date columns. */
  STORED_TYPED,

  /** Gives the texts that psql shows. Needs the standard mode. */
  PSQL,

  /** Like {@link #PSQL}, but keeps booleans. */
  PSQL_TYPED;

  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

  static CellReader of(boolean isStandardMode, RowPrinter printer) {
    if (isStandardMode) {
      return printer.isTyped() ? PSQL_TYPED : PSQL;
    }
    return printer.isTyped() ? STORED_TYPED : STORED;
  }

  /**
   * Returns a value of the current row.
   *
   * @param type the column's constant of {@link Types}
   */
  Object read(ResultSet rows, int column, int type) throws SQLException {
    return switch (this) {
      case STORED -> stored(rows, column, type);
      case STORED_TYPED ->
          type == Types.BOOLEAN ? rows.getObject(column) : storedOrNumber(rows, column, type);
      case PSQL -> psql(rows, column);
      case PSQL_TYPED -> type == Types.BIT ? rows.getObject(column) : psql(rows, column);
    };
  }

  private static Object stored(ResultSet rows, int column, int type) throws SQLException {
    return switch (type) {
      case Types.DATE, Types.TIME, Types.TIMESTAMP, Types.BOOLEAN -> rows.getString(column);
      case Types.ARRAY ->
          rows.getObject(column) instanceof byte[] bytes ? bytes : rows.getString(column);
      default -> rows.getObject(column);
    };
  }

  private static Object storedOrNumber(ResultSet rows, int column, int type) throws SQLException {
    Object value = stored(rows, column, type);
    // Date columns have numeric affinity, so a value that looks like a number is stored as one.
    boolean number =
        (type == Types.DATE || type == Types.TIME || type == Types.TIMESTAMP)
            && value != null
            && NUMBER.matcher((String) value).matches();
    return number ? new BigDecimal((String) value) : value;
  }

  private static Object psql(ResultSet rows, int column) throws SQLException {
    String text = rows.getString(column);
    boolean number =
        text != null && NUMBER.matcher(text).matches() && rows.getObject(column) instanceof Number;
    return number ? new RowPrinter.Numeral(text) : text;
  }
}
