package dev.lockstep.jdbc.metadata;

import java.sql.Types;
import java.util.Locale;

/**
 * A type as pgjdbc describes it.
 *
 * @param name the name in {@code pg_type}, such as {@code int4} or {@code _text}, or else {@code
 *     serial} and the like
 * @param precision digits or characters
 */
public record PostgresType(Kind kind, String name, int precision, int scale) {
  /** The types that share a JDBC type, a Java class and a text format. */
  public enum Kind {
    BOOLEAN(Types.BIT, "java.lang.Boolean"),
    SMALLINT(Types.SMALLINT, "java.lang.Integer"),
    INTEGER(Types.INTEGER, "java.lang.Integer"),
    BIGINT(Types.BIGINT, "java.lang.Long"),
    NUMERIC(Types.NUMERIC, "java.math.BigDecimal"),
    REAL(Types.REAL, "java.lang.Float"),
    DOUBLE(Types.DOUBLE, "java.lang.Double"),
    CHAR(Types.CHAR, "java.lang.String"),
    /** Also an enum. */
    TEXT(Types.VARCHAR, "java.lang.String"),
    BYTES(Types.BINARY, "[B"),
    DATE(Types.DATE, "java.sql.Date"),
    TIME(Types.TIME, "java.sql.Time"),
    TIMESTAMP(Types.TIMESTAMP, "java.sql.Timestamp"),
    TIMESTAMPTZ(Types.TIMESTAMP, "java.sql.Timestamp"),
    UUID(Types.OTHER, "java.util.UUID"),
    INTERVAL(Types.OTHER, "org.postgresql.util.PGInterval"),
    /** JSON and the other types for which JDBC has no class. */
    OTHER(Types.OTHER, "org.postgresql.util.PGobject"),
    ARRAY(Types.ARRAY, "java.sql.Array"),
    /** Only the values have types, as in {@code SELECT ?}. */
    UNKNOWN(Types.VARCHAR, "java.lang.Object");

    private final int jdbcType;
    private final String className;

    Kind(int jdbcType, String className) {
      this.jdbcType = jdbcType;
      this.className = className;
    }
  }

  private static final int UNLIMITED = Integer.MAX_VALUE;
  private static final int SECOND_SCALE = 6;
  private static final PostgresType FLOAT8 = new PostgresType(Kind.DOUBLE, "float8", 17, 17);

  /** Returns the type of a result, in which nodes write FLOAT4 if they mean single precision. */
  public static PostgresType ofResult(DeclaredType type) {
    return switch (type.name()) {
      case "REAL" -> FLOAT8;
      case "REAL[]" -> FLOAT8.array();
      default -> of(type);
    };
  }

  /** Returns the type that a declaration means, given as {@link StandardTypes#of} reads it. */
  public static PostgresType of(DeclaredType type) {
    if (type.jdbcType() == Types.ARRAY) {
      String element = type.elementName();
      return of(type.isObject() ? DeclaredType.object(element) : StandardTypes.of(element)).array();
    }
    String name = type.name().toLowerCase(Locale.ROOT);
    if (type.isObject()) {
      return new PostgresType(Kind.OTHER, name, UNLIMITED, 0);
    } else if (name.endsWith("]")) {
      // An array of several dimensions, or one from before arrays were checked.
      return of(StandardTypes.of(name.substring(0, Math.max(0, name.indexOf('['))))).array();
    }
    int length = type.precision() > 0 ? type.precision() : UNLIMITED;
    return switch (name) {
      case "any" -> new PostgresType(Kind.UNKNOWN, "text", UNLIMITED, 0);
      case "smallserial", "serial2" -> new PostgresType(Kind.SMALLINT, "smallserial", 5, 0);
      case "serial", "serial4" -> new PostgresType(Kind.INTEGER, "serial", 10, 0);
      case "bigserial", "serial8" -> new PostgresType(Kind.BIGINT, "bigserial", 19, 0);
      case "oid" -> new PostgresType(Kind.BIGINT, name, 10, 0);
      case "real", "float4" -> new PostgresType(Kind.REAL, "float4", 8, 8);
      case "varchar", "character varying", "char varying", "nvarchar" ->
          new PostgresType(Kind.TEXT, "varchar", length, 0);
      case "char", "character", "nchar", "bpchar", "national char", "national character" ->
          new PostgresType(Kind.CHAR, "bpchar", length, 0);
      case "text", "clob" -> new PostgresType(Kind.TEXT, "text", UNLIMITED, 0);
      case "uuid" -> new PostgresType(Kind.UUID, name, UNLIMITED, 0);
      case "interval" -> new PostgresType(Kind.INTERVAL, name, 49, SECOND_SCALE);
      case "json",
          "jsonb",
          "citext",
          "inet",
          "cidr",
          "macaddr",
          "tsvector",
          "regclass",
          "regtype",
          "void" ->
          new PostgresType(Kind.OTHER, name, UNLIMITED, 0);
      default -> byJdbcType(type);
    };
  }

