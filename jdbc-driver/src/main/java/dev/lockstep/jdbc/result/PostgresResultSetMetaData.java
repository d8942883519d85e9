package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.metadata.PostgresType;
import dev.lockstep.jdbc.value.PgObjects;
import dev.lockstep.protocol.Column;
import java.sql.SQLException;
import java.util.List;

/** The metadata of a result in PostgreSQL's kind, with pgjdbc's types. */
final class PostgresResultSetMetaData extends LockstepResultSetMetaData {
  private final boolean otherAsText;

  PostgresResultSetMetaData(List<Column> columns, ColumnFacts facts) {
    super(columns, facts);
    otherAsText = facts.describesOtherTypesAsText();
  }

  private PostgresType postgresType(int column) throws SQLException {
    PostgresType type = PostgresType.ofResult(type(column));
    return otherAsText ? type.otherAsText() : type;
  }

  @Override
  public int getColumnType(int column) throws SQLException {
    return postgresType(column).jdbcType();
  }

  @Override
  public String getColumnTypeName(int column) throws SQLException {
    return postgresType(column).name();
  }

  @Override
  public String getColumnClassName(int column) throws SQLException {
    PostgresType type = PostgresType.ofResult(type(column));
    boolean lacksClass = type.className().startsWith("org.postgresql.") && PgObjects.find() == null;
    return lacksClass ? String.class.getName() : type.className();
  }

  @Override
  public int getPrecision(int column) throws SQLException {
    return postgresType(column).precision();
  }

  @Override
  public int getScale(int column) throws SQLException {
    return postgresType(column).scale();
  }

  @Override
  public boolean isSigned(int column) throws SQLException {
    return postgresType(column).isSerial() || super.isSigned(column);
  }

  @Override
  public boolean isAutoIncrement(int column) throws SQLException {
    return postgresType(column).isSerial();
  }
}
