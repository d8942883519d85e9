package dev.lockstep.sql.types;

/** Calcite has no words for a statement; nothing is wrong with the statement. */
public final class UntypedException extends Exception {
  private static final long serialVersionUID = 1L;

  public UntypedException(String message) {
    super(message);
  }

  public UntypedException(Throwable cause) {
    super(cause);
  }
}
