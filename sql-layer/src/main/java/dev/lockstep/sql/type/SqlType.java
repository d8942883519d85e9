package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ColumnType.Variant;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The static type of an expression.
 *
 * @param size the width of an integer in bits, or the maximum length of a string
 * @param scale the maximum number of decimal places of a number, or of the seconds of a time
 * @param magnitude an upper bound of a number's absolute value, used to omit unnecessary overflow
 *     checks
 * @param parameters the numbers of the parameters whose bound types decide the actual type
 * @param custom null unless the kind is CUSTOM, or the value is an unchecked array
 * @param collation null if a text has the database's collation, and for other types
 */
public record SqlType(
    Kind kind,
    int size,
    int scale,
    BigDecimal magnitude,
    Set<Trait> traits,
    Variant variant,
    Set<Integer> parameters,
    @Nullable CustomType custom,
    @Nullable DerivedCollation collation) {
  /**
   * The families of types. The declaration order matters: when two numeric kinds are mixed, or DATE
   * and TIMESTAMP, the result has the kind that is declared later. For example, INTEGER and DECIMAL
   * give DECIMAL.
   */
  public enum Kind {
    NULL,
    /**
     * The type is known only at run time, as for a parameter, an untyped column or a JSON element.
     */
    DYNAMIC,
    BOOLEAN,
    INTEGER,
    DECIMAL,
    REAL,
    TEXT,
    UUID,
    TIME,
    DATE,
    TIMESTAMP,
    /** An interval without months, in microseconds. See {@code IntervalValues} for its use. */
    DURATION,
    /** Like DURATION, but a text, which may have months. */
    PERIOD,
    /** A {@link CustomType}, which has its own {@link TypeFamily}. */
    CUSTOM,
    /** A whole row of a table, which only the functions that make JSON can take. */
    ROW
  }

  /** A property that affects comparisons or casts, but not how a value is stored or returned. */
  public enum Trait {
    /** Of a variable that holds a serial key, which may be declared narrower. */
    KEY,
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
    /** The decimal is one of SQLite's numbers, although its digits would allow a long value. */
    SHORT,
    /** The value is unchecked JSON or JSONB; see {@link JsonTypes}. */
    JSON,
    JSONB,
    /** The value is one of SQLite's blobs. Unlike a BYTEA, it keeps SQLite's meaning. */
    BLOB
  }

  public static final int UNLIMITED = ColumnType.UNLIMITED;
  public static final BigDecimal UNBOUNDED = BigDecimal.ONE.scaleByPowerOfTen(400);
  public static final BigDecimal LONG_MAGNITUDE = BigDecimal.valueOf(Long.MIN_VALUE).negate();
  private static final MathContext MAGNITUDE_DIGITS = new MathContext(40, RoundingMode.UP);

  public static final SqlType NULL = of(Kind.NULL);
  public static final SqlType DYNAMIC = of(Kind.DYNAMIC);
  public static final SqlType BOOLEAN = of(ColumnType.BOOLEAN);
  public static final SqlType INTEGER = of(ColumnType.INTEGER);
  public static final SqlType BIGINT = of(ColumnType.BIGINT);
  public static final SqlType NUMERIC = of(Kind.DECIMAL);
  public static final SqlType REAL = of(Kind.REAL);
  public static final SqlType TEXT = of(Kind.TEXT);
  public static final SqlType DATE = of(Kind.DATE);
  public static final SqlType TIME = of(ColumnType.TIME);
  public static final SqlType TIMESTAMP = of(ColumnType.TIMESTAMP);
  public static final SqlType TIMESTAMPTZ = of(ColumnType.of("TIMESTAMPTZ"));
  public static final SqlType UUID = of(Kind.UUID);
  public static final SqlType BLOB = DYNAMIC.with(Trait.BLOB, true);
  public static final SqlType ROW = of(Kind.ROW);

  /** A BIGINT that is so small that most arithmetic on it needs no overflow check. */
  public static final SqlType COUNT = integer(Long.SIZE, largest(14, 0));

  /** A CHAR whose length is unknown. It has the greatest length that PostgreSQL allows. */
  public static final SqlType ANY_CHAR = fixedLength(10_485_760);

  public static final SqlType DURATION = of(Kind.DURATION);
  public static final SqlType PERIOD = of(Kind.PERIOD);

  public SqlType {
    magnitude = magnitude.min(UNBOUNDED).round(MAGNITUDE_DIGITS);
  }

  private SqlType(Kind kind, int size, int scale, BigDecimal magnitude) {
    this(kind, size, scale, magnitude, Set.of(), Variant.PLAIN);
  }

  private SqlType(
      Kind kind, int size, int scale, BigDecimal magnitude, Set<Trait> traits, Variant variant) {
    this(kind, size, scale, magnitude, traits, variant, Set.of(), null, null);
  }

  public SqlType withParameters(Set<Integer> numbers) {
    return new SqlType(kind, size, scale, magnitude, traits, variant, numbers, custom, collation);
  }

  public static SqlType of(CustomType custom) {
    return new SqlType(
        Kind.CUSTOM,
        UNLIMITED,
        UNLIMITED,
        UNBOUNDED,
        Set.of(),
        Variant.PLAIN,
        Set.of(),
        custom,
        null);
  }

  public static SqlType of(Kind kind) {
    return new SqlType(kind, UNLIMITED, UNLIMITED, UNBOUNDED);
  }

  /** Returns the static type of a column, with the bounds that its CHECK constraint guarantees. */
  public static SqlType of(ColumnType type) {
    return switch (type.kind()) {
      case BOOLEAN -> new SqlType(Kind.BOOLEAN, Integer.SIZE, 0, BigDecimal.ONE);
      case INTEGER -> integer(type.size(), BigDecimal.valueOf(2).pow(type.size() - 1));
      case DECIMAL -> {
        int digits =
            type.hasWholeUnits() ? Math.min(type.size(), Decimals.DIGITS_MAX) : type.size();
        BigDecimal largest = digits == UNLIMITED ? UNBOUNDED : largest(digits, type.scale());
        yield type.isWide()
            ? decimal(type.scale(), largest)
            : decimal(type.scale(), type.scale() == 0 ? largest.min(LONG_MAGNITUDE) : largest)
                .shortened();
      }
      case CUSTOM -> of(type.custom());
      case ANY -> of(Kind.DYNAMIC);
      default ->
          new SqlType(
              Kind.valueOf(type.kind().name()),
              type.size(),
              type.scale(),
              UNBOUNDED,
              Set.of(),
              type.variant());
    };
  }

  public static SqlType integer(int bits, BigDecimal magnitude) {
    return new SqlType(Kind.INTEGER, bits, 0, magnitude);
  }

  public static SqlType decimal(int scale, BigDecimal magnitude) {
    return new SqlType(Kind.DECIMAL, UNLIMITED, scale, scale == UNLIMITED ? UNBOUNDED : magnitude);
  }

  /** Returns the largest value of DECIMAL(precision, scale), such as 999.99 for DECIMAL(5, 2). */
  public static BigDecimal largest(int precision, int scale) {
    return BigDecimal.TEN.pow(precision).subtract(BigDecimal.ONE).movePointLeft(scale);
  }

  public SqlType withMagnitude(BigDecimal bound) {
    return new SqlType(
            kind, size, scale, bound, Set.of(), Variant.PLAIN, Set.of(), custom, collation)
        .with(Trait.MIXED_SCALE, hasMixedScale());
  }

  public SqlType withScale(int digits) {
    return new SqlType(kind, size, digits, magnitude, traits, variant, Set.of(), custom, collation);
  }

  public SqlType withCollation(String name) {
    return with(Trait.IGNORES_CASE, SqlNames.same("NOCASE", name));
  }

  public SqlType with(@Nullable DerivedCollation other) {
    return Objects.equals(collation, other)
        ? this
        : new SqlType(kind, size, scale, magnitude, traits, variant, parameters, custom, other);
  }

  public SqlType with(Trait trait, boolean present) {
    Set<Trait> changed = new HashSet<>(traits);
    if (present) {
      changed.add(trait);
    } else {
      changed.remove(trait);
    }
    return new SqlType(
        kind, size, scale, magnitude, changed, variant, parameters, custom, collation);
  }

  /** Returns a copy of this type with the traits that a declared type name implies. */
  public SqlType declaredAs(String declaration) {
    String name = SqlNames.upper(declaration);
    return with(Trait.VARYING, is(Kind.TEXT) && name.contains("VAR"))
        .with(Trait.JSON, name.equals("JSON"))
        .with(Trait.JSONB, name.equals("JSONB"))
        .withArray(ArrayType.ofUnchecked(name));
  }

  /** Notes that an untyped value is meant as an array, unless the array type is null. */
  public SqlType withArray(@Nullable ArrayType array) {
    return array == null || is(Kind.CUSTOM)
        ? this
        : new SqlType(
            Kind.DYNAMIC, size, scale, magnitude, traits, variant, parameters, array, null);
  }

  public boolean ignoresCase() {
    return traits.contains(Trait.IGNORES_CASE);
  }

  public boolean hasMixedScale() {
    return traits.contains(Trait.MIXED_SCALE);
  }

  /** Whether this is a decimal type with more digits than SQLite's numbers have. */
  public boolean hasManyDigits() {
    return is(Kind.DECIMAL) && (scale < 0 || magnitude.compareTo(shortMagnitude(scale)) > 0);
  }

  /** Returns the value up to which all decimals of a scale are short. */
  public static BigDecimal shortMagnitude(int scale) {
    return scale == 0 ? LONG_MAGNITUDE : largest(Decimals.DIGITS_MAX, scale);
  }

  /** Whether a column of this type holds {@code WideDecimal}s. */
  public boolean isWide() {
    return hasManyDigits() && !has(Trait.SHORT);
  }

  /** Returns the type for those values of this one that are numbers in SQLite. */
  public SqlType shortened() {
    return isWide() ? with(Trait.SHORT, true) : this;
  }

  public boolean isVarying() {
    return traits.contains(Trait.VARYING);
  }

  /** Returns whether PostgreSQL's type of the expression is TIMESTAMPTZ. */
  public boolean hasZone() {
    return is(Kind.TIMESTAMP) && (variant == Variant.WITH_ZONE || traits.contains(Trait.ZONED));
  }

  /** Returns TIMESTAMPTZ itself for a type that only counts as one, and otherwise this type. */
  public SqlType withZoneDeclared() {
    return hasZone() ? TIMESTAMPTZ.withScale(scale) : this;
  }

  /** Returns the type CHAR(length). */
  public static SqlType fixedLength(int length) {
    return of(new ColumnType(ColumnType.Kind.TEXT, length, UNLIMITED, Variant.FIXED_LENGTH));
  }

  public boolean isFixedLength() {
    return variant == Variant.FIXED_LENGTH;
  }

  public SqlType plain() {
    return new SqlType(
            kind, size, scale, magnitude, traits, Variant.PLAIN, Set.of(), custom, collation)
        .with(Trait.VARYING, false);
  }

  public boolean is(Kind other) {
    return kind == other;
  }

  /**
   * Returns whether this is an integer type. BOOLEAN counts as one, because frameworks that
   * generate SQL for SQLite write booleans as 0 and 1.
   */
  public boolean isInteger() {
    return kind == Kind.INTEGER || kind == Kind.BOOLEAN;
  }

  public boolean isNumber() {
    return isInteger() || kind == Kind.DECIMAL || kind == Kind.REAL;
  }

  public boolean hasDate() {
    return kind == Kind.DATE || kind == Kind.TIMESTAMP;
  }

  public boolean isMoment() {
    return hasDate() || kind == Kind.TIME;
  }

  public boolean isInterval() {
    return kind == Kind.DURATION || kind == Kind.PERIOD || custom instanceof IntervalType;
  }

  /**
   * Returns whether this is ANY, TEXT or NULL. Such a value may stand for another type: for
   * example, a string may hold a date.
   */
  public boolean isUntyped() {
    return kind == Kind.DYNAMIC || kind == Kind.TEXT || kind == Kind.NULL;
  }

  /** Returns whether this integer may exceed 64 bits, in which case SQLite turns it into a REAL. */
  public boolean mayOverflow() {
    return kind == Kind.INTEGER && magnitude.compareTo(LONG_MAGNITUDE) > 0;
  }

  /** Returns the type of this integer after a check that it has not overflowed. */
  public SqlType withoutOverflow() {
    return mayOverflow() ? withMagnitude(LONG_MAGNITUDE) : this;
  }

  /** Returns this type with the magnitude of another number, if that is smaller. */
  public SqlType narrowedTo(SqlType other) {
    return kind == other.kind && other.magnitude.compareTo(magnitude) < 0
        ? new SqlType(
            kind, size, scale, other.magnitude, traits, variant, parameters, custom, collation)
        : this;
  }

  /** Adds the parameters on which the operands' types depend, unless this type is fixed. */
  public SqlType dependingOn(List<? extends Typed> operands) {
    if (!is(Kind.DYNAMIC) && !is(Kind.DECIMAL)) {
      return this;
    }
    Set<Integer> numbers = new TreeSet<>();
    operands.forEach(operand -> numbers.addAll(operand.type().parameters()));
    return withParameters(numbers);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Whether this is BOOLEAN, or the type of {@code CASE … THEN 1 ELSE 0 END}. */
  public boolean isTruthValue() {
    return isInteger() && magnitude.compareTo(BigDecimal.ONE) <= 0;
  }

  /**
   * Whether one type is BOOLEAN and the other is a number. The constants 0 and 1 are excepted: the
   * SQLite dialects of Hibernate and jOOQ write them for FALSE and TRUE.
   */
  public boolean clashesWith(SqlType other) {
    SqlType number = is(Kind.BOOLEAN) ? other : this;
    return (is(Kind.BOOLEAN) || other.is(Kind.BOOLEAN))
        && number.isNumber()
        && !number.isTruthValue();
  }

  public boolean isSingleChar() {
    return isFixedLength() && size == 1;
  }

  /**
   * Whether this counts as a VARCHAR. So does an unknown type, like a bound string in PostgreSQL.
   */
  public boolean countsAsVarchar() {
    return isVarying() || is(Kind.DYNAMIC);
  }

  /** Returns the custom type of a value that is known to have one. */
  public CustomType customType() {
    return Objects.requireNonNull(custom);
  }

  /** Whether values of the two types can be compared and mixed. */
  public boolean matches(SqlType other) {
    if (is(Kind.CUSTOM) && other.is(Kind.CUSTOM)) {
      return customType().storedName().equals(other.customType().storedName());
    }
    return kind == other.kind || (isNumber() && other.isNumber()) || (hasDate() && other.hasDate());
  }

  /**
   * Returns a type that is wide enough for the values of both this type and {@code other}. The two
   * types must be {@linkplain #matches compatible}.
   */
  public SqlType or(SqlType other) {
    SqlType either =
        new SqlType(
                kind.compareTo(other.kind) > 0 ? kind : other.kind,
                wider(size, other.size),
                isMoment() ? Math.max(scale, other.scale) : wider(scale, other.scale),
                magnitude.max(other.magnitude),
                traits,
                variant == other.variant ? variant : Variant.PLAIN,
                Set.of(),
                custom,
                collation)
            .with(Trait.IGNORES_CASE, ignoresCase() || other.ignoresCase())
            .with(Trait.ZONED, hasZone() || other.hasZone())
            .with(
                Trait.MIXED_SCALE,
                isNumber() && (scale != other.scale || hasMixedScale() || other.hasMixedScale()));
    return isWide() || other.isWide() ? either.with(Trait.SHORT, false) : either.shortened();
  }

  private static int wider(int one, int other) {
    return one == UNLIMITED || other == UNLIMITED ? UNLIMITED : Math.max(one, other);
  }

  /**
   * Returns the total number of digits that a value of this decimal type can have: 5 if the largest
   * value is 999.99. The scale must be known.
   */
  public int precision() {
    return Math.max(1, magnitude.precision() - magnitude.scale() + scale);
  }

  /**
   * Returns the type to which a literal or parameter is converted when it is combined with an
   * expression of this type, like the {@code ?} in {@code created = ?}.
   */
  public ColumnType toConversionTarget() {
    return hasZone()
        ? new ColumnType(ColumnType.Kind.TIMESTAMP, size, scale, Variant.WITH_ZONE)
        : toColumnType();
  }

  public ColumnType toColumnType() {
    return switch (kind) {
      case NULL, DYNAMIC, ROW, DURATION, PERIOD -> ColumnType.ANY;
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
              : ColumnType.decimal(
                  Math.max(magnitude.compareTo(UNBOUNDED) < 0 ? precision() : 38, scale), scale);
      case TEXT, UUID, TIME, TIMESTAMP ->
          new ColumnType(ColumnType.Kind.valueOf(kind.name()), size, scale, variant);
    };
  }

  /** Returns the name of this type for error messages. */
  public String description() {
    if (is(Kind.CUSTOM)) {
      return SqlNames.lower(customType().name());
    }
    return isInterval() ? "interval" : is(Kind.DYNAMIC) ? "unknown" : SqlNames.lower(kind.name());
  }
}
