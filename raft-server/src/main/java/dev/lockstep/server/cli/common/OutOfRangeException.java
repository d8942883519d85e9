package dev.lockstep.server.cli.common;

/** Signals that an option's numeric value is out of range. */
final class OutOfRangeException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String option;

  /**
   * @param option as it is typed; the message begins with it
   */
  OutOfRangeException(String option, long number, String allowed) {
    super(option + " of " + number + ": " + allowed);
    this.option = option;
  }

  String option() {
    return option;
  }
}
