package dev.lockstep.jdbc.metadata;

import java.sql.DatabaseMetaData;
import java.sql.Types;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A type of {@code information_schema}, as pgjdbc describes it in the metadata of a database.
 *
 * @param name PostgreSQL's internal name, such as {@code int4}, or {@code _int4} for an array
 * @param isEnum whether a user has defined the type
 * @param size the declared number of characters or digits, or null
 * @param scale the declared number of digits after the point, or null
 */
record PostgresColumnType(String name, boolean isEnum, Long size, Long scale) {
  private static final long UNLIMITED = Integer.MAX_VALUE;
  private static final long SECOND_DIGITS = 6;
  private static final long NUMERIC_DIGITS_MAX = 1_000;
  private static final long CHARACTERS_MAX = 10 << 20;

  /** The types of {@code getTypeInfo}, of which the closest to its JDBC type comes first. */
  private static final List<String> LISTED =
      List.of(
          ("bool int8 bigserial bytea bpchar numeric int4 serial int2 smallserial float4 float8"
               + " text varchar date time timestamp timestamptz json interval uuid jsonb")
              .split(" "));

  private static final Set<Integer> NUMBERS =
      Set.of(Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.NUMERIC, Types.REAL, Types.DOUBLE);

  static PostgresColumnType named(String name) {
    return new PostgresColumnType(name, false, null, null);
  }

  /** Returns the built-in types, and their arrays. */
  static Stream<PostgresColumnType> builtIn() {
    return Stream.concat(
            LISTED.stream(),
            LISTED.stream().filter(name -> !name.endsWith("serial")).map(name -> "_" + name))
        .map(PostgresColumnType::named);
  }

  /** Returns the type of an integer column whose default comes from a sequence. */
  PostgresColumnType asSerial() {
    return switch (name) {
      case "int2" -> named("smallserial");
      case "int4" -> named("serial");
      case "int8" -> named("bigserial");
      default -> this;
    };
  }

  long jdbcType() {
    if (isEnum) {
      return Types.VARCHAR;
    }
    return switch (name) {
      case "bool" -> Types.BIT;
      case "int2", "smallserial" -> Types.SMALLINT;
      case "int4", "serial" -> Types.INTEGER;
      case "int8", "bigserial", "oid" -> Types.BIGINT;
      case "numeric" -> Types.NUMERIC;
      case "float4" -> Types.REAL;
      case "float8" -> Types.DOUBLE;
      case "bpchar" -> Types.CHAR;
      case "text", "varchar" -> Types.VARCHAR;
      case "bytea" -> Types.BINARY;
      case "date" -> Types.DATE;
      case "time" -> Types.TIME;
      case "timestamp", "timestamptz" -> Types.TIMESTAMP;
      case "xml" -> Types.SQLXML;
      default -> name.startsWith("_") ? Types.ARRAY : Types.OTHER;
    };
  }

  private String element() {
    return jdbcType() == Types.ARRAY ? name.substring(1) : name;
  }

  /** Returns COLUMN_SIZE, which for dates and times is the length of the longest text. */
  long columnSize() {
    return switch (element()) {
      case "bool" -> 1;
      case "int2", "smallserial" -> 5;
      case "int4", "serial" -> 10;
      case "int8", "bigserial" -> 19;
      case "float4" -> 8;
      case "float8" -> 17;
      case "numeric" -> size == null ? 0 : size;
      case "date" -> 13;
      case "time" -> 8 + fractionLength();
      case "timestamp" -> 22 + fractionLength();
      case "timestamptz" -> 28 + fractionLength();
      case "interval" -> 49;
      default -> size == null ? UNLIMITED : size;
    };
  }

  private long fractionLength() {
    return digits() == 0 ? 0 : Math.max(digits(), 2) + 1;
  }

  /** Returns DECIMAL_DIGITS, which is null for a decimal of any scale. */
  Long digits() {
    return switch (element()) {
      case "float4", "float8" -> (Long) columnSize();
      case "numeric" -> scale;
      default -> (Long) (!hasSeconds() ? 0 : scale == null ? SECOND_DIGITS : scale);
    };
  }

  private boolean hasSeconds() {
    return element().matches("time|timestamp(tz)?|interval");
  }

  /** Returns CHAR_OCTET_LENGTH, or null for a type that holds neither text nor bytes. */
  Long octets() {
    return jdbcType() == Types.CHAR || jdbcType() == Types.VARCHAR || jdbcType() == Types.BINARY
        ? (Long) columnSize()
        : null;
  }

  /** Returns the row of {@code getTypeInfo}. */
  Object[] info() {
    boolean isNumber = NUMBERS.contains((int) jdbcType());
    boolean isPlain = isNumber || name.matches("bool|date|time|timestamp(tz)?|interval");
    long scaleMax = name.equals("numeric") ? NUMERIC_DIGITS_MAX : 0;
    long precisionMax =
        element().matches("bpchar|varchar")
            ? CHARACTERS_MAX
            : hasSeconds() ? SECOND_DIGITS : scaleMax;
    return new Object[] {
      name,
      jdbcType(),
      precisionMax,
      isNumber ? null : "'",
      isNumber ? null : "'",
      null,
      (long) DatabaseMetaData.typeNullable,
      isPlain ? 0L : 1L,
      (long) DatabaseMetaData.typeSearchable,
      isNumber ? 0L : 1L,
      0L,
      name.endsWith("serial") ? 1L : 0L,
      null,
      0L,
      scaleMax,
      null,
      null,
      10L
    };
  }
}
