package dev.lockstep.jdbc.metadata;

import java.sql.Types;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JDBC type of a column, derived from the type name in its CREATE TABLE statement. SQLite gives
 * names such as DATE or BOOLEAN no specific meaning, but tools and ORMs expect the usual one.
 *
 * @param jdbcType a constant of {@link Types}
 * @param name the declared name without its length, or {@code ANY} if none is declared
 * @param precision digits or characters, 0 where unknown
 * @param scale digits after the point, 0 where unknown
 * @param isObject whether the node has said that this is a built-in type for which JDBC has no
 *     class. So the driver needs no list of such types
 */
public record DeclaredType(int jdbcType, String name, int precision, int scale, boolean isObject) {
  /** SQLite's type name for a column that accepts values of every type. */
  private static final String ANY = "ANY";

  private static final String ANY_CLASS = "java.lang.Object";

  private static final Pattern DECLARATION =
      Pattern.compile("([^(]*)(?:\\(\\s*(\\d+)\\s*(?:,\\s*(\\d+)\\s*)?\\))?.*", Pattern.DOTALL);

  private static final Map<String, Integer> TYPES =
      Map.ofEntries(
          Map.entry("BOOLEAN", Types.BOOLEAN),
          Map.entry("BOOL", Types.BOOLEAN),
          Map.entry("BIT", Types.BOOLEAN),
          Map.entry("TINYINT", Types.TINYINT),
          Map.entry("SMALLINT", Types.SMALLINT),
          Map.entry("INT2", Types.SMALLINT),
          Map.entry("INT", Types.INTEGER),
          Map.entry("INTEGER", Types.INTEGER),
          Map.entry("INT4", Types.INTEGER),
          Map.entry("MEDIUMINT", Types.INTEGER),
          Map.entry("BIGINT", Types.BIGINT),
          Map.entry("INT8", Types.BIGINT),
          Map.entry("UNSIGNED BIG INT", Types.BIGINT),
          Map.entry("LONG", Types.BIGINT),
          Map.entry("NUMBER", Types.NUMERIC),
          Map.entry("MONEY", Types.DECIMAL),
          Map.entry("REAL", Types.DOUBLE),
          Map.entry("DOUBLE", Types.DOUBLE),
          Map.entry("DOUBLE PRECISION", Types.DOUBLE),
          Map.entry("FLOAT", Types.DOUBLE),
          Map.entry("DECIMAL", Types.DECIMAL),
          Map.entry("NUMERIC", Types.NUMERIC),
          Map.entry("DATE", Types.DATE),
          Map.entry("TIME", Types.TIME),
          Map.entry("DATETIME", Types.TIMESTAMP),
          Map.entry("TIMESTAMP", Types.TIMESTAMP),
          Map.entry("TIMESTAMP WITH TIME ZONE", Types.TIMESTAMP_WITH_TIMEZONE),
          Map.entry("TIMESTAMPTZ", Types.TIMESTAMP_WITH_TIMEZONE),
          Map.entry("BLOB", Types.BLOB),
          Map.entry("BINARY", Types.BINARY),
          Map.entry("VARBINARY", Types.VARBINARY),
          Map.entry("BYTEA", Types.VARBINARY),
          Map.entry("CLOB", Types.CLOB),
          Map.entry("CHAR", Types.CHAR),
          Map.entry("CHARACTER", Types.CHAR),
          Map.entry("NCHAR", Types.NCHAR),
          Map.entry("NVARCHAR", Types.NVARCHAR),
          Map.entry("VARCHAR", Types.VARCHAR),
          Map.entry("TEXT", Types.VARCHAR));

  /** Caches parsed declarations, since every result needs the types of its columns. */
  private static final Map<String, DeclaredType> KNOWN = new ConcurrentHashMap<>();

  /**
   * The maximum cache size. Schemas use few distinct types, but generated SQL may use any number.
   */
  private static final int KNOWN_MAX = 1_000;

  public DeclaredType(int jdbcType, String name, int precision, int scale) {
    this(jdbcType, name, precision, scale, false);
  }

  /** Returns a built-in type for which JDBC has no class. Its values are texts. */
  static DeclaredType object(String name) {
    return new DeclaredType(Types.VARCHAR, name, 0, 0, true);
  }

  /**
   * Returns the SQL type names that the driver maps directly to a JDBC type. For any other name,
   * the JDBC type follows from SQLite's type affinity rules.
   */
  public static Set<String> names() {
    return TYPES.keySet();
  }

  /** Parses a declaration such as {@code DECIMAL(10,2)}. An empty string means no declared type. */
  public static DeclaredType of(String declaration) {
    DeclaredType known = KNOWN.get(declaration);
    if (known == null) {
      known = read(declaration);
      if (KNOWN.size() < KNOWN_MAX) {
        KNOWN.put(declaration, known);
      }
    }
    return known;
  }

  private static DeclaredType read(String declaration) {
    DeclaredType stored = StoredTypeNames.read(declaration);
    if (stored != null) {
      return stored;
    }
    Matcher matcher = DECLARATION.matcher(declaration.strip());
    if (declaration.isBlank() || !matcher.matches()) {
      // A column without a declared type can store values of any type.
      return new DeclaredType(Types.VARCHAR, ANY, 0, 0);
    }
    String name = matcher.group(1).strip().replaceAll("\\s+", " ");
    String upper = name.toUpperCase(Locale.ROOT);
    int precision = number(matcher.group(2));
    int scale = number(matcher.group(3));
    Integer known = TYPES.get(upper);
    return new DeclaredType(known != null ? known : byAffinity(upper), name, precision, scale);
  }

