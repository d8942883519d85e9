package dev.lockstep.server.cli.common;

/** Signals that an option's numeric value is out of range. */
final class OutOfRangeException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String option;

  /**
   * Creates an exception.
   *
   * @param option the option name as typed on the command line, which starts the message
   */
  OutOfRangeException(String option, long number, String allowed) {
    super(option + " of " + number + ": " + allowed);
    this.option = option;
  }

  String option() {
    return option;
  }
}
