package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.StandardTypes;
import dev.lockstep.jdbc.metadata.TableName;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Writes the changes of an updatable result set to its table, with one statement per row. The WHERE
 * clause compares every selected column with the value that was read, so that another client's
 * change is not overwritten. Not thread-safe.
 */
public final class RowEditor {
  /**
   * The number of WHERE conditions per pair of parentheses. Grouping keeps the clause within
   * SQLite's limit on expression depth.
   */
  private static final int GROUP = 100;

  private static final String ROWID = "rowid";
  private static final Set<String> ROWID_NAMES = Set.of(ROWID, "oid", "_rowid_");

  private static final String TABLE =
      "SELECT t.name, t.type, t.wr, x.name, x.pk, x.hidden FROM pragma_table_list t,"
          + " pragma_table_xinfo(t.name, 'main') x"
          + " WHERE t.schema = 'main' AND t.name = ? COLLATE NOCASE ORDER BY x.cid";

  private final OwningConnection connection;
  private final String sql;
  private final List<Column> columns;

  /** For each result column, the table column that it comes from, or null if there is none. */
  private TableColumn[] origins;

  private String table;
  private String refusal;
  private boolean known;

  /** A column of the table. */
  private record TableColumn(String name, boolean key, boolean generated) {
    String quoted() {
      return SqlText.quotedName(name);
    }
  }

  /** An SQL statement under construction, together with its parameter values. */
  private static final class Change {
    private final StringBuilder text;
    private final List<Object> values = new ArrayList<>();

    Change(String beginning) {
      text = new StringBuilder(beginning);
    }
  }

  /** Creates an editor for the result of the query {@code sql}, which has these columns. */
  public RowEditor(OwningConnection connection, String sql, List<Column> columns) {
    this.connection = connection;
    this.sql = sql;
    this.columns = columns;
  }

  boolean isStandardMode() {
    return connection.isStandardMode();
  }

  /**
   * Returns why the result is not updatable, or null if it is. The first call queries the schema.
   */
  String refusal() throws SQLException {
    if (!known) {
      refusal = findOrigins();
      known = true;
    }
    return refusal;
  }

  /** Returns the table for a statement. Without its schema, the search path might find another. */
  private String target() {
    TableName name = TableName.ofStored(table);
    return isStandardMode() ? name.quoted() : SqlText.quotedName(table);
  }

