package dev.lockstep.sql.runtime.function;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import org.sqlite.Function;

/**
 * Implements {@code gen_random_uuid()}, which returns a version 4 UUID as a string. Uses the
 * replicated command's random generator.
 */
final class UuidFunction extends JavaFunction {
  private final StatementContext context;

  private UuidFunction(StatementContext context) {
    this.context = context;
  }

  static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(connection, "gen_random_uuid", new UuidFunction(context), 0, 0);
  }

  @Override
  void call() throws SQLException {
    byte[] bytes = new byte[2 * Long.BYTES];
    context.random().fill(bytes);
    // Set the version and variant bits (RFC 9562, section 5.4).
    bytes[6] = (byte) ((bytes[6] & 0x0f) | 0x40);
    bytes[8] = (byte) ((bytes[8] & 0x3f) | 0x80);
    ByteBuffer halves = ByteBuffer.wrap(bytes);
    result(new UUID(halves.getLong(), halves.getLong()).toString());
  }
}
