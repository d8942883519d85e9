package dev.lockstep.sql.runtime.function;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * Implements {@code lockstep_error(message)}, which fails with the message. Translated SQL uses it
 * to raise errors that the standard requires.
 */
final class ErrorFunction extends JavaFunction {
  static final String NAME = "lockstep_error";

  /**
   * The length at which error messages are truncated. The result of a replicated command keeps
   * fewer characters than this anyway.
   */
  private static final int CHARACTERS_MAX = 1 << 16;

  static void register(Connection connection) throws SQLException {
    Function.create(connection, NAME, new ErrorFunction(), 1, 0);
  }

  @Override
  void call() throws SQLException {
    // sqlite-jdbc reports a null message as a lack of memory, for which replicas would wait.
    String message = String.valueOf(value_text(0));
    boolean endless = message.length() > CHARACTERS_MAX;
    // Truncate, because SQLite and its driver copy the message several times.
    error(endless ? message.substring(0, CHARACTERS_MAX) : message);
  }
}
