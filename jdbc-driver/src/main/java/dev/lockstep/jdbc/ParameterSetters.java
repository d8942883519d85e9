package dev.lockstep.jdbc;

import dev.lockstep.jdbc.result.LockstepArray;
import dev.lockstep.jdbc.text.ArgumentCasts;
import dev.lockstep.jdbc.value.BoundTypes;
import dev.lockstep.jdbc.value.Moment;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.jdbc.value.Parameters;
import dev.lockstep.jdbc.value.PostgresMoments;
import dev.lockstep.jdbc.value.TypedParameters;
import dev.lockstep.protocol.BoundType;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.Calendar;

/** The setters of a prepared statement, which convert each value to one that can be sent. */
abstract class ParameterSetters extends UnsupportedPreparedStatement {
  ParameterSetters(LockstepConnection connection) {
    super(connection);
  }

  /**
   * Gives a parameter its converted value.
   *
   * @param type the class that the value had before, or null if that says nothing
   */
  abstract void set(int index, Object converted, Class<?> type) throws SQLException;

  /** Replaces the type that is sent with the value that was just set. */
  abstract void setType(int index, BoundType type);

  /** Like {@link #setType}, with the type that the value has as an instance of a class. */
  abstract void setTypeOf(int index, Class<?> given);

  private void set(int index, Object given) throws SQLException {
    set(index, given, null);
  }

  final MomentFormat moments() {
    return lockstepConnection().moments();
  }

  @Override
  public void setNull(int index, int jdbcType) throws SQLException {
    set(index, null, ArgumentCasts.classOf(jdbcType));
  }

  @Override
  public void setNull(int index, int jdbcType, String typeName) throws SQLException {
    set(index, null, ArgumentCasts.classOf(jdbcType));
  }

  @Override
  public void setBoolean(int index, boolean value) throws SQLException {
    setObject(index, value);
  }

  @Override
  public void setByte(int index, byte value) throws SQLException {
    set(index, (long) value, Byte.class);
  }

  @Override
  public void setShort(int index, short value) throws SQLException {
    set(index, (long) value, Short.class);
  }

  @Override
  public void setInt(int index, int value) throws SQLException {
    set(index, (long) value, Integer.class);
  }

  @Override
  public void setLong(int index, long value) throws SQLException {
    set(index, value, Long.class);
  }

  @Override
  public void setFloat(int index, float value) throws SQLException {
    setObject(index, value);
  }

  @Override
  public void setDouble(int index, double value) throws SQLException {
    setObject(index, value);
  }

  @Override
  public void setBigDecimal(int index, BigDecimal value) throws SQLException {
    setObject(index, value);
  }

  @Override
  public void setString(int index, String value) throws SQLException {
    set(index, value, String.class);
  }

  @Override
  public void setNString(int index, String value) throws SQLException {
    set(index, value, String.class);
  }

  @Override
  public void setBytes(int index, byte[] value) throws SQLException {
    set(index, value == null ? null : value.clone(), byte[].class);
  }

  @Override
  public void setDate(int index, Date value) throws SQLException {
    set(
        index,
        moments().hasSessionZone()
            ? PostgresMoments.of(value, moments())
            : Parameters.of(value, moments()),
        Date.class);
  }

  @Override
  public void setDate(int index, Date value, Calendar calendar) throws SQLException {
    if (value == null || calendar == null) {
      setDate(index, value);
      return;
    }
    MomentFormat there = moments().in(calendar);
    set(
        index,
        there.hasSessionZone()
            ? PostgresMoments.of(value, there.zone())
            : there.stored(Moment.local(value, there.zone()).toLocalDate()),
        Date.class);
  }

  @Override
  public void setTime(int index, Time value) throws SQLException {
    set(index, Parameters.of(value, moments()), Time.class);
  }

  @Override
  public void setTime(int index, Time value, Calendar calendar) throws SQLException {
    if (value == null || calendar == null) {
      setTime(index, value);
      return;
    }
    MomentFormat there = moments().in(calendar);
    set(index, there.stored(Moment.local(value, there.zone()).toLocalTime()), Time.class);
  }

  @Override
  public void setTimestamp(int index, Timestamp value) throws SQLException {
    setObject(index, value);
  }

  @Override
  public void setTimestamp(int index, Timestamp value, Calendar calendar) throws SQLException {
    if (value == null || calendar == null) {
      setTimestamp(index, value);
      return;
    }
    MomentFormat there = moments().in(calendar);
    if (there.hasSessionZone()) {
      set(index, PostgresMoments.of(value, there.zone()), Timestamp.class);
    } else {
      set(index, Parameters.of(value, there));
    }
  }

