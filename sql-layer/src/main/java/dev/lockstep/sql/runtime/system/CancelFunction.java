package dev.lockstep.sql.runtime.system;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * Implements {@code lockstep_cancel(connection_id)} and {@code lockstep_terminate(connection_id)},
 * like PostgreSQL's {@code pg_cancel_backend} and {@code pg_terminate_backend}. They exist only on
 * connections with the {@code lockstep} schema, so replicated statements never run them.
 */
public final class CancelFunction extends Function {
  public static final String CANCEL = "lockstep_cancel";
  public static final String TERMINATE = "lockstep_terminate";

  /**
   * SQLITE_DIRECTONLY: forbids calls from views and triggers, which another user may have written.
   */
  private static final int DIRECT_ONLY = 0x80000;

  /** SQLite's code of TEXT (sqlite.org/c3ref/c_blob.html). */
  private static final int TEXT = 3;

  private final SystemContent content;
  private final boolean whole;

  private CancelFunction(SystemContent content, boolean whole) {
    this.content = content;
    this.whole = whole;
  }

  static void register(Connection connection, SystemContent content) throws SQLException {
    Function.create(connection, CANCEL, new CancelFunction(content, false), 1, DIRECT_ONLY);
    Function.create(connection, TERMINATE, new CancelFunction(content, true), 1, DIRECT_ONLY);
  }

  @Override
  protected void xFunc() throws SQLException {
    if (value_type(0) == TEXT) {
      result(content.end(value_text(0), whole) ? 1 : 0);
    } else {
      error((whole ? TERMINATE : CANCEL) + "(): a connection_id of lockstep.connections is needed");
    }
  }
}
