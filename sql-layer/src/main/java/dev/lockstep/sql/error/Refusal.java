package dev.lockstep.sql.error;

/** Makes the errors of statements that SQLite would accept and Lockstep does not. */
public final class Refusal {
  /** Not supported: {@code 0A000} would make connection pools drop the connection. */
  public static final String UNSUPPORTED = "0AL01";

  public static final String NOT_ALLOWED = "42501";
  public static final String SYNTAX = "42601";
  public static final String NO_SUCH_COLUMN = "42703";
  public static final String INVALID_DEFINITION = "42P17";

  static final String CANCELLED = "57014";

  /** Nothing was done, and it may work a moment later. */
  public static final String BUSY = "53000";

  private static final int SQLITE_ERROR = 1;
  private static final int SQLITE_INTERRUPT = 9;
  private static final int SQLITE_AUTH = 23;

  private Refusal() {}

  public static StatementException unsupported(String message) {
    return new StatementException(UNSUPPORTED, SQLITE_ERROR, message);
  }

  public static StatementException notAllowed(String message) {
    return new StatementException(NOT_ALLOWED, SQLITE_AUTH, message);
  }

  public static StatementException cancelled() {
    return new StatementException(
        CANCELLED,
        SQLITE_INTERRUPT,
        "canceling statement: its client does not wait for it any more");
  }

  public static StatementException of(String sqlState, String message) {
    return new StatementException(sqlState, SQLITE_ERROR, message);
  }
}
