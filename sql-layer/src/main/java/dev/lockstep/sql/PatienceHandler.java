package dev.lockstep.sql;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * Has SQLite end what it compiles or runs on a connection when nobody waits for it any more. For
 * the thread that uses the connection.
 */
final class PatienceHandler extends ProgressHandler {
  /** Of SQLite's virtual machine and its parser, between two looks: far less than a millisecond. */
  private static final int OPERATIONS_BETWEEN_LOOKS = 10_000;

  private Patience patience = Patience.ENDLESS;

  private PatienceHandler() {}

  /** Given back with the connection, before which {@link #remove} is called. */
  static PatienceHandler install(Connection connection) throws SQLException {
    PatienceHandler handler = new PatienceHandler();
    setHandler(connection, OPERATIONS_BETWEEN_LOOKS, handler);
    return handler;
  }

  static void remove(Connection connection) throws SQLException {
    clearHandler(connection);
  }

  /** Whose patience counts from now on. */
  void use(Patience newPatience) {
    patience = newPatience;
  }

  Patience patience() {
    return patience;
  }

  @Override
  protected int progress() {
    return patience.isOver() ? 1 : 0;
  }
}
