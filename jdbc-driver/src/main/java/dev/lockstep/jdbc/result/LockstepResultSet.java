package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.cache.ResultLayout;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DeclaredType;
import dev.lockstep.jdbc.value.Cell;
import dev.lockstep.jdbc.value.Conversions;
import dev.lockstep.jdbc.value.FieldSize;
import dev.lockstep.jdbc.value.MemoryBlob;
import dev.lockstep.jdbc.value.MemoryClob;
import dev.lockstep.jdbc.value.MemoryXml;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.RowReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.Calendar;
import java.util.Map;

/**
 * The driver's result set. This class implements the column getters. Each getter calls {@link
 * #cell} to locate the value and to record whether it is NULL, and then converts the value with
 * {@link Conversions}. Not thread-safe, except for {@link #close}.
 */
public sealed class LockstepResultSet extends UpdatableResultSet implements SelfWrapper
    permits PostgresResultSet {
  private static final int UUID_LENGTH = 36;

  private final OwningStatement statement;
  private final MomentFormat moments;
  final ResultLayout layout;
  private final Cell cell;
  private final ColumnFacts facts;
  final FieldSize fieldSize;
  private LockstepResultSetMetaData metaData;

  private boolean wasNull;
  private volatile boolean closed;

  public LockstepResultSet(
      OwningStatement statement, RowStream rows, int fetchSize, MomentFormat moments) {
    this(
        statement,
        rows,
        fetchSize,
        moments,
        new ColumnFacts(null, null, 0, rows.columns()),
        false,
        null);
  }

  /**
   * Creates a result set.
   *
   * @param facts the source of column metadata
   * @param scrolls whether the result is scrollable, which keeps all rows in memory
   * @param editor applies row changes; null for a read-only result
   */
  public LockstepResultSet(
      OwningStatement statement,
      RowStream rows,
      int fetchSize,
      MomentFormat moments,
      ColumnFacts facts,
      boolean scrolls,
      RowEditor editor) {
    super(rows, fetchSize, scrolls, editor);
    this.statement = statement;
    this.moments = moments;
    this.facts = facts;
    this.cell = new Cell(rows.columns(), facts::nameInTable);
    this.fieldSize = statement == null ? FieldSize.UNLIMITED : statement.fieldSize();
    this.layout =
        statement == null
            ? new ResultLayout(rows.columns(), false)
            : statement.layoutOf(rows.columns());
  }

  // ---- column access

  final Cell cell(int column) throws SQLException {
    checkOpen();
    RowReader row = currentRow();
    if (column < 1 || column > layout.columnCount()) {
      throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
          "column " + column + " of " + layout.columnCount() + ", counted from 1");
    }
    cell.at(row, column - 1, layout.type(column - 1));
    wasNull = cell.isNull();
    return cell;
  }

  @Override
  public int findColumn(String label) throws SQLException {
    checkOpen();
    int index = label == null ? 0 : layout.find(label);
    if (index == 0) {
      throw DriverSqlState.UNKNOWN_COLUMN.exception(
          "there is no column '" + label + "' in the result");
    }
    return index;
  }

  @Override
  public boolean wasNull() throws SQLException {
    checkOpen();
    return wasNull;
  }

  // ---- getters by column index

  @Override
  public String getString(int column) throws SQLException {
    return fieldSize.fit(Conversions.toText(cell(column)), cell.type());
  }

  @Override
  public boolean getBoolean(int column) throws SQLException {
    return Conversions.toBoolean(cell(column));
  }

  @Override
  public byte getByte(int column) throws SQLException {
    return (byte) Conversions.toLong(cell(column), Byte.MIN_VALUE, Byte.MAX_VALUE);
  }

  @Override
  public short getShort(int column) throws SQLException {
    return (short) Conversions.toLong(cell(column), Short.MIN_VALUE, Short.MAX_VALUE);
  }

  @Override
  public int getInt(int column) throws SQLException {
    return Conversions.toInt(cell(column));
  }

  @Override
  public long getLong(int column) throws SQLException {
    return Conversions.toLong(cell(column));
  }

  @Override
  public float getFloat(int column) throws SQLException {
    return Conversions.toFloat(cell(column));
  }

  @Override
  public double getDouble(int column) throws SQLException {
    return Conversions.toDouble(cell(column));
  }

  @Override
  public BigDecimal getBigDecimal(int column) throws SQLException {
    return Conversions.toBigDecimal(cell(column));
  }

  @Override
  @Deprecated
  public BigDecimal getBigDecimal(int column, int scale) throws SQLException {
    return Conversions.toBigDecimal(cell(column), scale);
  }

  @Override
  public byte[] getBytes(int column) throws SQLException {
    return fieldSize.fit(Conversions.toBytes(cell(column)), cell.type());
  }

  @Override
  public Date getDate(int column) throws SQLException {
    return Conversions.toDate(cell(column), moments);
  }

  @Override
  public Date getDate(int column, Calendar calendar) throws SQLException {
    return Conversions.toDate(cell(column), moments, calendar);
  }

  @Override
  public Time getTime(int column) throws SQLException {
    return Conversions.toTime(cell(column), moments);
  }

  @Override
  public Time getTime(int column, Calendar calendar) throws SQLException {
    return Conversions.toTime(cell(column), moments, calendar);
  }

  @Override
  public Timestamp getTimestamp(int column) throws SQLException {
    Cell value = cell(column);
    return Conversions.toTimestamp(value, momentsOf(value));
  }

  @Override
  public Timestamp getTimestamp(int column, Calendar calendar) throws SQLException {
    if (calendar == null) {
      return getTimestamp(column);
    }
    return Conversions.toTimestamp(cell(column), moments.in(calendar));
  }

  /**
   * Returns the format for reading a value as an instant. In PostgreSQL's kind a DATE begins at
   * local midnight, so that the instant can be bound as the same day.
   */
  private MomentFormat momentsOf(Cell value) {
    boolean isLocalDay = value.type().jdbcType() == Types.DATE && isStandardMode();
    return isLocalDay ? moments.in(moments.localZone()) : moments;
  }

  private boolean isStandardMode() {
    return statement != null && statement.lockstepConnection().isStandardMode();
  }

  @Override
  public Object getObject(int column) throws SQLException {
    Object value = Conversions.toObject(cell(column), moments);
    if (cell.type().jdbcType() == Types.ARRAY) {
      return array(column);
    }
    if (value instanceof Boolean truth && facts.givesBooleansAsNumbers(column - 1)) {
      value = truth ? 1 : 0;
    }
    if (value instanceof Integer number && facts.givesLongs(column - 1)) {
      return number.longValue();
    }
    return value instanceof String text && text.length() == UUID_LENGTH && isUuid(cell.type())
        ? Conversions.uuidOrText(text)
        : fieldSize.fit(value, cell.type());
  }

  /**
   * Returns whether {@code getObject} returns UUID objects for a column of this type. True if the
   * declared type is UUID and the property {@code databaseProductName} names a database other than
   * SQLite. Applications written for other databases expect UUID objects.
   */
  private boolean isUuid(DeclaredType type) {
    return type.name().equalsIgnoreCase("UUID")
        && statement != null
        && statement.lockstepConnection().passesForAnother();
  }

  @Override
  public <T> T getObject(int column, Class<T> type) throws SQLException {
    boolean wantsArray =
        type == Array.class || (type != null && type.isArray() && type != byte[].class);
    if (wantsArray && isStandardMode()) {
      LockstepArray array = array(column);
      return array == null ? null : array.as(type);
    }
    Cell value = cell(column);
    return fieldSize.fit(Conversions.toClass(value, type, momentsOf(value)), value.type());
  }

  /**
   * Same as {@link #getObject(int)}. The type map is ignored, because SQLite has no user-defined
   * types.
   */
  @Override
  public Object getObject(int column, Map<String, Class<?>> map) throws SQLException {
    return getObject(column);
  }

  @Override
  public Array getArray(int column) throws SQLException {
    LockstepArray.requireStandardMode(isStandardMode());
    return array(column);
  }

  LockstepArray array(int column) throws SQLException {
    String literal = Conversions.toText(cell(column));
    return literal == null
        ? null
        : new LockstepArray(statement.lockstepConnection(), cell.type().elementName(), literal);
  }

  @Override
  public Blob getBlob(int column) throws SQLException {
    byte[] bytes = getBytes(column);
    return bytes == null ? null : new MemoryBlob(bytes);
  }

  @Override
  public Clob getClob(int column) throws SQLException {
    return getNClob(column);
  }

  @Override
  public NClob getNClob(int column) throws SQLException {
    String text = getString(column);
    return text == null ? null : new MemoryClob(text);
  }

  @Override
  public SQLXML getSQLXML(int column) throws SQLException {
    String text = getString(column);
    return text == null ? null : new MemoryXml(text);
  }

  @Override
  public String getNString(int column) throws SQLException {
    return getString(column);
  }

  @Override
  public InputStream getBinaryStream(int column) throws SQLException {
    byte[] bytes = getBytes(column);
    return bytes == null ? null : new ByteArrayInputStream(bytes);
  }

  @Override
  public InputStream getAsciiStream(int column) throws SQLException {
    String text = getString(column);
    return text == null ? null : new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public Reader getCharacterStream(int column) throws SQLException {
    String text = getString(column);
    return text == null ? null : new StringReader(text);
  }

  @Override
  public Reader getNCharacterStream(int column) throws SQLException {
    return getCharacterStream(column);
  }

  @Override
  public URL getURL(int column) throws SQLException {
    return Conversions.toUrl(cell(column));
  }

  /** Returns the text in UTF-8, like {@link #getAsciiStream}. */
  @Override
  @Deprecated
  public InputStream getUnicodeStream(int column) throws SQLException {
    return getAsciiStream(column);
  }

  // ---- getters by column label

  @Override
  public String getString(String label) throws SQLException {
    return getString(findColumn(label));
  }

  @Override
  public boolean getBoolean(String label) throws SQLException {
    return getBoolean(findColumn(label));
  }

  @Override
  public byte getByte(String label) throws SQLException {
    return getByte(findColumn(label));
  }

  @Override
  public short getShort(String label) throws SQLException {
    return getShort(findColumn(label));
  }

  @Override
  public int getInt(String label) throws SQLException {
    return getInt(findColumn(label));
  }

  @Override
  public long getLong(String label) throws SQLException {
    return getLong(findColumn(label));
  }

  @Override
  public float getFloat(String label) throws SQLException {
    return getFloat(findColumn(label));
  }

  @Override
  public double getDouble(String label) throws SQLException {
    return getDouble(findColumn(label));
  }

  @Override
  public BigDecimal getBigDecimal(String label) throws SQLException {
    return getBigDecimal(findColumn(label));
  }

  @Override
  @Deprecated
  public BigDecimal getBigDecimal(String label, int scale) throws SQLException {
    return getBigDecimal(findColumn(label), scale);
  }

  @Override
  public byte[] getBytes(String label) throws SQLException {
    return getBytes(findColumn(label));
  }

  @Override
  public Date getDate(String label) throws SQLException {
    return getDate(findColumn(label));
  }

  @Override
  public Date getDate(String label, Calendar calendar) throws SQLException {
    return getDate(findColumn(label), calendar);
  }

  @Override
  public Time getTime(String label) throws SQLException {
    return getTime(findColumn(label));
  }

  @Override
  public Time getTime(String label, Calendar calendar) throws SQLException {
    return getTime(findColumn(label), calendar);
  }

  @Override
  public Timestamp getTimestamp(String label) throws SQLException {
    return getTimestamp(findColumn(label));
  }

  @Override
  public Timestamp getTimestamp(String label, Calendar calendar) throws SQLException {
    return getTimestamp(findColumn(label), calendar);
  }

  @Override
  public Object getObject(String label) throws SQLException {
    return getObject(findColumn(label));
  }

  @Override
  public <T> T getObject(String label, Class<T> type) throws SQLException {
    return getObject(findColumn(label), type);
  }

  @Override
  public Object getObject(String label, Map<String, Class<?>> map) throws SQLException {
    return getObject(findColumn(label));
  }

  @Override
  public Array getArray(String label) throws SQLException {
    return getArray(findColumn(label));
  }

  @Override
  public Blob getBlob(String label) throws SQLException {
    return getBlob(findColumn(label));
  }

  @Override
  public Clob getClob(String label) throws SQLException {
    return getClob(findColumn(label));
  }

  @Override
  public NClob getNClob(String label) throws SQLException {
    return getNClob(findColumn(label));
  }

  @Override
  public SQLXML getSQLXML(String label) throws SQLException {
    return getSQLXML(findColumn(label));
  }

  @Override
  public String getNString(String label) throws SQLException {
    return getString(findColumn(label));
  }

  @Override
  public InputStream getBinaryStream(String label) throws SQLException {
    return getBinaryStream(findColumn(label));
  }

  @Override
  public InputStream getAsciiStream(String label) throws SQLException {
    return getAsciiStream(findColumn(label));
  }

  @Override
  public Reader getCharacterStream(String label) throws SQLException {
    return getCharacterStream(findColumn(label));
  }

  @Override
  public Reader getNCharacterStream(String label) throws SQLException {
    return getCharacterStream(findColumn(label));
  }

  @Override
  public URL getURL(String label) throws SQLException {
    return getURL(findColumn(label));
  }

  @Override
  @Deprecated
  public InputStream getUnicodeStream(String label) throws SQLException {
    return getUnicodeStream(findColumn(label));
  }

  // ---- about the result

  @Override
  public ResultSetMetaData getMetaData() throws SQLException {
    checkOpen();
    if (metaData == null) {
      metaData = LockstepResultSetMetaData.of(rows.columns(), facts);
    }
    return metaData;
  }

  /**
   * Returns the statement that produced this result set. Returns null for an empty result of {@code
   * getGeneratedKeys()}, which has no statement.
   */
  @Override
  public Statement getStatement() throws SQLException {
    checkOpen();
    return statement == null ? null : statement.seen();
  }

  public RowStream rows() {
    return rows;
  }

  public OwningStatement ownStatement() {
    return statement;
  }

  @Override
  public int getHoldability() throws SQLException {
    checkOpen();
    return HOLD_CURSORS_OVER_COMMIT;
  }

  @Override
  public SQLWarning getWarnings() throws SQLException {
    checkOpen();
    return null;
  }

  @Override
  public void clearWarnings() throws SQLException {
    checkOpen();
  }

  @Override
  public void close() throws SQLException {
    if (!closed) {
      closed = true;
      rows.close();
      if (statement != null) {
        statement.resultClosed(this);
      }
    }
  }

  @Override
  public boolean isClosed() {
    return closed || (statement != null && statement.isConnectionClosed());
  }

  @Override
  void checkOpen() throws SQLException {
    if (statement != null && statement.isConnectionClosed()) {
      throw DriverSqlState.CLOSED.exception("the result's connection is closed");
    }
    if (closed) {
      throw DriverSqlState.OBJECT_CLOSED.exception("the result is closed");
    }
  }

  @Override
  MomentFormat moments() {
    return moments;
  }

  @Override
  boolean roundsDecimals() {
    return statement != null && statement.lockstepConnection().roundsDecimals();
  }
}
