package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.RaisedStates;
import dev.lockstep.sql.runtime.value.InvalidValueException;

/** The function with which a folded body executes RAISE: it takes an SQLSTATE and a message. */
public final class RaisedError {

  public static final String FUNCTION = "lockstep_raise";

  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily().since(4).scalar(FUNCTION, 2, RaisedError::raise);

  private static final int MESSAGE_CHARACTERS_MAX = 1 << 16;

  private RaisedError() {}

  /** Returns a call, given the SQL of its arguments. */
  public static String call(String state, String message) {
    return FUNCTION + "(" + state + ", " + message + ")";
  }

  private static Object raise(Object[] arguments) throws InvalidValueException {
    if (!(arguments[0] instanceof String state) || !RaisedStates.isValid(state)) {
      throw new InvalidValueException(
          SqlState.UNDEFINED_OBJECT.code(), "the ERRCODE of RAISE is no SQLSTATE");
    }
    String message = arguments[1] instanceof String text ? text : state;
    throw InvalidValueException.raised(
        state, message.substring(0, Math.min(message.length(), MESSAGE_CHARACTERS_MAX)));
  }
}
