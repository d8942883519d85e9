package dev.lockstep.jdbc;

import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;
import java.util.Map;

/** The getters of a callable statement. They read the row that the call has returned. */
abstract class CallGetters extends CallSetters {
  CallGetters(LockstepConnection connection, String sql) throws SQLException {
    super(connection, sql);
  }

  /** Returns the last call's row, whose labels are the names of the OUT parameters. */
  abstract ResultSet outputs() throws SQLException;

  /** Returns the column of {@link #outputs} that holds a marker's value. */
  abstract int columnOf(int index) throws SQLException;

  @Override
  public final boolean wasNull() throws SQLException {
    return outputs().wasNull();
  }

  @Override
  public final String getString(int index) throws SQLException {
    return outputs().getString(columnOf(index));
  }

  @Override
  public final boolean getBoolean(int index) throws SQLException {
    return outputs().getBoolean(columnOf(index));
  }

  @Override
  public final byte getByte(int index) throws SQLException {
    return outputs().getByte(columnOf(index));
  }

  @Override
  public final short getShort(int index) throws SQLException {
    return outputs().getShort(columnOf(index));
  }

  @Override
  public final int getInt(int index) throws SQLException {
    return outputs().getInt(columnOf(index));
  }

  @Override
  public final long getLong(int index) throws SQLException {
    return outputs().getLong(columnOf(index));
  }

  @Override
  public final float getFloat(int index) throws SQLException {
    return outputs().getFloat(columnOf(index));
  }

  @Override
  public final double getDouble(int index) throws SQLException {
    return outputs().getDouble(columnOf(index));
  }

  @Deprecated
  @Override
  public final BigDecimal getBigDecimal(int index, int scale) throws SQLException {
    return outputs().getBigDecimal(columnOf(index), scale);
  }

  @Override
  public final byte[] getBytes(int index) throws SQLException {
    return outputs().getBytes(columnOf(index));
  }

  @Override
  public final Date getDate(int index) throws SQLException {
    return outputs().getDate(columnOf(index));
  }

  @Override
  public final Time getTime(int index) throws SQLException {
    return outputs().getTime(columnOf(index));
  }

  @Override
  public final Timestamp getTimestamp(int index) throws SQLException {
    return outputs().getTimestamp(columnOf(index));
  }

  @Override
  public final Object getObject(int index) throws SQLException {
    return outputs().getObject(columnOf(index));
  }

  @Override
  public final BigDecimal getBigDecimal(int index) throws SQLException {
    return outputs().getBigDecimal(columnOf(index));
  }

  @Override
  public final Object getObject(int index, Map<String, Class<?>> types) throws SQLException {
    return outputs().getObject(columnOf(index), types);
  }

  @Override
  public final Ref getRef(int index) throws SQLException {
    return outputs().getRef(columnOf(index));
  }

  @Override
  public final Blob getBlob(int index) throws SQLException {
    return outputs().getBlob(columnOf(index));
  }

  @Override
  public final Clob getClob(int index) throws SQLException {
    return outputs().getClob(columnOf(index));
  }

  @Override
  public final Array getArray(int index) throws SQLException {
    return outputs().getArray(columnOf(index));
  }

  @Override
  public final Date getDate(int index, Calendar calendar) throws SQLException {
    return outputs().getDate(columnOf(index), calendar);
  }

  @Override
  public final Time getTime(int index, Calendar calendar) throws SQLException {
    return outputs().getTime(columnOf(index), calendar);
  }

  @Override
  public final Timestamp getTimestamp(int index, Calendar calendar) throws SQLException {
    return outputs().getTimestamp(columnOf(index), calendar);
  }

  @Override
  public final URL getURL(int index) throws SQLException {
    return outputs().getURL(columnOf(index));
  }

  @Override
  public final String getString(String name) throws SQLException {
    return outputs().getString(name);
  }

  @Override
  public final boolean getBoolean(String name) throws SQLException {
    return outputs().getBoolean(name);
  }

  @Override
  public final byte getByte(String name) throws SQLException {
    return outputs().getByte(name);
  }

