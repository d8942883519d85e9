package dev.lockstep.server.cli.common;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** What the number of an option may be; who gives another one is told the option's name. */
public final class Range {
  private Range() {}

  /**
   * The number, if it is allowed.
   *
   * @param option as it is typed
   * @throws OutOfRangeException if not
   */
  public static long check(String option, long number, long min, long max) {
    if (number < min || number > max) {
      throw new OutOfRangeException(option, number, "from " + min + " to " + max + " are allowed");
    }
    return number;
  }

  /** The same for smaller numbers. */
  public static int check(String option, int number, int min, int max) {
    return (int) check(option, (long) number, min, max);
  }

  /** The number, if it is at least 1. */
  public static long positive(String option, long number) {
    if (number < 1) {
      throw new OutOfRangeException(option, number, "at least 1 is needed");
    }
    return number;
  }

  /** The same for smaller numbers. */
  public static int positive(String option, int number) {
    return (int) positive(option, (long) number);
  }

  /**
   * Looks at what {@code --timeout-millis} of a command is.
   *
   * @throws ParameterException if it is no time
   */
  public static void checkTimeout(CommandLine command, int millis) {
    try {
      positive("--timeout-millis", millis);
    } catch (OutOfRangeException e) {
      throw new ParameterException(command, e.getMessage(), e);
    }
  }
}
