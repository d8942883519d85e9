package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.stored.InternalTables;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;

/**
 * The secret key from which a database's replicas generate random numbers. Clients know their
 * commands' seeds, but cannot predict the numbers without the key. It is stored in a table that
 * statements cannot access.
 */
public final class RandomKey {
  public static final int BYTES = 32;

  /** The internal table that stores the key. */
  public static final String TABLE = InternalTables.PREFIX + "random";

  private static final SecureRandom RANDOM = new SecureRandom();

  private final byte[] bytes;

  /** Creates a key from exactly {@link #BYTES} bytes. */
  public RandomKey(byte[] bytes) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException("a key of " + bytes.length + " bytes, not " + BYTES);
    }
    this.bytes = bytes.clone();
  }

  /** Generates a new random key. */
  public static RandomKey draw() {
    byte[] bytes = new byte[BYTES];
    RANDOM.nextBytes(bytes);
    return new RandomKey(bytes);
  }

  /** Reads the database's key, or returns null if none is stored yet. */
  public static RandomKey read(Connection connection) throws SQLException {
    try (PreparedStatement table =
        connection.prepareStatement("SELECT 1 FROM main.sqlite_schema WHERE name = ?")) {
      table.setString(1, TABLE);
      try (ResultSet row = table.executeQuery()) {
        if (!row.next()) {
          return null;
        }
      }
    }
    try (PreparedStatement key = connection.prepareStatement("SELECT key FROM main." + TABLE);
        ResultSet row = key.executeQuery()) {
      return row.next() ? new RandomKey(row.getBytes(1)) : null;
    }
  }

  /** Stores this key in the database, unless a key is already stored. */
  public void store(InternalTables.Writer writer) throws SQLException {
    writer.createInternalTable(
        "CREATE TABLE IF NOT EXISTS "
            + TABLE
            + "(id INTEGER PRIMARY KEY CHECK (id = 1), key BLOB NOT NULL)");
    try (PreparedStatement row =
        writer.connection().prepareStatement("INSERT OR IGNORE INTO " + TABLE + " VALUES (1, ?)")) {
      row.setBytes(1, bytes);
      row.execute();
    }
  }

  public byte[] bytes() {
    return bytes.clone();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RandomKey key && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  /** Returns a placeholder, so that the key never appears in logs or messages. */
  @Override
  public String toString() {
    return "a secret";
  }
}
