package dev.lockstep.sql.runtime.error;

/** Thrown when a statement is standard SQL but cannot be expressed in SQLite's dialect. */
public class UntranslatableException extends Exception {
  private static final long serialVersionUID = 1L;

  public UntranslatableException(String reason) {
    super(reason);
  }

  public StatementException asRefusal() {
    return Refusal.unsupported("not supported: " + getMessage());
  }
}
