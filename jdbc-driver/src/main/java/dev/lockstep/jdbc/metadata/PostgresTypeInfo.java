package dev.lockstep.jdbc.metadata;

import dev.lockstep.jdbc.metadata.PostgresType.Kind;
import java.sql.DatabaseMetaData;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What pgjdbc says about a {@link PostgresType} in the metadata of a database. */
final class PostgresTypeInfo {
  private static final long NUMERIC_DIGITS_MAX = 1_000;
  private static final long CHARACTERS_MAX = 10 << 20;

  /** The types of {@code getTypeInfo}, of which the closest to its JDBC type comes first. */
  private static final List<String> LISTED =
      List.of(
          ("bool int8 bigserial bytea bpchar numeric int4 serial int2 smallserial float4 float8"
                  + " text varchar date time timestamp timestamptz json interval uuid jsonb")
              .split(" "));

  /** The further types of {@code getTypeInfo}, of which the driver knows only the names. */
  static final List<String> OBJECTS =
      List.of(
          "inet",
          "cidr",
          "int4range",
          "int8range",
          "numrange",
          "daterange",
          "tsrange",
          "tstzrange");

  /** The further names of the catalog that are no {@linkplain DeclaredType#isObject objects}. */
  private static final Set<String> UNLISTED =
      Set.of("any", "oid", "point", "record", "trigger", "xml");

  private static final Set<Kind> NUMBERS =
      EnumSet.of(Kind.SMALLINT, Kind.INTEGER, Kind.BIGINT, Kind.NUMERIC, Kind.REAL, Kind.DOUBLE);
  private static final Set<Kind> WITH_SECONDS =
      EnumSet.of(Kind.TIME, Kind.TIMESTAMP, Kind.TIMESTAMPTZ, Kind.INTERVAL);
  private static final Set<Kind> STRINGS = EnumSet.of(Kind.CHAR, Kind.TEXT, Kind.BYTES);

  private PostgresTypeInfo() {}

  /**
   * Returns a built-in type.
   *
   * @param name PostgreSQL's internal name, such as {@code int4}, or {@code _int4} for an array
   * @param arguments such as {@code (10,2)}, or empty
   */
  static PostgresType builtIn(String name, String arguments) {
    String element = name.startsWith("_") ? name.substring(1) : name;
    DeclaredType type =
        LISTED.contains(element) || UNLISTED.contains(element)
            ? StandardTypes.of(element + arguments)
            : DeclaredType.object(element);
    return PostgresType.of(name.startsWith("_") ? type.asArray() : type);
  }

  /** Returns an enum, or an array of one. */
  static PostgresType ofEnum(String name, boolean isArray) {
    return new PostgresType(isArray ? Kind.ARRAY : Kind.TEXT, name, Integer.MAX_VALUE, 0);
  }

  /** Returns the built-in types, and their arrays. */
  static Stream<PostgresType> listed() {
    List<String> all = Stream.concat(LISTED.stream(), OBJECTS.stream()).toList();
    return Stream.concat(
            all.stream(),
            all.stream().filter(name -> !name.endsWith("serial")).map(name -> "_" + name))
        .map(name -> builtIn(name, ""));
  }

  /** Returns the type of a column whose default comes from a sequence. */
  static PostgresType asSerial(PostgresType type) {
    return switch (type.kind()) {
      case SMALLINT -> builtIn("smallserial", "");
      case INTEGER -> builtIn("serial", "");
      case BIGINT -> builtIn("bigserial", "");
      default -> type;
    };
  }

  /** Returns DECIMAL_DIGITS, which is null for a decimal of any scale. */
  static Long digits(PostgresType type) {
    return type.kind() == Kind.NUMERIC && type.precision() == 0 ? null : (Long) (long) type.scale();
  }

  /** Returns CHAR_OCTET_LENGTH, or null for a type that holds neither text nor bytes. */
  static Long octets(PostgresType type) {
    return STRINGS.contains(type.kind()) ? (Long) (long) type.precision() : null;
  }

  /** Returns the row of {@code getTypeInfo}. */
  static Object[] row(PostgresType type) {
    Kind kind = type.kind();
    boolean isNumber = NUMBERS.contains(kind);
    boolean hasNoCase =
        isNumber || WITH_SECONDS.contains(kind) || kind == Kind.BOOLEAN || kind == Kind.DATE;
    long scaleMax = kind == Kind.NUMERIC ? NUMERIC_DIGITS_MAX : 0;
    long precisionMax =
        type.name().matches("_?(bpchar|varchar)")
            ? CHARACTERS_MAX
            : WITH_SECONDS.contains(kind) ? type.scale() : scaleMax;
    return new Object[] {
      type.name(),
      (long) type.jdbcType(),
      precisionMax,
      isNumber ? null : "'",
      isNumber ? null : "'",
      null,
      (long) DatabaseMetaData.typeNullable,
      hasNoCase ? 0L : 1L,
      (long) DatabaseMetaData.typeSearchable,
      isNumber ? 0L : 1L,
      0L,
      type.isSerial() ? 1L : 0L,
      null,
      0L,
      scaleMax,
      null,
      null,
      10L
    };
  }
}
