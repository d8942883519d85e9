package dev.lockstep.cli.importer.core;

/** An import ended early; the message says where in the source, why, and what has taken effect. */
public final class ImportException extends Exception {
  private static final long serialVersionUID = 1L;

  public ImportException(String message) {
    super(message);
  }

  public ImportException(String message, Throwable cause) {
    super(message, cause);
  }
}
