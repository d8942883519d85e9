package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.metadata.TableName;
import dev.lockstep.jdbc.session.DescribableText;
import dev.lockstep.jdbc.text.ColumnNames;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.DescribedColumn;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.ValueInfo;
import java.sql.SQLException;
import java.util.List;

/**
 * Provides metadata of result columns, such as nullability, that is not sent along with the rows.
 * The metadata is fetched from the cluster on first use and then cached.
 */
public final class ColumnFacts {
  private final OwningConnection connection;
  private final String sql;
  private final int statement;
  private final List<Column> columns;

  /** One description per column; empty if unavailable, and null until first requested. */
  private List<DescribedColumn> described;

  /** The real names of aliased columns; null until first requested. */
  private String[] names;

  /**
   * The cached value of the connection property {@code integerObjects}, which is checked for every
   * integer read; null until first use.
   */
  private Boolean longs;

  /**
   * Creates the metadata for the result of an executed statement.
   *
   * @param sql the executed text, or null if unknown
   * @param statement the zero-based index of the statement in the text
   * @param columns the result's columns
   */
  public ColumnFacts(OwningConnection connection, String sql, int statement, List<Column> columns) {
    this.connection = connection;
    this.sql = sql;
    this.statement = statement;
    this.columns = columns;
    this.described = sql == null ? List.of() : null;
  }

  /** Creates the metadata from column descriptions that have already been fetched from a node. */
  public ColumnFacts(OwningConnection connection, String sql, List<DescribedColumn> described) {
    this(connection, sql, 0, described.stream().map(DescribedColumn::column).toList());
    this.described = described;
  }

  /**
   * Returns a column's name in its table, ignoring any alias, or its label if the name is unknown.
   *
   * @param index the zero-based column index
   */
  public String nameInTable(int index) {
    Column column = columns.get(index);
    if (sql == null || column.table().isEmpty()) {
      return column.label();
    }
    if (names == null) {
      names = ColumnNames.of(sql, statement, columns.size());
    }
    return names[index] == null ? column.label() : names[index];
  }

  /**
   * Returns the value of {@code getColumnName}: the column's alias or its name in the table,
   * depending on the property {@code columnNames}. pgjdbc always gives the alias.
   */
  String name(int index) {
    boolean alias =
        connection == null
            || connection.settings().get(ConnectionProperty.COLUMN_NAMES)
            || (isStandardMode() && !connection.settings().isSet(ConnectionProperty.COLUMN_NAMES));
    return alias ? columns.get(index).label() : nameInTable(index);
  }

  /**
   * Returns whether {@code getObject} returns dates and times as the stored values instead of
   * converting them to date objects.
   */
  boolean givesMomentsAsStored() {
    return isSet(ConnectionProperty.DATE_TIME_OBJECTS);
  }

  /**
   * Returns whether {@code getObject} returns this column's boolean values as the numbers 0 and 1.
   */
  boolean givesBooleansAsNumbers(int index) {
    return isOfTable(index) && isSet(ConnectionProperty.BOOLEAN_OBJECTS);
  }

  /**
   * Returns whether {@code getObject} returns this column's integers as {@link Long} even if they
   * fit in an int.
   */
  boolean givesLongs(int index) {
    if (longs == null) {
      longs = isSet(ConnectionProperty.INTEGER_OBJECTS);
    }
    return longs && isOfTable(index);
  }

  /**
   * Returns whether the result column comes from a table. The connection properties {@code
   * booleanObjects} and {@code integerObjects} apply only to such columns, so that {@code
   * DatabaseMetaData} results keep the Java types that JDBC prescribes.
   */
  private boolean isOfTable(int index) {
    return !columns.get(index).table().isEmpty();
  }

  /** Returns the table of a column. Its name is empty if the column is an expression. */
  TableName table(int index) {
    String stored = columns.get(index).table();
    return isStandardMode() ? TableName.ofStored(stored) : new TableName(TableName.PUBLIC, stored);
  }

  /**
   * Returns the schema of a column's table, or an empty string for an expression. A tool needs it
   * to save an edited value to the right table.
   */
  String schema(int index) {
    TableName table = table(index);
    if (table.name().isEmpty()) {
      return "";
    }
    return isStandardMode() ? table.schema() : OwningConnection.SCHEMA;
  }

  boolean isStandardMode() {
    return connection != null && connection.isStandardMode();
  }

  boolean describesOtherTypesAsText() {
    return isSet(ConnectionProperty.OTHER_TYPES);
  }

  private boolean isSet(ConnectionProperty<Boolean> property) {
    return connection != null && connection.settings().get(property);
  }

  /** Returns the type and nullability of the column at a zero-based index. */
  ValueInfo info(int index) throws SQLException {
    List<DescribedColumn> known = described();
    return known.isEmpty() ? ValueInfo.UNKNOWN : known.get(index).info();
  }

  /** Whether the column is a table's INTEGER PRIMARY KEY. */
  boolean isRowid(int index) throws SQLException {
    List<DescribedColumn> known = described();
    return !known.isEmpty() && known.get(index).rowid();
  }

  private List<DescribedColumn> described() throws SQLException {
    if (described == null) {
      described = ask();
    }
    return described;
  }

  private static List<String> labelsOf(List<Column> columns) {
    return columns.stream().map(Column::label).toList();
  }

  /**
   * Fetches the descriptions of the result columns from a node. Returns an empty list if they no
   * longer match the result, because the schema has changed since the statement ran.
   */
  private List<DescribedColumn> ask() throws SQLException {
    Described answer;
    try {
      String text = DescribableText.of(sql, isStandardMode());
      answer = connection.client().describe(text, statement, connection.isReadOnly());
    } catch (SQLException e) {
      if (e.getSQLState() != null && e.getSQLState().startsWith("42")) {
        return List.of();
      }
      throw e;
    }
    List<Column> now = answer.columns().stream().map(DescribedColumn::column).toList();
    // In PostgreSQL's kind, bound values may have completed the types, so only the labels must
    // match.
    boolean matches =
        isStandardMode() ? labelsOf(now).equals(labelsOf(columns)) : now.equals(columns);
    return matches ? answer.columns() : List.of();
  }
}