  private static int byAffinity(String upper) {
    return switch (Affinity.of(upper)) {
      case INTEGER -> Types.INTEGER;
      case TEXT -> Types.VARCHAR;
      case NONE -> Types.BLOB;
      case REAL -> Types.DOUBLE;
      // Report types like JSON and UUID as VARCHAR. SQLite gives them NUMERIC affinity, which
      // leaves non-numeric text unchanged.
      case NUMERIC ->
          upper.startsWith("NUM") || upper.startsWith("DEC") ? Types.NUMERIC : Types.VARCHAR;
    };
  }

  private static int number(String digits) {
    return digits == null || digits.length() > 9 ? 0 : Integer.parseInt(digits);
  }

  /**
   * Returns a copy with the JDBC type BIGINT. Used for a column that is the table's rowid, since
   * rowids have 64 bits.
   */
  public DeclaredType asRowid() {
    return new DeclaredType(Types.BIGINT, name, 0, 0);
  }

  /**
   * Returns JDBC's COLUMN_SIZE: the maximum number of characters or digits expected in a value.
   * This is the declared precision, or else a default for the type.
   */
  public int size() {
    if (precision > 0) {
      return precision;
    }
    return switch (jdbcType) {
      case Types.BOOLEAN -> 1;
      case Types.TINYINT -> 3;
      case Types.SMALLINT -> 5;
      case Types.INTEGER -> 10;
      case Types.BIGINT -> 19;
      case Types.DOUBLE -> 17;
      case Types.DATE -> 10;
      case Types.TIME -> 15;
      case Types.TIMESTAMP -> 29;
      case Types.TIMESTAMP_WITH_TIMEZONE -> 35;
      default -> Integer.MAX_VALUE;
    };
  }

  /** Returns the type of an array of this type. It keeps the elements' precision and scale. */
  DeclaredType asArray() {
    return new DeclaredType(Types.ARRAY, name + "[]", precision, scale, isObject);
  }

  /** Returns the name of an array's element type. Any other column is read as an array of texts. */
  public String elementName() {
    return jdbcType == Types.ARRAY ? name.substring(0, name.length() - "[]".length()) : "TEXT";
  }

  /** Whether values are signed numbers. */
  public boolean isNumber() {
    return switch (jdbcType) {
      case Types.TINYINT,
          Types.SMALLINT,
          Types.INTEGER,
          Types.BIGINT,
          Types.DOUBLE,
          Types.DECIMAL,
          Types.NUMERIC ->
          true;
      default -> false;
    };
  }

  /** Returns the type name, including the declared length of a text type. */
  String fullName() {
    return isText() && precision > 0 ? name + "(" + precision + ")" : name;
  }

  /** Whether values are times or timestamps. */
  boolean hasSeconds() {
    return isMoment() && jdbcType != Types.DATE;
  }

  /** Whether values are dates or times. */
  public boolean isMoment() {
    return switch (jdbcType) {
      case Types.DATE, Types.TIME, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> true;
      default -> false;
    };
  }

  /** Returns whether this is a character type, such as VARCHAR or CLOB. */
  public boolean isText() {
    return switch (jdbcType) {
      case Types.CHAR, Types.VARCHAR, Types.CLOB, Types.NCHAR, Types.NVARCHAR -> true;
      default -> false;
    };
  }

  /** Name of the class that {@code getObject} returns for a value of this type. */
  public String className() {
    return switch (jdbcType) {
      case Types.BOOLEAN -> "java.lang.Boolean";
      case Types.TINYINT, Types.SMALLINT, Types.INTEGER -> "java.lang.Integer";
      case Types.BIGINT -> "java.lang.Long";
      case Types.DOUBLE -> "java.lang.Double";
      case Types.DECIMAL, Types.NUMERIC -> "java.math.BigDecimal";
      case Types.DATE -> "java.sql.Date";
      case Types.TIME -> "java.sql.Time";
      case Types.TIMESTAMP -> "java.sql.Timestamp";
      case Types.TIMESTAMP_WITH_TIMEZONE -> "java.time.OffsetDateTime";
      case Types.ARRAY -> "java.sql.Array";
      case Types.BLOB, Types.BINARY, Types.VARBINARY -> "[B";
      default -> isAny() ? ANY_CLASS : "java.lang.String";
    };
  }

  /**
   * Returns the name of the class that {@code getObject} returns when it does not convert the
   * stored value, as for a computed column like {@code a + b}. The class can then vary by row, and
   * the result names the common superclass. For example, a BIGINT is an {@link Integer} or a {@link
   * Long} depending on its size, so the result is "java.lang.Number".
   */
  public String storedClassName() {
    return switch (jdbcType) {
      case Types.BOOLEAN, Types.TINYINT, Types.SMALLINT, Types.INTEGER -> "java.lang.Integer";
      case Types.BIGINT, Types.DECIMAL, Types.NUMERIC -> "java.lang.Number";
      case Types.DOUBLE -> "java.lang.Double";
      case Types.BLOB, Types.BINARY, Types.VARBINARY -> "[B";
      case Types.DATE, Types.TIME, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> ANY_CLASS;
      default -> isAny() ? ANY_CLASS : "java.lang.String";
    };
  }

  /** Returns whether the column can hold values of any type. */
  public boolean isAny() {
    return name.equalsIgnoreCase(ANY);
  }
}
