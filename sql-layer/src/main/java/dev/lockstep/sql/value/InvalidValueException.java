package dev.lockstep.sql.value;

import dev.lockstep.sql.error.SqlState;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Signals that a value does not fit a type or cannot be computed. The SQLSTATEs are PostgreSQL's.
 */
public final class InvalidValueException extends Exception {
  public static final String TOO_LONG = SqlState.STRING_DATA_RIGHT_TRUNCATION.code();
  public static final String OUT_OF_RANGE = SqlState.NUMERIC_VALUE_OUT_OF_RANGE.code();
  public static final String DATETIME_FORMAT = SqlState.INVALID_DATETIME_FORMAT.code();
  public static final String DATETIME_OVERFLOW = SqlState.DATETIME_FIELD_OVERFLOW.code();
  public static final String INVALID_TEXT = SqlState.INVALID_TEXT_REPRESENTATION.code();

  private static final long serialVersionUID = 1L;
  private static final String PREFIX = "lockstep:";

  /**
   * Matches the result of {@link #encoded}. Users can forge such a message, so SQLSTATE classes
   * that would close a connection are not accepted.
   */
  private static final Pattern ENCODED =
      Pattern.compile(PREFIX + "((?:2[123B]|42)[0-9A-Z]{3}|0AL01|54000):(.*)", Pattern.DOTALL);

  private final String sqlState;

  public InvalidValueException(String sqlState, String message) {
    super(message, null, false, false);
    this.sqlState = sqlState;
  }

  public String sqlState() {
    return sqlState;
  }

  /**
   * Returns the SQLSTATE and message as one string, because an SQL function can report only a
   * string as its error.
   */
  public String encoded() {
    return PREFIX + sqlState + ":" + getMessage();
  }

  /**
   * Parses an SQLite error message that {@link #encoded} produced. Returns null for any other
   * message.
   */
  public static InvalidValueException decode(String message) {
    Matcher parts = ENCODED.matcher(message);
    return parts.matches() ? new InvalidValueException(parts.group(1), parts.group(2)) : null;
  }
}
