package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A column type of the standard SQL mode, parsed from a declaration such as {@code DECIMAL(10,2)}.
 * Declarations are stored in Raft log entries, so later versions must never interpret them
 * differently.
 *
 * @param size the number of bits of an integer, the precision of a decimal, or the maximum number
 *     of characters of a text
 * @param scale the number of fractional digits of a decimal, or of a time's seconds
 * @param custom null unless the kind is CUSTOM
 */
public record ColumnType(Kind kind, int size, int scale, Variant variant, CustomType custom) {
  /**
   * Distinguishes SQL types that are stored in the same way but converted differently, such as CHAR
   * and VARCHAR.
   */
  public enum Variant {
    PLAIN,
    /** {@code CHAR(n)}, in which trailing spaces are ignored. */
    FIXED_LENGTH,
    /** {@code TIMESTAMP WITH TIME ZONE}, whose literals may have an offset. */
    WITH_ZONE,
    /** A decimal that has all its declared digits, as a {@link WideDecimal}. Others have 15. */
    WIDE
  }

  /** The type families. Types within a family differ only in size, scale and variant. */
  public enum Kind {
    BOOLEAN,
    INTEGER,
    DECIMAL,
    REAL,
    TEXT,
    DATE,
    TIME,
    /** A timestamp with or without a time zone. Both are stored in UTC. */
    TIMESTAMP,
    UUID,
    /** A {@link CustomType}. */
    CUSTOM,
    /** Blobs and unknown types, whose values are never converted. */
    ANY
  }

  /** The size or scale of a type that declares none. */
  public static final int UNLIMITED = -1;

  /** The default number of fractional digits of seconds: microseconds, as in PostgreSQL. */
  static final int SECOND_SCALE = 6;

  static final int SECOND_SCALE_MAX = 9;
  static final int WHOLE_UNITS_SCALE_MAX = 6;
  private static final int PRECISION_MAX = 1000;

  /** Every whole number of this many digits fits 64 bits. */
  private static final int WHOLE_DIGITS_MAX = 18;

  public static final ColumnType BOOLEAN = unlimited(Kind.BOOLEAN);
  public static final ColumnType SMALLINT = new ColumnType(Kind.INTEGER, Short.SIZE, 0);
  public static final ColumnType INTEGER = new ColumnType(Kind.INTEGER, Integer.SIZE, 0);
  public static final ColumnType BIGINT = new ColumnType(Kind.INTEGER, Long.SIZE, 0);
  public static final ColumnType NUMERIC = unlimited(Kind.DECIMAL);
  public static final ColumnType REAL = unlimited(Kind.REAL);
  public static final ColumnType TEXT = unlimited(Kind.TEXT);
  public static final ColumnType DATE = unlimited(Kind.DATE);
  public static final ColumnType TIME = new ColumnType(Kind.TIME, UNLIMITED, SECOND_SCALE);
  public static final ColumnType TIMESTAMP =
      new ColumnType(Kind.TIMESTAMP, UNLIMITED, SECOND_SCALE);
  public static final ColumnType UUID = unlimited(Kind.UUID);
  public static final ColumnType ANY = unlimited(Kind.ANY);

  private static final Pattern NUMBERS =
      Pattern.compile("\\(\\s*+(\\d{1,9})\\s*+(?:,\\s*+(\\d{1,9})\\s*+)?\\)");
  private static final Pattern PARENTHESES = Pattern.compile("\\([^()]*+\\)");
  private static final Pattern BLANKS = Pattern.compile("\\s++");

  public ColumnType(Kind kind, int size, int scale, Variant variant) {
    this(kind, size, scale, variant, null);
  }

  public ColumnType(Kind kind, int size, int scale) {
    this(kind, size, scale, Variant.PLAIN);
  }

  private static ColumnType unlimited(Kind kind) {
    return new ColumnType(kind, UNLIMITED, UNLIMITED);
  }

  public static ColumnType decimal(int precision, int scale) {
    return new ColumnType(Kind.DECIMAL, precision, scale);
  }

  /**
   * Parses the declared type of a table's column.
   *
   * @param rowidOrStrict whether the column is the rowid or belongs to a STRICT table. SQLite does
   *     not allow such a column to be declared BIGINT, so its INTEGER is treated as a 64-bit type
   */
  public static ColumnType ofColumn(String declaration, boolean rowidOrStrict) {
    ColumnType type = of(declaration);
    return rowidOrStrict && type.kind == Kind.INTEGER ? BIGINT : type;
  }

  /**
   * Parses a declared SQL type such as {@code DECIMAL(10,2)}. Returns {@link #ANY} if the
   * declaration is empty or unknown.
   */
  public static ColumnType of(String declaration) {
    if (StoredTypeName.isWide(declaration)) {
      return ofBuiltIn(StoredTypeName.shown(declaration)).widened();
    }
    ColumnType stored = StoredTypeName.parse(declaration);
    return stored != null ? stored : ofBuiltIn(declaration);
  }

  public static ColumnType of(CustomType custom) {
    return new ColumnType(Kind.CUSTOM, UNLIMITED, UNLIMITED, Variant.PLAIN, custom);
  }