  private String findOrigins() throws SQLException {
    SelectedTable selected = SelectedTable.of(sql);
    if (selected.refusal() != null) {
      return selected.refusal();
    }
    Map<String, TableColumn> found = new LinkedHashMap<>();
    boolean hasRowid = false;
    boolean hasKey = false;
    try (PreparedStatement statement = connection.prepareStatement(TABLE)) {
      statement.setString(1, selected.stored(columns));
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          if (!rows.getString(2).equals("table")) {
            return "it comes from a " + rows.getString(2);
          }
          table = rows.getString(1);
          hasRowid = !rows.getBoolean(3);
          hasKey |= rows.getInt(5) > 0;
          found.put(
              SqlText.folded(rows.getString(4)),
              new TableColumn(rows.getString(4), rows.getInt(5) > 0, rows.getInt(6) != 0));
        }
      }
    }
    if (table == null) {
      return "there is no table " + selected.name();
    }
    if (hasRowid && !hasKey) {
      for (String name : ROWID_NAMES) {
        found.putIfAbsent(name, new TableColumn(ROWID, true, false));
      }
    }
    origins = new TableColumn[columns.size()];
    for (int i = 0; i < origins.length; i++) {
      String label = SqlText.folded(columns.get(i).label());
      if (columns.get(i).table().equals(table) && !selected.aliases().contains(label)) {
        origins[i] = found.get(label);
      }
    }
    return hasKey ? missingKey(found) : missingRowid();
  }

  private String missingKey(Map<String, TableColumn> found) {
    List<TableColumn> selected = List.copyOf(selected().values());
    for (TableColumn column : found.values()) {
      if (column.key() && !selected.contains(column)) {
        return "it does not include column "
            + column.name()
            + ", which is part of the key of "
            + table;
      }
    }
    return null;
  }

  private String missingRowid() {
    return selected().values().stream().anyMatch(TableColumn::key)
        ? null
        : table + " has no primary key, and the rowid is not selected";
  }

  /**
   * Returns the table columns that the query selects, keyed by their zero-based position in the
   * result. A column that is selected twice appears only at its first position.
   */
  private Map<Integer, TableColumn> selected() {
    Map<Integer, TableColumn> selected = new LinkedHashMap<>();
    for (int i = 0; i < origins.length; i++) {
      if (origins[i] != null && !selected.containsValue(origins[i])) {
        selected.put(i, origins[i]);
      }
    }
    return selected;
  }

  /** Throws unless the column at this one-based index can be updated. */
  void checkWritable(int column) throws SQLException {
    if (column < 1 || column > origins.length) {
      throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
          "column " + column + " of " + origins.length + ", counted from 1");
    }
    TableColumn origin = origins[column - 1];
    if (origin == null || origin.generated()) {
      String label = columns.get(column - 1).label();
      throw DriverSqlState.NOT_SUPPORTED.exception(
          "column '"
              + label
              + "' cannot be written: it is "
              + (origin == null ? "no column of " + table + " under its name" : "generated"));
    }
  }

  /** Updates a row and returns its new values. */
  RowBatch update(RowReader row, RowEdits edits) throws SQLException {
    Change change = new Change("UPDATE " + target() + " SET ");
    StringJoiner assignments = new StringJoiner(", ");
    for (int i = 0; i < origins.length; i++) {
      if (edits.isSet(i)) {
        assignments.add(origins[i].quoted() + " = ?");
        change.values.add(edits.parameter(i));
      }
    }
    change.text.append(assignments);
    addCondition(change, row, false);
    change.text.append(" RETURNING ").append(selectList());
    RowBatch now = rowOf(change, row);
    if (now == null) {
      throw changedMeanwhile();
    }
    return now;
  }

  void delete(RowReader row) throws SQLException {
    Change change = new Change("DELETE FROM " + target());
    addCondition(change, row, false);
    try (PreparedStatement statement = prepare(change)) {
      if (statement.executeUpdate() == 0) {
        throw changedMeanwhile();
      }
    }
  }

  /** Inserts a row; columns that were not set get their defaults. */
  void insert(RowEdits edits) throws SQLException {
    Change change = new Change("INSERT INTO " + target());
    StringJoiner names = new StringJoiner(", ", " (", ")");
    StringJoiner values = new StringJoiner(", ", " VALUES (", ")");
    for (int i = 0; i < origins.length; i++) {
      if (edits.isSet(i)) {
        names.add(origins[i].quoted());
        values.add("?");
        change.values.add(edits.parameter(i));
      }
    }
    if (change.values.isEmpty()) {
      change.text.append(" DEFAULT VALUES");
    } else {
      change.text.append(names).append(values);
    }
    try (PreparedStatement statement = prepare(change)) {
      statement.executeUpdate();
    }
  }

  /**
   * Reads a row's current values from the table, by its key.
   *
   * @return the values, or null if the row no longer exists
   */
  RowBatch read(RowReader row) throws SQLException {
    Change change = new Change("SELECT " + selectList() + " FROM " + target());
    addCondition(change, row, true);
    return rowOf(change, row);
  }

  private String selectList() {
    StringJoiner names = new StringJoiner(", ");
    selected().values().forEach(column -> names.add(column.quoted()));
    return names.toString();
  }

  private void addCondition(Change change, RowReader row, boolean onlyKey) throws SQLException {
    List<String> conditions = new ArrayList<>();
    for (Map.Entry<Integer, TableColumn> entry : selected().entrySet()) {
      TableColumn column = entry.getValue();
      Object value = comparand(row, entry.getKey());
      if (column.key() && value == null) {
        // A NULL key does not identify a row: SQLite allows any number of rows with a NULL key.
        throw DriverSqlState.NOT_SUPPORTED.exception(
            "the row cannot be identified: its key " + column.name() + " is NULL");
      }
      if (column.key() || !onlyKey) {
        // Use the BINARY collation to detect any concurrent change; NOCASE, for example, would miss
        // a change of case. A key column gets a second condition with its declared collation, so
        // that SQLite can use the key's index.
        conditions.add(column.quoted() + " COLLATE BINARY IS ?");
        change.values.add(value);
        if (column.key()) {
          conditions.add(column.quoted() + " IS ?");
          change.values.add(value);
        }
      }
    }
    change.text.append(" WHERE ").append(allOf(conditions));
  }

  /** Returns a stored value such that the node reads it as the same. An instant gets its offset. */
  private Object comparand(RowReader row, int index) {
    Object value = row.value(index);
    boolean isInstant =
        StandardTypes.of(columns.get(index).declaredType()).jdbcType()
            == Types.TIMESTAMP_WITH_TIMEZONE;
    return isInstant && value != null && connection.moments().hasSessionZone()
        ? value + "+00"
        : value;
  }

  /** Joins conditions with AND, in groups because SQLite limits expression depth to 1,000. */
  private static String allOf(List<String> conditions) {
    StringJoiner groups = new StringJoiner(") AND (", "(", ")");
    for (int i = 0; i < conditions.size(); i += GROUP) {
      List<String> group = conditions.subList(i, Math.min(conditions.size(), i + GROUP));
      groups.add(String.join(" AND ", group));
    }
    return groups.toString();
  }

  private PreparedStatement prepare(Change change) throws SQLException {
    PreparedStatement statement = connection.prepareStatement(change.text.toString());
    for (int i = 0; i < change.values.size(); i++) {
      statement.setObject(i + 1, change.values.get(i));
    }
    return statement;
  }

  /**
   * Runs the statement and returns a copy of {@code row} updated with the values of the first
   * result row. Returns null if the statement returns no rows.
   */
  private RowBatch rowOf(Change change, RowReader row) throws SQLException {
    Object[] values = new Object[origins.length];
    try (PreparedStatement statement = prepare(change);
        LockstepResultSet rows = statement.executeQuery().unwrap(LockstepResultSet.class)) {
      if (!rows.next()) {
        return null;
      }
      List<TableColumn> returned = List.copyOf(selected().values());
      for (int i = 0; i < values.length; i++) {
        int place = origins[i] == null ? -1 : returned.indexOf(origins[i]);
        values[i] = place < 0 ? row.value(i) : rows.currentRow().value(place);
      }
    }
    return RowBatch.of(List.<Object[]>of(values));
  }

  private static SQLException changedMeanwhile() {
    return DriverSqlState.NO_CURRENT_ROW.exception(
        "the row was changed or deleted after it was read, and was not updated; refreshRow shows"
            + " its current values");
  }
}
