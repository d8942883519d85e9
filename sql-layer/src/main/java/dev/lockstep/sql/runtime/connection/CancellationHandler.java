package dev.lockstep.sql.runtime.connection;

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
  private static final int OPERATIONS_PER_CHECK = 10_000;

  private Cancellation cancellation = Cancellation.ENDLESS;

  private CancellationHandler() {}

  /** Installs a handler. Call {@link #remove} before closing the connection. */
  public static CancellationHandler install(Connection connection) throws SQLException {
    CancellationHandler handler = new CancellationHandler();
    setHandler(connection, OPERATIONS_PER_CHECK, handler);
    return handler;
  }

  public static void remove(Connection connection) throws SQLException {
    clearHandler(connection);
  }

  /** Sets the cancellation signal that this handler polls to decide whether to interrupt SQLite. */
  public void use(Cancellation newPatience) {
    cancellation = newPatience;
  }

  public Cancellation cancellation() {
    return cancellation;
  }

  @Override
  protected int progress() {
    return cancellation.isOver() ? 1 : 0;
  }
}
