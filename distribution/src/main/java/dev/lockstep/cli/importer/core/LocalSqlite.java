package dev.lockstep.cli.importer.core;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.UUID;

/** Opens the SQLite databases in which an import tries statements before it sends anything. */
public final class LocalSqlite {
  private LocalSqlite() {}

  /** An empty database. It moves from memory to a temporary file when it outgrows 64 MiB. */
  public static Connection open() throws SQLException {
    Properties settings = new Properties();
    settings.setProperty("cache_size", "-65536");
    // An imported file must not open other files.
    settings.setProperty("limit_attached", "0");
    // Otherwise sqlite-jdbc refuses the INSERT of a blob above 500 kB.
    settings.setProperty("limit_sql_length", String.valueOf(Integer.MAX_VALUE));
    // Otherwise sqlite-jdbc runs a SELECT after every statement.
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

  /** Stands in for the function of the nodes, which is the default of many keys. */
  private static final class RandomUuid extends org.sqlite.Function {
    @Override
    protected void xFunc() throws SQLException {
      result(UUID.randomUUID().toString());
    }
  }
}
