package dev.lockstep.sql.connection;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * Has SQLite end what it compiles or runs on a connection when nobody waits for it any more. For
 * the thread that uses the connection.
 */
public final class CancellationHandler extends ProgressHandler {
  /** Of SQLite's virtual machine and its parser, between two looks: far less than a millisecond. */
  private static final int OPERATIONS_BETWEEN_LOOKS = 10_000;

  private Cancellation patience = Cancellation.ENDLESS;

  private CancellationHandler() {}

  /** Given back with the connection, before which {@link #remove} is called. */
  public static CancellationHandler install(Connection connection) throws SQLException {
    CancellationHandler handler = new CancellationHandler();
    setHandler(connection, OPERATIONS_BETWEEN_LOOKS, handler);
    return handler;
  }

  public static void remove(Connection connection) throws SQLException {
    clearHandler(connection);
  }

  /** Whose patience counts from now on. */
  public void use(Cancellation newPatience) {
    patience = newPatience;
  }

  public Cancellation patience() {
    return patience;
  }

  @Override
  protected int progress() {
    return patience.isOver() ? 1 : 0;
  }
}
