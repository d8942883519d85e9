package dev.lockstep.sql.lower;

import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ColumnType.Variant;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.text.SqlNames;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.Set;

/**
 * The static type of an expression.
 *
 * @param size the width of an integer in bits, or the maximum length of a string
 * @param scale the maximum number of decimal places of a number, or of the seconds of a time
 * @param magnitude an upper bound of a number's absolute value, used to omit unnecessary overflow
 *     checks
 * @param parameters the numbers of the parameters whose bound types decide the actual type
 * @param custom null unless the kind is CUSTOM, or the value is an unchecked array
 */
record OperandType(
    Kind kind,
    int size,
    int scale,
    BigDecimal magnitude,
    Set<Trait> traits,
    Variant variant,
    Set<Integer> parameters,
    CustomType custom) {
  /**
   * The families of types. The declaration order matters: when two numeric kinds are mixed, or DATE
   * and TIMESTAMP, the result has the kind that is declared later. For example, INTEGER and DECIMAL
   * give DECIMAL.
   */
  enum Kind {
    NULL,
    /**
     * The type is known only at run time, as for a parameter, an untyped column or a JSON element.
     */
    ANY,
    BOOLEAN,
    INTEGER,
    DECIMAL,
    REAL,
    TEXT,
    UUID,
    TIME,
    DATE,
    TIMESTAMP,
    /**
     * An interval of fixed length (without months or years), represented as an integer number of
     * microseconds.
     */
    DURATION,
    /**
     * An interval that may include months, and so has no fixed length. It is represented as a
     * string, and cannot be used in comparisons.
     */
    PERIOD,
    /** A {@link CustomType}, which has its own {@link TypeRules}. */
    CUSTOM
  }

  /** A property that affects comparisons or casts, but not how a value is stored or returned. */
  enum Trait {
    /** The collation is NOCASE. */
    IGNORES_CASE,
    /** The type is VARCHAR, not TEXT, so a comparison with a CHAR ignores trailing blanks. */
    VARYING,
    /**
     * The value counts as a timestamp with time zone, because it is computed from {@code now()} or
     * from a TIMESTAMPTZ.
     */
    ZONED,
    /** PostgreSQL's number of decimal places varies by row, as in {@code coalesce(price, 0)}. */
    MIXED_SCALE,
    /** The value is unchecked JSON or JSONB; see {@link JsonRules}. */
    JSON,
    JSONB
  }

  static final int UNLIMITED = ColumnType.UNLIMITED;
  static final BigDecimal UNBOUNDED = BigDecimal.ONE.scaleByPowerOfTen(400);
  static final BigDecimal LONG_MAGNITUDE = BigDecimal.valueOf(Long.MIN_VALUE).negate();
  private static final MathContext MAGNITUDE_DIGITS = new MathContext(40, RoundingMode.UP);

  static final OperandType NULL = of(Kind.NULL);
  static final OperandType ANY = of(Kind.ANY);
  static final OperandType BOOLEAN = of(ColumnType.BOOLEAN);
  static final OperandType INTEGER = of(ColumnType.INTEGER);
  static final OperandType BIGINT = of(ColumnType.BIGINT);
  static final OperandType NUMERIC = of(Kind.DECIMAL);
  static final OperandType REAL = of(Kind.REAL);
  static final OperandType TEXT = of(Kind.TEXT);
  static final OperandType DATE = of(Kind.DATE);
  static final OperandType TIME = of(ColumnType.TIME);
  static final OperandType TIMESTAMP = of(ColumnType.TIMESTAMP);
  static final OperandType DURATION = of(Kind.DURATION);
  static final OperandType PERIOD = of(Kind.PERIOD);

  OperandType {
    magnitude = magnitude.min(UNBOUNDED).round(MAGNITUDE_DIGITS);
  }

  private OperandType(Kind kind, int size, int scale, BigDecimal magnitude) {
    this(kind, size, scale, magnitude, Set.of(), Variant.PLAIN);
  }

  private OperandType(
      Kind kind, int size, int scale, BigDecimal magnitude, Set<Trait> traits, Variant variant) {
    this(kind, size, scale, magnitude, traits, variant, Set.of(), null);
  }

  OperandType withParameters(Set<Integer> numbers) {
    return new OperandType(kind, size, scale, magnitude, traits, variant, numbers, custom);
  }

  static OperandType of(CustomType custom) {
    return new OperandType(
        Kind.CUSTOM, UNLIMITED, UNLIMITED, UNBOUNDED, Set.of(), Variant.PLAIN, Set.of(), custom);
  }

  static OperandType of(Kind kind) {
    return new OperandType(kind, UNLIMITED, UNLIMITED, UNBOUNDED);
  }

  /** Returns the static type of a column, with the bounds that its CHECK constraint guarantees. */
  static OperandType of(ColumnType type) {
    return switch (type.kind()) {
      case BOOLEAN -> new OperandType(Kind.BOOLEAN, Integer.SIZE, 0, BigDecimal.ONE);
      case INTEGER -> integer(type.size(), BigDecimal.valueOf(2).pow(type.size() - 1));
      case DECIMAL -> {
        int digits =
            type.hasWholeUnits() ? Math.min(type.size(), Decimals.DIGITS_MAX) : type.size();
        BigDecimal largest = digits == UNLIMITED ? UNBOUNDED : largest(digits, type.scale());
        yield decimal(type.scale(), type.scale() == 0 ? largest.min(LONG_MAGNITUDE) : largest);
      }
      case CUSTOM -> of(type.custom());
      default ->
          new OperandType(
              Kind.valueOf(type.kind().name()),
              type.size(),
              type.scale(),
              UNBOUNDED,
              Set.of(),
              type.variant());
    };
  }

  static OperandType integer(int bits, BigDecimal magnitude) {
    return new OperandType(Kind.INTEGER, bits, 0, magnitude);
  }

  static OperandType decimal(int scale, BigDecimal magnitude) {
    return new OperandType(
        Kind.DECIMAL, UNLIMITED, scale, scale == UNLIMITED ? UNBOUNDED : magnitude);
  }

  /** Returns the largest value of DECIMAL(precision, scale), such as 999.99 for DECIMAL(5, 2). */
  static BigDecimal largest(int precision, int scale) {
    return BigDecimal.TEN.pow(precision).subtract(BigDecimal.ONE).movePointLeft(scale);
  }

  OperandType withMagnitude(BigDecimal bound) {
    return new OperandType(kind, size, scale, bound, Set.of(), Variant.PLAIN, Set.of(), custom)
        .with(Trait.MIXED_SCALE, hasMixedScale());
  }

  OperandType withScale(int digits) {
    return new OperandType(kind, size, digits, magnitude, traits, variant, Set.of(), custom);
  }

  OperandType withCollation(String name) {
    return with(Trait.IGNORES_CASE, SqlNames.same("NOCASE", name));
  }

  OperandType with(Trait trait, boolean present) {
    Set<Trait> changed = new HashSet<>(traits);
    if (present) {
      changed.add(trait);
    } else {
      changed.remove(trait);
    }
    return new OperandType(kind, size, scale, magnitude, changed, variant, parameters, custom);
  }

  /** Returns a copy of this type with the traits that a declared type name implies. */
  OperandType declaredAs(String declaration) {
    String name = SqlNames.upper(declaration);
    return with(Trait.VARYING, is(Kind.TEXT) && name.contains("VAR"))
        .with(Trait.JSON, name.equals("JSON"))
        .with(Trait.JSONB, name.equals("JSONB"))
        .withArray(ArrayType.ofUnchecked(name));
  }

  /** Notes that an untyped value is meant as an array, unless the array type is null. */
  OperandType withArray(ArrayType array) {
    return array == null || is(Kind.CUSTOM)
        ? this
        : new OperandType(Kind.ANY, size, scale, magnitude, traits, variant, parameters, array);
  }

  boolean ignoresCase() {
    return traits.contains(Trait.IGNORES_CASE);
  }

  boolean hasMixedScale() {
    return traits.contains(Trait.MIXED_SCALE);
  }

  boolean isVarying() {
    return traits.contains(Trait.VARYING);
  }

  /** Returns whether PostgreSQL's type of the expression is TIMESTAMPTZ. */
  boolean hasZone() {
    return is(Kind.TIMESTAMP) && (variant == Variant.WITH_ZONE || traits.contains(Trait.ZONED));
  }

  /** Returns the type CHAR(length). */
  static OperandType fixedLength(int length) {
    return of(new ColumnType(ColumnType.Kind.TEXT, length, UNLIMITED, Variant.FIXED_LENGTH));
  }

  boolean isFixedLength() {
    return variant == Variant.FIXED_LENGTH;
  }

  OperandType plain() {
    return new OperandType(kind, size, scale, magnitude, traits, Variant.PLAIN, Set.of(), custom)
        .with(Trait.VARYING, false);
  }

  boolean is(Kind other) {
    return kind == other;
  }

  /**
   * Returns whether this is an integer type. BOOLEAN counts as one, because frameworks that
   * generate SQL for SQLite write booleans as 0 and 1.
   */
  boolean isInteger() {
    return kind == Kind.INTEGER || kind == Kind.BOOLEAN;
  }

  boolean isNumber() {
    return isInteger() || kind == Kind.DECIMAL || kind == Kind.REAL;
  }

  boolean hasDate() {
    return kind == Kind.DATE || kind == Kind.TIMESTAMP;
  }

  boolean isMoment() {
    return hasDate() || kind == Kind.TIME;
  }

  boolean isInterval() {
    return kind == Kind.DURATION || kind == Kind.PERIOD;
  }

  /**
   * Returns whether this is ANY, TEXT or NULL. Such a value may stand for another type: for
   * example, a string may hold a date.
   */
  boolean isUntyped() {
    return kind == Kind.ANY || kind == Kind.TEXT || kind == Kind.NULL;
  }

  /** Returns whether this integer may exceed 64 bits, in which case SQLite turns it into a REAL. */
  boolean mayOverflow() {
    return kind == Kind.INTEGER && magnitude.compareTo(LONG_MAGNITUDE) > 0;
  }

  /** Whether values of the two types can be compared and mixed. */
  boolean matches(OperandType other) {
    if (is(Kind.CUSTOM) && other.is(Kind.CUSTOM)) {
      return custom.storedName().equals(other.custom.storedName());
    }
    return kind == other.kind || (isNumber() && other.isNumber()) || (hasDate() && other.hasDate());
  }

  /**
   * Returns a type that is wide enough for the values of both this type and {@code other}. The two
   * types must be {@linkplain #matches compatible}.
   */
  OperandType or(OperandType other) {
    return new OperandType(
            kind.compareTo(other.kind) > 0 ? kind : other.kind,
            wider(size, other.size),
            isMoment() ? Math.max(scale, other.scale) : wider(scale, other.scale),
            magnitude.max(other.magnitude),
            traits,
            variant == other.variant ? variant : Variant.PLAIN,
            Set.of(),
            custom)
        .with(Trait.IGNORES_CASE, ignoresCase() || other.ignoresCase())
        .with(Trait.ZONED, hasZone() || other.hasZone())
        .with(
            Trait.MIXED_SCALE,
            isNumber() && (scale != other.scale || hasMixedScale() || other.hasMixedScale()));
  }

  private static int wider(int one, int other) {
    return one == UNLIMITED || other == UNLIMITED ? UNLIMITED : Math.max(one, other);
  }

  /**
   * Returns the total number of digits that a value of this decimal type can have: 5 if the largest
   * value is 999.99. The scale must be known.
   */
  int precision() {
    return Math.max(1, magnitude.precision() - magnitude.scale() + scale);
  }

  /**
   * Returns the type to which a literal or parameter is converted when it is combined with an
   * expression of this type, like the {@code ?} in {@code created = ?}.
   */
  ColumnType toConversionTarget() {
    return hasZone()
        ? new ColumnType(ColumnType.Kind.TIMESTAMP, size, scale, Variant.WITH_ZONE)
        : toColumnType();
  }

  ColumnType toColumnType() {
    return switch (kind) {
      case NULL, ANY, DURATION, PERIOD -> ColumnType.ANY;
      case CUSTOM -> ColumnType.of(custom);
      case BOOLEAN -> ColumnType.BOOLEAN;
      case REAL -> ColumnType.REAL;
      case DATE -> ColumnType.DATE;
      case INTEGER ->
          magnitude.compareTo(BigDecimal.valueOf(2).pow(size - 1)) > 0
              ? ColumnType.BIGINT
              : new ColumnType(ColumnType.Kind.INTEGER, size, 0);
      case DECIMAL ->
          scale == UNLIMITED
              ? ColumnType.NUMERIC
              : ColumnType.decimal(Math.max(Math.min(precision(), 38), scale), scale);
      case TEXT, UUID, TIME, TIMESTAMP ->
          new ColumnType(ColumnType.Kind.valueOf(kind.name()), size, scale, variant);
    };
  }

  /** Returns the name of this type for error messages. */
  String description() {
    if (is(Kind.CUSTOM)) {
      return SqlNames.lower(custom.name());
    }
    return isInterval() ? "interval" : is(Kind.ANY) ? "unknown" : SqlNames.lower(kind.name());
  }
}
