package dev.lockstep.sql.pipeline.inference;

/** Thrown when Calcite cannot infer the types of a valid statement. */
public final class UntypedException extends Exception {
  private static final long serialVersionUID = 1L;

  public UntypedException(String message) {
    super(message);
  }

  public UntypedException(Throwable cause) {
    super(cause);
  }
}
