package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLXML;

/** The unsupported result set methods, mostly for types that SQLite lacks. */
public abstract class UnsupportedResultSet implements ResultSet {
  /**
   * The error message of all {@link RowId} methods. They are unsupported because SQLite's rowid is
   * an ordinary number that may change.
   */
  public static final String ROW_IDS =
      "RowId is not supported: select rowid, or the INTEGER PRIMARY KEY, as a number";

  @Override
  public String getCursorName() throws SQLException {
    throw unsupported("getCursorName");
  }

  @Override
  public Ref getRef(int column) throws SQLException {
    throw unsupported("getRef");
  }

  @Override
  public Ref getRef(String label) throws SQLException {
    throw unsupported("getRef");
  }

  @Override
  public RowId getRowId(int column) throws SQLException {
    throw DriverSqlState.NOT_SUPPORTED.exception(ROW_IDS);
  }

  @Override
  public RowId getRowId(String label) throws SQLException {
    throw DriverSqlState.NOT_SUPPORTED.exception(ROW_IDS);
  }

  @Override
  public void updateRef(int column, Ref value) throws SQLException {
    throw unsupported("updateRef");
  }

  @Override
  public void updateRef(String label, Ref value) throws SQLException {
    throw unsupported("updateRef");
  }

  @Override
  public void updateRowId(int column, RowId value) throws SQLException {
    throw DriverSqlState.NOT_SUPPORTED.exception(ROW_IDS);
  }

  @Override
  public void updateRowId(String label, RowId value) throws SQLException {
    throw DriverSqlState.NOT_SUPPORTED.exception(ROW_IDS);
  }

  @Override
  public void updateSQLXML(int column, SQLXML value) throws SQLException {
    throw unsupported("updateSQLXML");
  }

  @Override
  public void updateSQLXML(String label, SQLXML value) throws SQLException {
    throw unsupported("updateSQLXML");
  }

  private static SQLException unsupported(String method) {
    return DriverSqlState.NOT_SUPPORTED.exception("ResultSet." + method + " is not supported");
  }
}
