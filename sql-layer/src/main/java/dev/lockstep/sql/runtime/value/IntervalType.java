package dev.lockstep.sql.runtime.value;

/**
 * PostgreSQL's intervals, which are stored as the texts that it shows. So every client and every
 * other program can read them. Queries compare their {@linkplain Interval#length lengths}.
 */
public enum IntervalType implements CustomType {
  INTERVAL;

  /** The first log format in which replicas know the type. */
  public static final int FORMAT = 5;

  /** Older drivers know no such family, and show the argument as the type's name. */
  private static final String STORED_NAME = StoredTypeName.of("SPAN", "INTERVAL");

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
