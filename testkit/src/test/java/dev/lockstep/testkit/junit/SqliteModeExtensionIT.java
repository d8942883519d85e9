package dev.lockstep.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All databases are of SQLite's kind, and are emptied between tests. */
class SqliteModeExtensionIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP =
      LockstepExtension.oneNode().inSqliteMode().withDatabase("billing");

  @RepeatedTest(2)
  void eachTestGetsEmptyDatabases(Connection first) throws SQLException {
    fill(first);
    try (Connection billing = LOCKSTEP.dataSourceOf("billing").getConnection()) {
      fill(billing);
    }
  }

  private static void fill(Connection connection) throws SQLException {
    assertThat(connection.getClientInfo("sqlMode")).isEqualTo("sqlite");
    assertThat(connection.getMetaData().getURL()).startsWith("jdbc:lockstep://");
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE node (id INTEGER PRIMARY KEY, parent REFERENCES node)");
      statement.execute("INSERT INTO node VALUES (1, 1)");
      statement.execute("CREATE VIEW nodes AS SELECT * FROM node");
      statement.execute("CREATE VIRTUAL TABLE words USING fts5(word)");
      statement.execute("CREATE TABLE \"an \"\"odd\"\" name\" (a)");
    }
  }
}
