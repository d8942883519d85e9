package dev.lockstep.sql.connection;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * A progress handler that interrupts compilation or execution once the request is cancelled.
 * Confined to the connection's thread.
 */
public final class CancellationHandler extends ProgressHandler {
  /**
   * The number of SQLite VM operations between cancellation checks. That many operations take far
   * less than a millisecond.
   */
  private static final int OPERATIONS_BETWEEN_LOOKS = 10_000;

  private Cancellation patience = Cancellation.ENDLESS;

  private CancellationHandler() {}

  /** Installs a handler. Call {@link #remove} before closing the connection. */
  public static CancellationHandler install(Connection connection) throws SQLException {
    CancellationHandler handler = new CancellationHandler();
    setHandler(connection, OPERATIONS_BETWEEN_LOOKS, handler);
    return handler;
  }

  public static void remove(Connection connection) throws SQLException {
    clearHandler(connection);
  }

  /** Sets the cancellation signal that this handler polls to decide whether to interrupt SQLite. */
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
