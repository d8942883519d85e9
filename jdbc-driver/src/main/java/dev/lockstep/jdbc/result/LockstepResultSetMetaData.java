package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DeclaredType;
import dev.lockstep.jdbc.metadata.StandardTypes;
import dev.lockstep.protocol.Column;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;

/**
 * The metadata of a result set. A column's type is the type declared in its table. If there is no
 * declared type, a node infers the type from the SQL. The values in the rows are never inspected.
 */
public sealed class LockstepResultSetMetaData implements ResultSetMetaData, SelfWrapper
    permits PostgresResultSetMetaData {
  private final List<Column> columns;
  private final ColumnFacts facts;
  private final DeclaredType[] types;

  /**
   * Creates the metadata for the given result columns.
   *
   * @param facts supplies on demand what {@code columns} lacks, such as the real name of an aliased
   *     column
   */
  LockstepResultSetMetaData(List<Column> columns, ColumnFacts facts) {
    this.facts = facts;
    this.columns = columns;
    this.types = new DeclaredType[columns.size()];
  }

  /** Returns the metadata for the database's kind. */
  public static LockstepResultSetMetaData of(List<Column> columns, ColumnFacts facts) {
    return facts.isStandardMode()
        ? new PostgresResultSetMetaData(columns, facts)
        : new LockstepResultSetMetaData(columns, facts);
  }

  @Override
  public int getColumnCount() {
    return columns.size();
  }

  @Override
  public String getColumnLabel(int column) throws SQLException {
    return columns.get(index(column)).label();
  }

  @Override
  public String getColumnName(int column) throws SQLException {
    return facts.name(index(column));
  }

  @Override
  public int getColumnType(int column) throws SQLException {
    return type(column).jdbcType();
  }

  @Override
  public String getColumnTypeName(int column) throws SQLException {
    return type(column).name();
  }

  @Override
  public String getColumnClassName(int column) throws SQLException {
    DeclaredType type = type(column);
    // Report the class that getObject() returns. That method returns a value as SQLite stores it if
    // the column has no declared type, and in some cases also for dates and booleans.
    boolean asStored =
        !isDeclared(column - 1)
            || (type.isMoment() && facts.givesMomentsAsStored())
            || (type.jdbcType() == Types.BOOLEAN && facts.givesBooleansAsNumbers(column - 1));
    String name = asStored ? type.storedClassName() : type.className();
    return name.equals(Integer.class.getName()) && facts.givesLongs(column - 1)
        ? Long.class.getName()
        : name;
  }

  @Override
  public int getPrecision(int column) throws SQLException {
    return type(column).size();
  }

  @Override
  public int getScale(int column) throws SQLException {
    return type(column).scale();
  }

  @Override
  public int getColumnDisplaySize(int column) throws SQLException {
    int size = type(column).size();
    // A number needs two extra characters, for its sign and decimal point.
    return type(column).isNumber() && size < Integer.MAX_VALUE ? size + 2 : size;
  }

  @Override
  public boolean isSigned(int column) throws SQLException {
    return type(column).isNumber();
  }

  @Override
  public boolean isCaseSensitive(int column) throws SQLException {
    return type(column).isText();
  }

  @Override
  public boolean isCurrency(int column) throws SQLException {
    return type(column).name().equalsIgnoreCase("MONEY");
  }

  @Override
  public boolean isSearchable(int column) throws SQLException {
    index(column);
    return true;
  }

  @Override
  public int isNullable(int column) throws SQLException {
    return switch (facts.info(index(column)).nullability()) {
      case UNKNOWN -> columnNullableUnknown;
      case NEVER -> columnNoNulls;
      case POSSIBLE -> columnNullable;
    };
  }

  @Override
  public boolean isAutoIncrement(int column) throws SQLException {
    return facts.isRowid(index(column));
  }

  @Override
  public boolean isReadOnly(int column) throws SQLException {
    return getTableName(column).isEmpty();
  }

  @Override
  public boolean isWritable(int column) throws SQLException {
    return !isReadOnly(column);
  }

  @Override
  public boolean isDefinitelyWritable(int column) throws SQLException {
    index(column);
    return false;
  }

  @Override
  public String getTableName(int column) throws SQLException {
    return facts.table(index(column)).name();
  }

  @Override
  public String getSchemaName(int column) throws SQLException {
    return facts.schema(index(column));
  }

  @Override
  public String getCatalogName(int column) throws SQLException {
    index(column);
    return "";
  }

  final DeclaredType type(int column) throws SQLException {
    int index = index(column);
    if (types[index] == null) {
      String declaration =
          isDeclared(index) ? columns.get(index).declaredType() : facts.info(index).type();
      types[index] =
          facts.isStandardMode() ? StandardTypes.of(declaration) : DeclaredType.of(declaration);
    }
    return types[index];
  }

  private boolean isDeclared(int index) {
    return !columns.get(index).declaredType().isBlank();
  }

  private int index(int column) throws SQLException {
    if (column < 1 || column > columns.size()) {
      throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
          "column " + column + " of " + columns.size() + ", counted from 1");
    }
    return column - 1;
  }
}
