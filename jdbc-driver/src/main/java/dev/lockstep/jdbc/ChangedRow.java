package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.result.LockstepArray;
import dev.lockstep.jdbc.result.LockstepResultSet;
import dev.lockstep.jdbc.result.RowStream;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * A row before or after a {@link Change}. Column names are case-insensitive, as in SQL.
 * Thread-safe.
 */
public final class ChangedRow {
  private final String json;
  private final MomentFormat moments;

  /** The parsed JSON, or null until a value is needed. */
  private volatile Map<String, Object> values;

  ChangedRow(String json, MomentFormat moments) {
    this.json = json;
    this.moments = moments;
  }

  /** Returns the JSON object as the feed stores it. */
  public String json() {
    return json;
  }

  /** Returns the column names in the table's order. */
  public List<String> columns() throws SQLException {
    return List.copyOf(values().keySet());
  }

  /**
   * Returns a value as SQLite stores it: null, {@link Long}, {@link Double}, {@link String} or
   * {@code byte[]}.
   *
   * @throws SQLException 42703 if there is no such column; 22001 if the value {@linkplain
   *     #isOmitted is omitted}
   */
  @SuppressWarnings("ReferenceEquality")
  public Object get(String column) throws SQLException {
    Object value = find(column);
    if (value == ChangedRowParser.OMITTED) {
      throw DriverSqlState.VALUE_OMITTED.exception(
          "the value of " + column + " is too large for a feed: read it from the table");
    }
    return value instanceof byte[] blob ? blob.clone() : value;
  }

  /**
   * Converts a value as {@link ResultSet#getObject(String, Class)} does. Decimals are exact, but
   * are not padded with zeros to the column's scale.
   */
  public <T> T get(String column, Class<T> type) throws SQLException {
    if (type != null && type.isArray() && type != byte[].class) {
      String literal = get(column, String.class);
      return literal == null ? null : LockstepArray.elementsOf(literal, type, moments);
    }
    RowBatch value = RowBatch.of(List.<Object[]>of(new Object[] {get(column)}));
    RowSet rows = new RowSet(false, List.of(new Column(column, "", "")), value, 0);
    try (ResultSet row = new LockstepResultSet(null, new RowStream(rows, null, null), 0, moments)) {
      row.next();
      return row.getObject(1, type);
    }
  }

  /** Returns whether the feed lacks the column's value, because the value exceeds 1 MiB. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isOmitted(String column) throws SQLException {
    return find(column) == ChangedRowParser.OMITTED;
  }

  /** Returns whether the value of any column {@linkplain #isOmitted is omitted}. */
  public boolean hasOmittedValues() throws SQLException {
    return values().containsValue(ChangedRowParser.OMITTED);
  }

  private Object find(String column) throws SQLException {
    Map<String, Object> all = values();
    if (all.containsKey(column)) {
      return all.get(column);
    }
    for (Map.Entry<String, Object> entry : all.entrySet()) {
      if (column != null && SqlText.folded(entry.getKey()).equals(SqlText.folded(column))) {
        return entry.getValue();
      }
    }
    throw DriverSqlState.UNKNOWN_COLUMN.exception(
        "there is no column '" + column + "' among " + all.keySet());
  }

  private Map<String, Object> values() throws SQLException {
    Map<String, Object> parsed = values;
    if (parsed == null) {
      parsed = ChangedRowParser.parse(json);
      values = parsed;
    }
    return parsed;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ChangedRow row && json.equals(row.json);
  }

  @Override
  public int hashCode() {
    return json.hashCode();
  }

  @Override
  public String toString() {
    return json;
  }
}
