package dev.lockstep.server.cli.common;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Range checks for numeric options, with error messages that name the option. */
public final class Range {
  private Range() {}

  /**
   * Returns the number after checking that it is between {@code min} and {@code max}, inclusive.
   *
   * @param option the option name as typed on the command line
   * @throws OutOfRangeException if the number is out of range
   */
  public static long check(String option, long number, long min, long max) {
    if (number < min || number > max) {
      throw new OutOfRangeException(option, number, "from " + min + " to " + max + " are allowed");
    }
    return number;
  }

  /** Returns the number, or throws if it is not between {@code min} and {@code max}, inclusive. */
  public static int check(String option, int number, int min, int max) {
    return (int) check(option, (long) number, min, max);
  }

  /** Returns the number, or throws {@link OutOfRangeException} if it is less than 1. */
  public static long positive(String option, long number) {
    if (number < 1) {
      throw new OutOfRangeException(option, number, "at least 1 is needed");
    }
    return number;
  }

  /** Returns the number, or throws if it is less than 1. */
  public static int positive(String option, int number) {
    return (int) positive(option, (long) number);
  }

  /**
   * Validates a command's {@code --timeout-millis}.
   *
   * @throws ParameterException if the value is not positive
   */
  public static void checkTimeout(CommandLine command, int millis) {
    try {
      positive("--timeout-millis", millis);
    } catch (OutOfRangeException e) {
      throw new ParameterException(command, e.getMessage(), e);
    }
  }
}
