package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * The SQL function by which SQLite's triggers pass values to Java. Users cannot call it, because
 * its name is reserved.
 */
public final class RowEventFunction extends JavaFunction {

  /** Takes the arguments of a call. An exception fails the statement, even with OR IGNORE. */
  public interface Receiver {
    void receive(Object[] arguments) throws InvalidValueException;
  }

  private final Receiver receiver;

  private RowEventFunction(Receiver receiver) {
    this.receiver = receiver;
  }

  public static void register(Connection connection, String name, Receiver receiver)
      throws SQLException {
    Function.create(connection, name, new RowEventFunction(receiver), -1, 0);
  }

  @Override
  void call() throws SQLException {
    Object[] arguments = new Object[args()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = valueAt(i);
    }
    try {
      receiver.receive(arguments);
    } catch (InvalidValueException e) {
      error(e.encoded());
    }
  }
}
