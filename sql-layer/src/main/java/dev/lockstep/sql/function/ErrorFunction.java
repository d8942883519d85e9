package dev.lockstep.sql.function;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * {@code lockstep_error(message)}: fails with the message. For translations, where the standard
 * wants an error that SQLite has no words for.
 */
final class ErrorFunction extends JavaFunction {
  static final String NAME = "lockstep_error";

  /** More than any result of a command keeps of a message. */
  private static final int CHARACTERS_MAX = 1 << 16;

  static void register(Connection connection) throws SQLException {
    Function.create(connection, NAME, new ErrorFunction(), 1, 0);
  }

  @Override
  void call() throws SQLException {
    String message = value_text(0);
    boolean endless = message != null && message.length() > CHARACTERS_MAX;
    // SQLite and its driver would copy the whole of it several times, and nobody reads that much.
    error(endless ? message.substring(0, CHARACTERS_MAX) : message);
  }
}
