package dev.lockstep.sql.standard;

/** The statement is wrong by the standard's own rules. */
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
}
