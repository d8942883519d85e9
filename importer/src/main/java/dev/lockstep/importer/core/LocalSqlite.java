package dev.lockstep.importer.core;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.UUID;

/** Opens the SQLite databases in which an import tries statements before it sends anything. */
public final class LocalSqlite {
  private LocalSqlite() {}

  /**
   * Opens an empty database, which spills from memory to a temporary file when it exceeds 64 MiB.
   */
  public static Connection open() throws SQLException {
    Properties settings = new Properties();
    settings.setProperty("cache_size", "-65536");
    // An imported file must not open other files.
    settings.setProperty("limit_attached", "0");
    // With its default length limit, sqlite-jdbc rejects the INSERT of a blob larger than 500 kB.
    settings.setProperty("limit_sql_length", String.valueOf(Integer.MAX_VALUE));
    // With generated keys enabled, sqlite-jdbc runs an extra SELECT after every statement.
    settings.setProperty("jdbc.get_generated_keys", "false");
    Connection connection = DriverManager.getConnection("jdbc:sqlite:", settings);
    try {
      org.sqlite.Function.create(connection, "gen_random_uuid", new RandomUuid(), 0, 0);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /**
   * A local substitute for the server's {@code gen_random_uuid()}, which many key columns use as
   * their default.
   */
  private static final class RandomUuid extends org.sqlite.Function {
    @Override
    protected void xFunc() throws SQLException {
      result(UUID.randomUUID().toString());
    }
  }
}