  @Override
  public void setObject(int index, Object value) throws SQLException {
    set(
        index,
        lockstepConnection().isStandardMode()
            ? TypedParameters.of(value, moments())
            : Parameters.of(value, moments()),
        value == null ? null : value.getClass());
    BoundType named = BoundTypes.namedBy(value);
    if (named != null) {
      setType(index, named);
    }
  }

  @Override
  public void setObject(int index, Object value, int jdbcType) throws SQLException {
    setObject(index, value, jdbcType, -1);
  }

  @Override
  public void setObject(int index, Object value, int jdbcType, int scale) throws SQLException {
    set(
        index,
        lockstepConnection().isStandardMode()
            ? TypedParameters.of(value, jdbcType, scale, moments())
            : Parameters.of(value, jdbcType, scale, moments()),
        ArgumentCasts.classOf(jdbcType));
    BoundType named = BoundTypes.namedBy(value);
    if (named != null) {
      setType(index, named);
    } else if (value != null && (jdbcType == Types.OTHER || jdbcType == Types.ARRAY)) {
      setTypeOf(index, value.getClass());
    }
  }

  @Override
  public void setObject(int index, Object value, SQLType type) throws SQLException {
    setObject(index, value, Parameters.number(type));
  }

  @Override
  public void setObject(int index, Object value, SQLType type, int scale) throws SQLException {
    setObject(index, value, Parameters.number(type), scale);
  }

  @Override
  public void setArray(int index, Array value) throws SQLException {
    LockstepArray.requireStandardMode(lockstepConnection().isStandardMode());
    setObject(index, value);
  }

  @Override
  public void setSQLXML(int index, SQLXML value) throws SQLException {
    setString(index, value == null ? null : value.getString());
  }

  @Override
  public void setURL(int index, URL value) throws SQLException {
    set(index, value == null ? null : value.toString());
  }

  @Override
  public void setBlob(int index, Blob value) throws SQLException {
    set(index, Parameters.of(value, moments()));
  }

  @Override
  public void setBlob(int index, InputStream value) throws SQLException {
    set(index, Parameters.ofStream(value, Parameters.TO_THE_END));
  }

  @Override
  public void setBlob(int index, InputStream value, long length) throws SQLException {
    set(index, Parameters.ofStream(value, Parameters.checkedLength(length)));
  }

  @Override
  public void setBinaryStream(int index, InputStream value) throws SQLException {
    set(index, Parameters.ofStream(value, Parameters.TO_THE_END));
  }

  @Override
  public void setBinaryStream(int index, InputStream value, int length) throws SQLException {
    set(index, Parameters.ofStream(value, Parameters.checkedLength(length)));
  }

  @Override
  public void setBinaryStream(int index, InputStream value, long length) throws SQLException {
    set(index, Parameters.ofStream(value, Parameters.checkedLength(length)));
  }

  @Override
  public void setAsciiStream(int index, InputStream value) throws SQLException {
    set(index, Parameters.ofAscii(value, Parameters.TO_THE_END));
  }

  @Override
  public void setAsciiStream(int index, InputStream value, int length) throws SQLException {
    set(index, Parameters.ofAscii(value, Parameters.checkedLength(length)));
  }

  @Override
  public void setAsciiStream(int index, InputStream value, long length) throws SQLException {
    set(index, Parameters.ofAscii(value, Parameters.checkedLength(length)));
  }

  /** Reads the stream as UTF-8, like {@link #setAsciiStream}. */
  @Override
  @Deprecated
  public void setUnicodeStream(int index, InputStream value, int length) throws SQLException {
    setAsciiStream(index, value, length);
  }

  @Override
  public void setCharacterStream(int index, Reader value) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.TO_THE_END));
  }

  @Override
  public void setCharacterStream(int index, Reader value, int length) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.checkedLength(length)));
  }

  @Override
  public void setCharacterStream(int index, Reader value, long length) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.checkedLength(length)));
  }

  @Override
  public void setNCharacterStream(int index, Reader value) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.TO_THE_END));
  }

  @Override
  public void setNCharacterStream(int index, Reader value, long length) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.checkedLength(length)));
  }

  @Override
  public void setClob(int index, Clob value) throws SQLException {
    set(index, Parameters.of(value, moments()));
  }

  @Override
  public void setClob(int index, Reader value) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.TO_THE_END));
  }

  @Override
  public void setClob(int index, Reader value, long length) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.checkedLength(length)));
  }

  @Override
  public void setNClob(int index, NClob value) throws SQLException {
    set(index, Parameters.of(value, moments()));
  }

  @Override
  public void setNClob(int index, Reader value) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.TO_THE_END));
  }

  @Override
  public void setNClob(int index, Reader value, long length) throws SQLException {
    set(index, Parameters.ofReader(value, Parameters.checkedLength(length)));
  }
}
