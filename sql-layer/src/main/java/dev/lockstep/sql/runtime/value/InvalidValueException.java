package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.RaisedStates;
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
   * Matches an error message produced by {@link #encoded}, and captures its SQLSTATE and text. Only
   * harmless SQLSTATEs match, because a user could otherwise forge a message whose SQLSTATE closes
   * the connection.
   */
  private static final Pattern ENCODED =
      Pattern.compile(PREFIX + "((?:2[123B]|42)[0-9A-Z]{3}|0AL01|54000):(.*)", Pattern.DOTALL);

  /**
   * Matches the error that SQLite reports for an expression from {@link #raisingSql}. That
   * expression passes the encoded exception as an invalid JSON path, which the group captures.
   */
  private static final Pattern JSON_PATH_ERROR = Pattern.compile("bad JSON path: '(.*)'");

  /** Begins an error that a routine has raised, which may have almost any SQLSTATE. */
  private static final String RAISED_PREFIX = "lockstep_raise:";

  private static final Pattern RAISED =
      Pattern.compile(RAISED_PREFIX + "([0-9A-Z]{5}):(.*)", Pattern.DOTALL);

  private final String prefix;
  private final String sqlState;

  public InvalidValueException(String sqlState, String message) {
    this(PREFIX, sqlState, message);
  }

  private InvalidValueException(String prefix, String sqlState, String message) {
    super(message, null, false, false);
    this.prefix = prefix;
    this.sqlState = sqlState;
  }

  /** Returns the error of a RAISE statement. */
  public static InvalidValueException raised(String sqlState, String message) {
    return new InvalidValueException(RAISED_PREFIX, RaisedStates.forClient(sqlState), message);
  }

  /** Whether SQLite's message encodes the error of a RAISE. Formats before 4 do not decode it. */
  public static boolean isRaised(String message) {
    return message.startsWith(RAISED_PREFIX);
  }

  public String sqlState() {
    return sqlState;
  }

  /**
   * Returns the SQLSTATE and message as one string, because an SQL function can report only a
   * string as its error.
   */
  public String encoded() {
    return prefix + sqlState + ":" + getMessage();
  }

  /**
   * Returns an SQL expression that fails with this error when it is evaluated. SQLite has no
   * function for raising an error. The expression therefore passes the error's text to {@code
   * json_type} as an invalid path, which SQLite repeats in its own error message. Since that
   * function is built in, other programs can read a view that contains the expression.
   */
  public String raisingSql() {
    return "json_type('0', " + Coercion.literal(encoded()) + ")";
  }

  /**
   * Parses an SQLite error message that {@link #encoded} produced. Returns null for any other
   * message.
   */
  public static InvalidValueException decode(String message) {
    Matcher raise = RAISED.matcher(message);
    if (raise.matches()) {
      return raised(raise.group(1), raise.group(2));
    }
    Matcher path = JSON_PATH_ERROR.matcher(message);
    Matcher parts = ENCODED.matcher(path.matches() ? path.group(1) : message);
    return parts.matches() ? new InvalidValueException(parts.group(1), parts.group(2)) : null;
  }
}
