package dev.lockstep.cli.shell;

/** Thrown when a backslash command fails; the message is shown to the user. */
class CommandException extends Exception {
  private static final long serialVersionUID = 1L;

  CommandException(String message) {
    super(message);
  }

  CommandException(String message, Throwable cause) {
    super(message, cause);
  }
}
