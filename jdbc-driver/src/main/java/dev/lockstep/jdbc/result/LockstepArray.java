package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DeclaredType;
import dev.lockstep.jdbc.metadata.PostgresType;
import dev.lockstep.jdbc.metadata.StandardTypes;
import dev.lockstep.jdbc.value.ArrayLiteral;
import dev.lockstep.jdbc.value.Cell;
import dev.lockstep.jdbc.value.Conversions;
import dev.lockstep.jdbc.value.Instants;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.jdbc.value.Parameters;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * An SQL array in memory. Its elements are converted like the values of a column, and stay readable
 * after the connection is closed.
 */
public final class LockstepArray implements Array, ArrayLiteral.Source {
  private final OwningConnection connection;
  private final MomentFormat moments;
  private final DeclaredType elementType;
  private final List<Column> columns;

  /** The array's text; null after {@link #free}. */
  private String literal;

  LockstepArray(OwningConnection connection, String elementTypeName, String literal) {
    this(
        connection,
        connection.moments().in(connection.moments().localZone()),
        elementTypeName,
        literal);
  }

  private LockstepArray(
      OwningConnection connection, MomentFormat moments, String elementTypeName, String literal) {
    this.connection = connection;
    this.moments = moments;
    this.elementType = StandardTypes.of(elementTypeName);
    this.columns =
        List.of(new Column("INDEX", "", "INTEGER"), new Column("VALUE", "", elementTypeName));
    this.literal = literal;
  }

  /** Returns an array of the given elements. Instants in an array of dates become their days. */
  public static LockstepArray of(
      OwningConnection connection, String elementTypeName, Object[] elements) throws SQLException {
    Object[] converted =
        StandardTypes.of(elementTypeName).jdbcType() == Types.DATE
            ? Arrays.stream(elements).map(Instants::asDay).toArray()
            : elements;
    return new LockstepArray(
        connection, elementTypeName, ArrayLiteral.format(converted, connection.moments()));
  }

  /** Converts an array's text to a Java array, where the column's type is not known. */
  public static <T> T elementsOf(String literal, Class<T> arrayType, MomentFormat moments)
      throws SQLException {
    return new LockstepArray(null, moments, "TEXT", literal).as(arrayType);
  }

  public static void requireStandardMode(boolean standardMode) throws SQLException {
    if (!standardMode) {
      throw DriverSqlState.NOT_SUPPORTED.exception(
          "arrays are not supported in SQLite's mode; use json_each(?), or the standard mode");
    }
  }

  @Override
  public String literal() throws SQLException {
    if (literal == null) {
      throw DriverSqlState.OBJECT_CLOSED.exception("the array was freed");
    }
    return literal;
  }

  @Override
  public String getBaseTypeName() {
    return postgresType().name();
  }

  @Override
  public int getBaseType() {
    return postgresType().jdbcType();
  }

  private PostgresType postgresType() {
    return PostgresType.ofResult(elementType);
  }

  @Override
  public Object getArray() throws SQLException {
    return getArray(1, Integer.MAX_VALUE);
  }

  @Override
  public Object getArray(Map<String, Class<?>> map) throws SQLException {
    return getArray();
  }

  @Override
  public Object getArray(long index, int count) throws SQLException {
    return toArray(elementClass(), rows(index, count));
  }

  @Override
  public Object getArray(long index, int count, Map<String, Class<?>> map) throws SQLException {
    return getArray(index, count);
  }

  @Override
  public ResultSet getResultSet() throws SQLException {
    return getResultSet(1, Integer.MAX_VALUE);
  }

  @Override
  public ResultSet getResultSet(Map<String, Class<?>> map) throws SQLException {
    return getResultSet();
  }

  @Override
  public ResultSet getResultSet(long index, int count) throws SQLException {
    List<Object[]> rows = rows(index, count);
    for (Object[] row : rows) {
      row[1] = row[1] == null ? null : stored((String) row[1]);
    }
    return connection.resultOf(columns, rows);
  }

  @Override
  public ResultSet getResultSet(long index, int count, Map<String, Class<?>> map)
      throws SQLException {
    return getResultSet(index, count);
  }

  @Override
  public void free() {
    literal = null;
  }

  @Override
  public String toString() {
    return String.valueOf(literal);
  }

  /** Returns this object, or its elements if the class is that of a Java array. */
  <T> T as(Class<T> type) throws SQLException {
    return type.cast(
        type.isArray() ? toArray(type.getComponentType(), rows(1, Integer.MAX_VALUE)) : this);
  }

  private Object toArray(Class<?> component, List<Object[]> rows) throws SQLException {
    Class<?> boxed =
        component == Object.class
            ? elementClass()
            : MethodType.methodType(component).wrap().returnType();
    Object array = java.lang.reflect.Array.newInstance(component, rows.size());
    RowReader row = new RowReader(RowBatch.of(rows), columns.size());
    Cell cell = new Cell(columns, index -> columns.get(index).label());
    for (int i = 0; row.next(); i++) {
      cell.at(row, 1, elementType);
      Object value =
          boxed == byte[].class && cell.value() instanceof String text
              ? bytes(text)
              : Conversions.toClass(cell, boxed, moments);
      if (value == null && component.isPrimitive()) {
        throw DriverSqlState.INVALID_CAST.exception(component + "[] cannot hold the array's NULL");
      }
      java.lang.reflect.Array.set(array, i, value);
    }
    return array;
  }

  private Class<?> elementClass() {
    return switch (elementType.jdbcType()) {
      case Types.BOOLEAN -> Boolean.class;
      case Types.TINYINT, Types.SMALLINT -> Short.class;
      case Types.INTEGER -> Integer.class;
      case Types.BIGINT -> Long.class;
      case Types.DOUBLE -> Double.class;
      case Types.DECIMAL, Types.NUMERIC -> BigDecimal.class;
      case Types.DATE -> Date.class;
      case Types.TIME -> Time.class;
      case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> Timestamp.class;
      case Types.BINARY, Types.VARBINARY, Types.BLOB -> byte[].class;
      default -> elementType.name().equalsIgnoreCase("UUID") ? UUID.class : String.class;
    };
  }

  /** Returns at most {@code count} pairs of an index and a text. */
  private List<Object[]> rows(long index, int count) throws SQLException {
    List<String> elements = ArrayLiteral.parse(literal());
    if (index < 1 || index > elements.size() + 1 || count < 0) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "cannot read " + count + " elements from index " + index + " of " + elements.size());
    }
    List<Object[]> rows = new ArrayList<>();
    for (int i = (int) index; i <= elements.size() && rows.size() < count; i++) {
      rows.add(new Object[] {(long) i, elements.get(i - 1)});
    }
    return rows;
  }

  private static byte[] bytes(String text) {
    return text.matches("\\\\x(?:\\p{XDigit}{2})*+")
        ? HexFormat.of().parseHex(text, 2, text.length())
        : text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the value that a column of the element type would hold for a text. */
  private Object stored(String text) throws SQLException {
    if (elementClass() == byte[].class) {
      return bytes(text);
    } else if (elementType.isNumber() && text.endsWith("Infinity")) {
      return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    } else if (elementType.isNumber() || elementType.jdbcType() == Types.BOOLEAN) {
      Object number = Parameters.of(text, elementType.jdbcType(), -1, connection.moments());
      return number instanceof Number ? number : text;
    }
    return text;
  }
}
