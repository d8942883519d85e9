package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLXML;

/** The unsupported prepared statement methods, for types that SQLite lacks. */
abstract class UnsupportedPreparedStatement extends LockstepStatement implements PreparedStatement {
  UnsupportedPreparedStatement(LockstepConnection connection) {
    super(connection);
  }

  @Override
  public void setRef(int index, Ref value) throws SQLException {
    throw unsupported("setRef");
  }

  @Override
  public void setRowId(int index, RowId value) throws SQLException {
    throw DriverSqlState.NOT_SUPPORTED.exception(UnsupportedResultSet.ROW_IDS);
  }

  @Override
  public void setSQLXML(int index, SQLXML value) throws SQLException {
    throw unsupported("setSQLXML");
  }

  private static SQLException unsupported(String method) {
    return DriverSqlState.NOT_SUPPORTED.exception(
        "PreparedStatement." + method + " is not supported");
  }
}
