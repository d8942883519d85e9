package dev.lockstep.sql.runtime.error;

/** Creates the exceptions for statements that SQLite would accept but Lockstep rejects. */
public final class Refusal {
  /**
   * The SQLSTATE for unsupported features. The standard {@code 0A000} is avoided, because it makes
   * connection pools drop the connection.
   */
  public static final String UNSUPPORTED = SqlState.NOT_SUPPORTED.code();

  public static final String NOT_ALLOWED = SqlState.INSUFFICIENT_PRIVILEGE.code();
  public static final String SYNTAX = SqlState.SYNTAX_ERROR.code();
  public static final String NO_SUCH_COLUMN = SqlState.UNDEFINED_COLUMN.code();
  public static final String INVALID_DEFINITION = SqlState.INVALID_OBJECT_DEFINITION.code();

  public static final String CANCELLED = SqlState.QUERY_CANCELED.code();

  /**
   * The SQLSTATE for a statement that was not executed for lack of resources, and may succeed if
   * retried shortly.
   */
  public static final String BUSY = SqlState.INSUFFICIENT_RESOURCES.code();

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

  public static StatementException tooDeep() {
    return of(SqlState.STATEMENT_TOO_COMPLEX, "the statement is nested too deeply");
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

  public static StatementException of(SqlState state, String message) {
    return of(state.code(), message);
  }
}
