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

  /**
   * Returns an exception whose message adds the file position and says that nothing was imported.
   */
  public ImportException at(SourcePosition place) {
    return new ImportException(place + ": " + getMessage() + "; nothing was imported", this);
  }
}
