package dev.lockstep.sql.runtime.routine;

import java.util.regex.Pattern;

/** The SQLSTATEs that a routine can raise. Part of the log format. */
public final class RaisedStates {

  /** The state of a RAISE that names none. */
  public static final String DEFAULT = "P0001";

  private static final Pattern VALID = Pattern.compile("[0-9A-Z]{5}");

  /**
   * The states after which a driver repeats a statement, gives up its connection, or assumes that a
   * write may have been applied.
   */
  private static final Pattern RESERVED = Pattern.compile("08...|25006|54000|54L01|55L01|57014");

  private RaisedStates() {}

  public static boolean isValid(String state) {
    return VALID.matcher(state).matches();
  }

  /** Returns the state that the client receives if no handler catches a raised one. */
  public static String forClient(String state) {
    return RESERVED.matcher(state).matches() ? DEFAULT : state;
  }
}
