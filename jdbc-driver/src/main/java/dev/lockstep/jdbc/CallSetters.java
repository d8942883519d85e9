package dev.lockstep.jdbc;

import dev.lockstep.protocol.GeneratedKeys;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;

/** The setters of a callable statement that take a parameter's name. */
abstract class CallSetters extends LockstepPreparedStatement implements CallableStatement {
  CallSetters(LockstepConnection connection, String sql) throws SQLException {
    super(connection, sql, GeneratedKeys.NONE);
  }

  /** Returns the index of the marker that stands for the routine's parameter of this name. */
  abstract int indexOf(String name) throws SQLException;

  @Override
  public final void setURL(String name, URL value) throws SQLException {
    setURL(indexOf(name), value);
  }

  @Override
  public final void setNull(String name, int jdbcType) throws SQLException {
    setNull(indexOf(name), jdbcType);
  }

  @Override
  public final void setBoolean(String name, boolean value) throws SQLException {
    setBoolean(indexOf(name), value);
  }

  @Override
  public final void setByte(String name, byte value) throws SQLException {
    setByte(indexOf(name), value);
  }

  @Override
  public final void setShort(String name, short value) throws SQLException {
    setShort(indexOf(name), value);
  }

  @Override
  public final void setInt(String name, int value) throws SQLException {
    setInt(indexOf(name), value);
  }

  @Override
  public final void setLong(String name, long value) throws SQLException {
    setLong(indexOf(name), value);
  }

  @Override
  public final void setFloat(String name, float value) throws SQLException {
    setFloat(indexOf(name), value);
  }

  @Override
  public final void setDouble(String name, double value) throws SQLException {
    setDouble(indexOf(name), value);
  }

  @Override
  public final void setBigDecimal(String name, BigDecimal value) throws SQLException {
    setBigDecimal(indexOf(name), value);
  }

  @Override
  public final void setString(String name, String value) throws SQLException {
    setString(indexOf(name), value);
  }

  @Override
  public final void setBytes(String name, byte[] value) throws SQLException {
    setBytes(indexOf(name), value);
  }

  @Override
  public final void setDate(String name, Date value) throws SQLException {
    setDate(indexOf(name), value);
  }

  @Override
  public final void setTime(String name, Time value) throws SQLException {
    setTime(indexOf(name), value);
  }

  @Override
  public final void setTimestamp(String name, Timestamp value) throws SQLException {
    setTimestamp(indexOf(name), value);
  }

  @Override
  public final void setAsciiStream(String name, InputStream value, int length) throws SQLException {
    setAsciiStream(indexOf(name), value, length);
  }

  @Override
  public final void setBinaryStream(String name, InputStream value, int length)
      throws SQLException {
    setBinaryStream(indexOf(name), value, length);
  }

  @Override
  public final void setObject(String name, Object value, int type, int scale) throws SQLException {
    setObject(indexOf(name), value, type, scale);
  }

  @Override
  public final void setObject(String name, Object value, int type) throws SQLException {
    setObject(indexOf(name), value, type);
  }

  @Override
  public final void setObject(String name, Object value) throws SQLException {
    setObject(indexOf(name), value);
  }

  @Override
  public final void setCharacterStream(String name, Reader value, int length) throws SQLException {
    setCharacterStream(indexOf(name), value, length);
  }

  @Override
  public final void setDate(String name, Date value, Calendar calendar) throws SQLException {
    setDate(indexOf(name), value, calendar);
  }

  @Override
  public final void setTime(String name, Time value, Calendar calendar) throws SQLException {
    setTime(indexOf(name), value, calendar);
  }

  @Override
  public final void setTimestamp(String name, Timestamp value, Calendar calendar)
      throws SQLException {
    setTimestamp(indexOf(name), value, calendar);
  }

  @Override
  public final void setNull(String name, int jdbcType, String typeName) throws SQLException {
    setNull(indexOf(name), jdbcType, typeName);
  }

  @Override
  public final void setRowId(String name, RowId value) throws SQLException {
    setRowId(indexOf(name), value);
  }

  @Override
  public final void setNString(String name, String value) throws SQLException {
    setNString(indexOf(name), value);
  }

  @Override
  public final void setNCharacterStream(String name, Reader value, long length)
      throws SQLException {
    setNCharacterStream(indexOf(name), value, length);
  }

  @Override
  public final void setNClob(String name, NClob value) throws SQLException {
    setNClob(indexOf(name), value);
  }

  @Override
  public final void setClob(String name, Reader value, long length) throws SQLException {
    setClob(indexOf(name), value, length);
  }

  @Override
  public final void setBlob(String name, InputStream value, long length) throws SQLException {
    setBlob(indexOf(name), value, length);
  }

  @Override
  public final void setNClob(String name, Reader value, long length) throws SQLException {
    setNClob(indexOf(name), value, length);
  }

  @Override
  public final void setSQLXML(String name, SQLXML value) throws SQLException {
    setSQLXML(indexOf(name), value);
  }

  @Override
  public final void setBlob(String name, Blob value) throws SQLException {
    setBlob(indexOf(name), value);
  }

  @Override
  public final void setClob(String name, Clob value) throws SQLException {
    setClob(indexOf(name), value);
  }

  @Override
  public final void setAsciiStream(String name, InputStream value, long length)
      throws SQLException {
    setAsciiStream(indexOf(name), value, length);
  }

  @Override
  public final void setBinaryStream(String name, InputStream value, long length)
      throws SQLException {
    setBinaryStream(indexOf(name), value, length);
  }

  @Override
  public final void setCharacterStream(String name, Reader value, long length) throws SQLException {
    setCharacterStream(indexOf(name), value, length);
  }

  @Override
  public final void setAsciiStream(String name, InputStream value) throws SQLException {
    setAsciiStream(indexOf(name), value);
  }

  @Override
  public final void setBinaryStream(String name, InputStream value) throws SQLException {
    setBinaryStream(indexOf(name), value);
  }

  @Override
  public final void setCharacterStream(String name, Reader value) throws SQLException {
    setCharacterStream(indexOf(name), value);
  }

  @Override
  public final void setNCharacterStream(String name, Reader value) throws SQLException {
    setNCharacterStream(indexOf(name), value);
  }

  @Override
  public final void setClob(String name, Reader value) throws SQLException {
    setClob(indexOf(name), value);
  }

  @Override
  public final void setBlob(String name, InputStream value) throws SQLException {
    setBlob(indexOf(name), value);
  }

  @Override
  public final void setNClob(String name, Reader value) throws SQLException {
    setNClob(indexOf(name), value);
  }

  @Override
  public final void setObject(String name, Object value, SQLType type, int scale)
      throws SQLException {
    setObject(indexOf(name), value, type, scale);
  }

  @Override
  public final void setObject(String name, Object value, SQLType type) throws SQLException {
    setObject(indexOf(name), value, type);
  }
}
