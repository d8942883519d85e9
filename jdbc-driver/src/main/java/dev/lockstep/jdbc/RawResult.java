package dev.lockstep.jdbc;

import dev.lockstep.jdbc.cache.ResultLayout;
import dev.lockstep.jdbc.metadata.PostgresType.Kind;
import dev.lockstep.jdbc.result.ColumnFacts;
import dev.lockstep.jdbc.result.OwningConnection;
import dev.lockstep.jdbc.result.RowStream;
import dev.lockstep.jdbc.value.Cell;
import dev.lockstep.jdbc.value.FieldSize;
import dev.lockstep.jdbc.value.PostgresText;
import dev.lockstep.protocol.StatementResult;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The result of a statement of a {@link RawConnection}. Used by one thread at a time. */
public final class RawResult implements AutoCloseable {
  /**
   * A column of a result.
   *
   * @param declaredType as in the table's definition; empty if there is none
   */
  public record Column(String name, String declaredType) {
    static Column of(dev.lockstep.protocol.Column column, boolean isStandardMode) {
      // In SQLite's mode, ANY is a type of STRICT tables.
      boolean isUnknown = isStandardMode && column.declaredType().equals("ANY");
      return new Column(column.label(), isUnknown ? "" : column.declaredType());
    }
  }

  private final StatementResult result;

  /** The result's rows, or null if the statement returns no rows. */
  private final RowStream rows;

  private final String warning;

  private final OwningConnection connection;

  /** The columns' types, and a view of one value; null until a text is asked for. */
  private ResultLayout layout;

  private Cell cell;

  RawResult(OwningConnection connection, StatementResult result, RowStream rows, String warning) {
    this.connection = connection;
    this.warning = warning;
    this.result = result;
    this.rows = rows;
  }

  /** Returns the result's columns, or an empty list if the statement returns no rows. */
  public List<Column> columns() {
    return rows == null
        ? List.of()
        : rows.columns().stream()
            .map(each -> Column.of(each, connection.isStandardMode()))
            .toList();
  }

  /**
   * Returns whether the rows are generated keys instead of the output of a query or RETURNING
   * clause.
   */
  public boolean hasGeneratedKeys() {
    return rows != null && result.rows().generatedKeys();
  }

  /** The number of rows that a statement without RETURNING has changed. */
  public long updateCount() {
    return Arrays.stream(result.updateCounts()).sum();
  }

  /** Returns the cluster's warning about the statement, or an empty string if there is none. */
  public String warning() {
    return warning;
  }

  /** Moves to the next row; false after the last row. */
  public boolean next() throws SQLException {
    return rows != null && rows.next(0);
  }

  /** Returns the values of the current row as SQLite stores them. Call {@link #next} first. */
  public Object[] row() {
    Object[] values = new Object[rows.columns().size()];
    Arrays.setAll(values, rows.row()::value);
    return values;
  }

  /**
   * Returns a value of the current row as PostgreSQL writes it, or null for NULL. An instant is in
   * the session's time zone, or in UTC if the session has none.
   *
   * @param index the zero-based column
   */
  public String postgresText(int index) throws SQLException {
    if (layout == null) {
      layout = new ResultLayout(rows.columns(), connection.isStandardMode());
      cell =
          new Cell(
              rows.columns(), new ColumnFacts(connection, null, 0, rows.columns())::nameInTable);
    }
    cell.at(rows.row(), index, layout.type(index));
    Kind kind = layout.postgresType(index).kind();
    ZoneId zone = Objects.requireNonNullElse(connection.sessionZone(), ZoneOffset.UTC);
    return kind == Kind.ARRAY
        ? PostgresText.ofArray(cell, zone, connection.moments())
        : new FieldSize(0, connection.isStandardMode())
            .fit(PostgresText.of(cell, layout.postgresType(index), zone), cell.type());
  }

  /** Returns the size in bytes of the batch of rows that the driver currently buffers. */
  public int bufferedBytes() {
    return rows == null ? 0 : rows.batch().byteCount();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}
