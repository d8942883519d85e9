package dev.lockstep.jdbc;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.DescribedColumn;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.ValueInfo;
import java.sql.SQLException;
import java.util.List;

/**
 * What the cluster knows of the columns of a result beyond what comes with it: it is asked once,
 * when an application first wants to know.
 */
final class ColumnFacts {
  private final LockstepConnection connection;
  private final String sql;
  private final int statement;
  private final List<Column> columns;

  /** One for each column, or none if nothing is known; null until it was asked for. */
  private List<DescribedColumn> described;

  /** Names behind aliases; null until one was asked for. */
  private String[] names;

  /** The property {@code integerObjects}, which every integer asks for; null until the first. */
  private Boolean longs;

  /**
   * @param sql the text that was executed; null if it is not known
   * @param statement the number of the statement in the text, from 0
   * @param columns those of the result
   */
  ColumnFacts(LockstepConnection connection, String sql, int statement, List<Column> columns) {
    this.connection = connection;
    this.sql = sql;
    this.statement = statement;
    this.columns = columns;
    this.described = sql == null ? List.of() : null;
  }

  /** Of a statement with one text that was described already. */
  ColumnFacts(LockstepConnection connection, String sql, List<DescribedColumn> described) {
    this(connection, sql, 0, described.stream().map(DescribedColumn::column).toList());
    this.described = described;
  }

  /**
   * The name that a column has in its table, whatever the query calls it; else its label.
   *
   * @param index from 0
   */
  String nameInTable(int index) {
    Column column = columns.get(index);
    if (sql == null || column.table().isEmpty()) {
      return column.label();
    }
    if (names == null) {
      names = ColumnNames.of(sql, statement, columns.size());
    }
    return names[index] == null ? column.label() : names[index];
  }

  /** What {@code getColumnName} gives for a column. */
  String name(int index) {
    boolean alias =
        connection == null || connection.settings().get(ConnectionProperty.COLUMN_NAMES);
    return alias ? columns.get(index).label() : nameInTable(index);
  }

  /** Whether {@code getObject} gives dates and times as they are stored. */
  boolean givesMomentsAsStored() {
    return isSet(ConnectionProperty.DATE_TIME_OBJECTS);
  }

  /** Whether {@code getObject} gives the booleans of a column as 0 and 1. */
  boolean givesBooleansAsNumbers(int index) {
    return isOfTable(index) && isSet(ConnectionProperty.BOOLEAN_OBJECTS);
  }

  /** Whether {@code getObject} gives all integers of a column as {@link Long}. */
  boolean givesLongs(int index) {
    if (longs == null) {
      longs = isSet(ConnectionProperty.INTEGER_OBJECTS);
    }
    return longs && isOfTable(index);
  }

  /** Others keep their classes: JDBC says what the results of metadata have. */
  private boolean isOfTable(int index) {
    return !columns.get(index).table().isEmpty();
  }

  private boolean isSet(ConnectionProperty<Boolean> property) {
    return connection != null && connection.settings().get(property);
  }

  /**
   * @param index from 0
   */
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

  /** What has become of the statement since it was executed tells nothing of its result. */
  private List<DescribedColumn> ask() throws SQLException {
    Described answer;
    try {
      answer = connection.client().describe(sql, statement, connection.isReadOnly());
    } catch (SQLException e) {
      if (e.getSQLState() != null && e.getSQLState().startsWith("42")) {
        return List.of();
      }
      throw e;
    }
    List<Column> now = answer.columns().stream().map(DescribedColumn::column).toList();
    return now.equals(columns) ? answer.columns() : List.of();
  }
}
