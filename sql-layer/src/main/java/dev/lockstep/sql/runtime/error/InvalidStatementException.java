package dev.lockstep.sql.runtime.error;

/** Thrown when a statement is invalid even as standard SQL. */
public final class InvalidStatementException extends UntranslatableException {
  private static final long serialVersionUID = 1L;

  private final String sqlState;

  public InvalidStatementException(String sqlState, String message) {
    super(message);
    this.sqlState = sqlState;
  }

  public String sqlState() {
    return sqlState;
  }

  @Override
  public StatementException asRefusal() {
    return Refusal.of(sqlState(), getMessage());
  }
}
