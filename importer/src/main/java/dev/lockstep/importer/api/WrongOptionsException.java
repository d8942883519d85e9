package dev.lockstep.importer.api;

/** An option is invalid, or does not fit the kind of file. Nothing was imported. */
public final class WrongOptionsException extends Exception {
  private static final long serialVersionUID = 1L;

  public WrongOptionsException(String message) {
    super(message);
  }

  public WrongOptionsException(String message, Throwable cause) {
    super(message, cause);
  }
}
