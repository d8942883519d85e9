package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.FirstFormat;
import java.util.regex.Pattern;

/**
 * PostgreSQL's intervals, which are stored as the texts that it shows. So every client and every
 * other program can read them. Queries compare their {@linkplain Interval#length lengths}.
 */
public enum IntervalType implements TypeDefinition {
  INTERVAL;

  /** Older drivers know no such family, and show the argument as the type's name. */
  private static final String STORED_NAME = StoredTypeName.of("SPAN", "INTERVAL");

  /** Names with other fields or digits would have to cut values. */
  private static final Pattern LONG_NAMES =
      Pattern.compile("(?i)INTERVAL(\\s+SECOND)?\\s*+(\\(\\s*+6\\s*+\\))?");

  private static final TypeKey KEY =
      TypeKey.of("lockstep_interval_key")
          .withSpellings("lockstep_interval_justified(%s)")
          .indexedAs("interval_length", "lockstep_interval_key");

  @Override
  public int format() {
    return FirstFormat.INTERVALS;
  }

  @Override
  public int oid() {
    return 1186;
  }

  @Override
  public Pattern synonyms() {
    return LONG_NAMES;
  }

  @Override
  public char category() {
    return 'T';
  }

  @Override
  public TypeKey key() {
    return KEY;
  }

  @Override
  public TypeCast castFrom(ColumnType source) {
    return source.kind() == ColumnType.Kind.TIME ? TypeCast.ASSIGNMENT : null;
  }

  @Override
  public String storedName() {
    return STORED_NAME;
  }

  @Override
  public String convert(Object value) throws InvalidValueException {
    return IntervalText.of(read(value));
  }

  /** Reads a value other than NULL. */
  public static Interval read(Object value) throws InvalidValueException {
    if (value instanceof String text) {
      return IntervalText.parse(text);
    }
    throw new InvalidValueException(
        InvalidValueException.DATETIME_FORMAT, "an interval must be a text, such as '90 seconds'");
  }

  @Override
  public String condition() {
    return "$ GLOB '*[0-9]:[0-5][0-9]:[0-5][0-9]*' OR $ GLOB '*[0-9] [ymd][eoa][any]*'";
  }
}