  private static PostgresType byJdbcType(DeclaredType type) {
    int fraction = type.scale() == 0 ? 0 : type.scale() + 1;
    return switch (type.jdbcType()) {
      case Types.BOOLEAN -> new PostgresType(Kind.BOOLEAN, "bool", 1, 0);
      case Types.TINYINT, Types.SMALLINT -> new PostgresType(Kind.SMALLINT, "int2", 5, 0);
      case Types.INTEGER -> new PostgresType(Kind.INTEGER, "int4", 10, 0);
      case Types.BIGINT -> new PostgresType(Kind.BIGINT, "int8", 19, 0);
      case Types.DECIMAL, Types.NUMERIC ->
          new PostgresType(Kind.NUMERIC, "numeric", type.precision(), type.scale());
      case Types.DOUBLE -> FLOAT8;
      case Types.BLOB, Types.BINARY, Types.VARBINARY ->
          new PostgresType(Kind.BYTES, "bytea", UNLIMITED, 0);
      case Types.DATE -> new PostgresType(Kind.DATE, "date", 13, 0);
      case Types.TIME -> new PostgresType(Kind.TIME, "time", 8 + fraction, type.scale());
      case Types.TIMESTAMP ->
          new PostgresType(Kind.TIMESTAMP, "timestamp", 22 + fraction, type.scale());
      case Types.TIMESTAMP_WITH_TIMEZONE ->
          new PostgresType(Kind.TIMESTAMPTZ, "timestamptz", 28 + fraction, type.scale());
      default -> new PostgresType(Kind.TEXT, type.name(), UNLIMITED, 0);
    };
  }

  private PostgresType array() {
    return new PostgresType(Kind.ARRAY, "_" + name, precision, scale);
  }

  /**
   * Returns an array, or a type that JDBC has no constant for, as a text type. Other types stay as
   * they are. The name must differ from that in {@code pg_type}, or DBeaver would go by that entry
   * and refuse to write the column. So it gets brackets or quotes, as SQL allows.
   */
  public PostgresType otherAsText() {
    if (kind == Kind.ARRAY) {
      return new PostgresType(Kind.TEXT, name.substring(1) + "[]", UNLIMITED, 0);
    }
    boolean isEnum = kind == Kind.TEXT && !name.equals("text") && !name.equals("varchar");
    return isEnum || jdbcType() == Types.OTHER
        ? new PostgresType(Kind.TEXT, '"' + name.replace("\"", "\"\"") + '"', UNLIMITED, 0)
        : this;
  }

  /** Returns a constant of {@link Types}. */
  public int jdbcType() {
    return kind.jdbcType;
  }

  /** Returns the name of the class that pgjdbc's {@code getObject} returns. */
  public String className() {
    return kind.className;
  }

  /** Whether a sequence fills the column. */
  public boolean isSerial() {
    return kind != Kind.TEXT && name.endsWith("serial");
  }
}