  /**
   * Parses a declaration as the functions from before log format 4 do, which know no custom types.
   */
  public static ColumnType ofBuiltIn(String declaration) {
    Matcher numbers = NUMBERS.matcher(declaration);
    boolean sized = numbers.find();
    int size = sized ? Integer.parseInt(numbers.group(1)) : UNLIMITED;
    int scale = sized && numbers.group(2) != null ? Integer.parseInt(numbers.group(2)) : 0;
    String words = PARENTHESES.matcher(declaration).replaceAll(" ");
    String name = SqlNames.upper(BLANKS.matcher(words).replaceAll(" ").trim());
    return switch (name) {
      case "BOOLEAN", "BOOL" -> BOOLEAN;
      case "BIT" -> size <= 1 ? BOOLEAN : ANY;
      case "TINYINT", "SMALLINT", "INT2", "SMALLSERIAL", "SERIAL2" -> SMALLINT;
      case "INT", "INTEGER", "INT4", "MEDIUMINT", "SERIAL", "SERIAL4" -> INTEGER;
      case "BIGINT", "INT8", "LONG", "BIGSERIAL", "SERIAL8" -> BIGINT;
      case "DECIMAL", "DEC", "NUMERIC", "NUMBER" ->
          sized ? decimal(Math.min(size, PRECISION_MAX), Math.min(scale, PRECISION_MAX)) : NUMERIC;
      case "MONEY" -> decimal(19, 2);
      case "DATE" -> DATE;
      case "TIME", "TIME WITHOUT TIME ZONE" -> TIME.withSecondScale(size);
      case "TIMESTAMP", "DATETIME", "TIMESTAMP WITHOUT TIME ZONE" ->
          TIMESTAMP.withSecondScale(size);
      case "TIMESTAMPTZ", "TIMESTAMP WITH TIME ZONE", "TIMESTAMP WITH LOCAL TIME ZONE" ->
          new ColumnType(Kind.TIMESTAMP, UNLIMITED, SECOND_SCALE, Variant.WITH_ZONE)
              .withSecondScale(size);
      case "CHAR", "CHARACTER", "NCHAR", "BPCHAR", "NATIONAL CHAR", "NATIONAL CHARACTER" ->
          size > 0 ? new ColumnType(Kind.TEXT, size, UNLIMITED, Variant.FIXED_LENGTH) : TEXT;
      case "UUID" -> UUID;
      default -> byAffinity(name, size);
    };
  }

  private ColumnType withSecondScale(int digits) {
    return digits == UNLIMITED
        ? this
        : new ColumnType(kind, UNLIMITED, Math.min(digits, SECOND_SCALE_MAX), variant);
  }

  /**
   * Maps an unrecognized type name by SQLite's affinity rules, except that names such as POINT and
   * INTERVAL are not treated as integers.
   */
  private static ColumnType byAffinity(String name, int size) {
    if (name.contains("[") || name.endsWith(" ARRAY")) {
      return ANY;
    }
    if (name.contains("INT")) {
      return name.contains("SIGNED") ? BIGINT : ANY;
    }
    if (name.contains("CHAR")) {
      return size > 0 ? new ColumnType(Kind.TEXT, size, UNLIMITED) : TEXT;
    }
    if (name.contains("CLOB") || name.contains("TEXT")) {
      return TEXT;
    }
    return name.contains("REAL") || name.contains("FLOA") || name.contains("DOUB") ? REAL : ANY;
  }

  /**
   * Whether this is a decimal type that SQLite can compute with as scaled integers. For example, a
   * {@code DECIMAL(10,2)} value is a whole number of cents. Values of such a type have at most 15
   * digits.
   */
  public boolean hasWholeUnits() {
    return kind == Kind.DECIMAL && !isWide() && scale >= 1 && scale <= WHOLE_UNITS_SCALE_MAX;
  }

  public boolean isWide() {
    return variant == Variant.WIDE;
  }

  /** Returns the wide form of a decimal type that allows long values, and any other as it is. */
  public ColumnType widened() {
    int shortDigits = scale == 0 ? WHOLE_DIGITS_MAX : Decimals.DIGITS_MAX;
    return kind == Kind.DECIMAL
            && (size == UNLIMITED || size > shortDigits || scale > Decimals.EXPONENT_MAX)
        ? new ColumnType(kind, size, scale, Variant.WIDE)
        : this;
  }

  /** Returns the type with the same declaration that is not wide. */
  public ColumnType narrowed() {
    return isWide() ? new ColumnType(kind, size, scale) : this;
  }

  /**
   * Returns the maximum number of digits before the point, for a decimal type with a fixed scale.
   */
  int integerDigitsMax() {
    int precision = size == UNLIMITED ? PRECISION_MAX : size;
    return (hasWholeUnits() ? Math.min(precision, Decimals.DIGITS_MAX) : precision) - scale;
  }

  /** The greatest value of an integer type. */
  long integerMax() {
    return Long.MAX_VALUE >> (Long.SIZE - size);
  }

  /** Returns this type as users write it. */
  public String name() {
    return custom == null ? sql() : custom.name();
  }

  /** Like {@link #sql}, but tells a wide decimal from a narrow one. */
  public String storedName() {
    return isWide() ? StoredTypeName.ofWide(sql()) : sql();
  }

  /** Returns this type as it is written in stored SQL. */
  public String sql() {
    return switch (kind) {
      case INTEGER -> size == Short.SIZE ? "SMALLINT" : size == Integer.SIZE ? "INTEGER" : "BIGINT";
      case DECIMAL ->
          scale == UNLIMITED
              ? "NUMERIC"
              : "DECIMAL(" + (size == UNLIMITED ? PRECISION_MAX : size) + "," + scale + ")";
      case TEXT -> {
        String name = variant == Variant.FIXED_LENGTH ? "CHAR" : "VARCHAR";
        yield size == UNLIMITED ? "TEXT" : name + "(" + size + ")";
      }
      case TIME, TIMESTAMP -> {
        String name = variant == Variant.WITH_ZONE ? "TIMESTAMPTZ" : kind.name();
        yield scale == SECOND_SCALE ? name : name + "(" + scale + ")";
      }
      case BOOLEAN, REAL, DATE, UUID, ANY -> kind.name();
      case CUSTOM -> custom.storedName();
    };
  }
}