  @Override
  public final short getShort(String name) throws SQLException {
    return outputs().getShort(name);
  }

  @Override
  public final int getInt(String name) throws SQLException {
    return outputs().getInt(name);
  }

  @Override
  public final long getLong(String name) throws SQLException {
    return outputs().getLong(name);
  }

  @Override
  public final float getFloat(String name) throws SQLException {
    return outputs().getFloat(name);
  }

  @Override
  public final double getDouble(String name) throws SQLException {
    return outputs().getDouble(name);
  }

  @Override
  public final byte[] getBytes(String name) throws SQLException {
    return outputs().getBytes(name);
  }

  @Override
  public final Date getDate(String name) throws SQLException {
    return outputs().getDate(name);
  }

  @Override
  public final Time getTime(String name) throws SQLException {
    return outputs().getTime(name);
  }

  @Override
  public final Timestamp getTimestamp(String name) throws SQLException {
    return outputs().getTimestamp(name);
  }

  @Override
  public final Object getObject(String name) throws SQLException {
    return outputs().getObject(name);
  }

  @Override
  public final BigDecimal getBigDecimal(String name) throws SQLException {
    return outputs().getBigDecimal(name);
  }

  @Override
  public final Object getObject(String name, Map<String, Class<?>> types) throws SQLException {
    return outputs().getObject(name, types);
  }

  @Override
  public final Ref getRef(String name) throws SQLException {
    return outputs().getRef(name);
  }

  @Override
  public final Blob getBlob(String name) throws SQLException {
    return outputs().getBlob(name);
  }

  @Override
  public final Clob getClob(String name) throws SQLException {
    return outputs().getClob(name);
  }

  @Override
  public final Array getArray(String name) throws SQLException {
    return outputs().getArray(name);
  }

  @Override
  public final Date getDate(String name, Calendar calendar) throws SQLException {
    return outputs().getDate(name, calendar);
  }

  @Override
  public final Time getTime(String name, Calendar calendar) throws SQLException {
    return outputs().getTime(name, calendar);
  }

  @Override
  public final Timestamp getTimestamp(String name, Calendar calendar) throws SQLException {
    return outputs().getTimestamp(name, calendar);
  }

  @Override
  public final URL getURL(String name) throws SQLException {
    return outputs().getURL(name);
  }

  @Override
  public final RowId getRowId(int index) throws SQLException {
    return outputs().getRowId(columnOf(index));
  }

  @Override
  public final RowId getRowId(String name) throws SQLException {
    return outputs().getRowId(name);
  }

  @Override
  public final NClob getNClob(int index) throws SQLException {
    return outputs().getNClob(columnOf(index));
  }

  @Override
  public final NClob getNClob(String name) throws SQLException {
    return outputs().getNClob(name);
  }

  @Override
  public final SQLXML getSQLXML(int index) throws SQLException {
    return outputs().getSQLXML(columnOf(index));
  }

  @Override
  public final SQLXML getSQLXML(String name) throws SQLException {
    return outputs().getSQLXML(name);
  }

  @Override
  public final String getNString(int index) throws SQLException {
    return outputs().getNString(columnOf(index));
  }

  @Override
  public final String getNString(String name) throws SQLException {
    return outputs().getNString(name);
  }

  @Override
  public final Reader getNCharacterStream(int index) throws SQLException {
    return outputs().getNCharacterStream(columnOf(index));
  }

  @Override
  public final Reader getNCharacterStream(String name) throws SQLException {
    return outputs().getNCharacterStream(name);
  }

  @Override
  public final Reader getCharacterStream(int index) throws SQLException {
    return outputs().getCharacterStream(columnOf(index));
  }

  @Override
  public final Reader getCharacterStream(String name) throws SQLException {
    return outputs().getCharacterStream(name);
  }

  @Override
  public final <T> T getObject(int index, Class<T> type) throws SQLException {
    return outputs().getObject(columnOf(index), type);
  }

  @Override
  public final <T> T getObject(String name, Class<T> type) throws SQLException {
    return outputs().getObject(name, type);
  }
}
