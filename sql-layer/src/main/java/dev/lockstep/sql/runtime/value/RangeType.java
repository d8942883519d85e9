package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.value.Range.Cut;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.time.LocalDateTime;

/**
 * PostgreSQL's ranges. They are stored as the texts that it shows in UTC. Ranges of integers and
 * dates always have the form {@code [a,b)}. So equal ranges are stored alike, except that the
 * bounds of a NUMRANGE keep their trailing zeros.
 */
public enum RangeType implements TypeDefinition {
  INT4RANGE(3904, "INTEGER"),
  INT8RANGE(3926, "BIGINT"),
  NUMRANGE(3906, "NUMERIC"),
  DATERANGE(3912, "DATE"),
  TSRANGE(3908, "TIMESTAMP"),
  TSTZRANGE(3910, "TIMESTAMPTZ");

  private static final TypeKey KEY = TypeKey.of("lockstep_range_key").indexed();

  private static final TypeKey KEY_OF_DECIMALS =
      TypeKey.of("lockstep_numrange_key").withSpellings("lockstep_numrange_plain(%s)").indexed();

  private final int oid;
  private final String elementName;

  RangeType(int oid, String elementName) {
    this.oid = oid;
    this.elementName = elementName;
  }

  /** Returns the type of the bounds. */
  public ColumnType element() {
    return ColumnType.ofBuiltIn(elementName);
  }

  @Override
  public int format() {
    return FirstFormat.RANGES;
  }

  @Override
  public int oid() {
    return oid;
  }

  @Override
  public char category() {
    return 'R';
  }

  @Override
  public TypeKey key() {
    return this == NUMRANGE ? KEY_OF_DECIMALS : KEY;
  }

  @Override
  public String condition() {
    return "$ GLOB '[[(]*,*[])]' OR $ = 'empty'";
  }

  @Override
  public String convert(Object value) throws InvalidValueException {
    RangeText text = RangeText.parse(value);
    return text.isEmpty()
        ? text.toString()
        : of(text.lower(), text.includesLower(), text.upper(), text.includesUpper()).text();
  }

  /** Returns the range between two values. Null stands for a missing bound. */
  public Range of(Object lower, boolean includesLower, Object upper, boolean includesUpper)
      throws InvalidValueException {
    Cut first = lower == null ? Cut.FIRST : Cut.at(bound(lower), !includesLower);
    Cut last = upper == null ? Cut.LAST : Cut.at(bound(upper), includesUpper);
    if (first.position().compareTo(last.position()) > 0) {
      throw Range.invalid("range lower bound must be less than or equal to range upper bound");
    }
    return first.isBefore(last) ? Range.between(canonical(first), canonical(last)) : Range.EMPTY;
  }

  /** Converts a value to the form that it has in a stored range. */
  private Object bound(Object value) throws InvalidValueException {
    return switch (this) {
      case INT4RANGE, INT8RANGE -> Coercion.assign(value, element(), null);
      case NUMRANGE -> Decimals.of(value);
      case DATERANGE, TSRANGE, TSTZRANGE ->
          value instanceof String text && RangeText.isInfinity(text)
              ? SqlNames.lower(text.trim())
              : moment(value);
    };
  }

  private String moment(Object value) throws InvalidValueException {
    Object given =
        this != TSTZRANGE && value instanceof String text ? Timestamps.withoutOffset(text) : value;
    String stored = (String) Coercion.assign(given, element(), null);
    if (this == DATERANGE) {
      return stored;
    }
    LocalDateTime moment = Timestamps.parse(stored);
    String inUtc = SessionZone.text(moment, 0, false);
    return this == TSTZRANGE ? inUtc : Timestamps.withoutOffset(inUtc);
  }

  /** The cut above an integer or a date is the cut below the next one. */
  private Cut canonical(Cut cut) throws InvalidValueException {
    if (!cut.isAbove() || cut.text() == null || cut.isInfinity()) {
      return cut;
    }
    return switch (this) {
      case INT4RANGE, INT8RANGE -> Cut.at(bound(cut.position().add(BigDecimal.ONE)), false);
      case DATERANGE ->
          Cut.at(Timestamps.text(Timestamps.parseDate(cut.text()).plusDays(1)), false);
      case NUMRANGE, TSRANGE, TSTZRANGE -> cut;
    };
  }
}
