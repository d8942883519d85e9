package dev.lockstep.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Every way to connect has the dialect, and the reset removes what was defined with it. */
class PostgresDialectExtensionIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP =
      LockstepExtension.oneNode()
          .withPostgres15Dialect()
          .withSchema(PostgresDialectExtensionIT::createSchema)
          .withDatabase("billing", PostgresDialectExtensionIT::createSchema);

  private static void createSchema(DataSource dataSource) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE SCHEMA app");
      statement.execute(
          "CREATE TABLE app.invoice (Id SERIAL PRIMARY KEY, Sent DATE DEFAULT now())");
      statement.execute("INSERT INTO app.invoice DEFAULT VALUES");
    }
  }

  @RepeatedTest(2)
  void allConnectionsActAsPostgres(Connection injected) throws SQLException {
    assertThat(LOCKSTEP.jdbcUrl()).endsWith("?dialect=postgresql15");
    try (Connection first = DriverManager.getConnection(LOCKSTEP.jdbcUrl());
        Connection billing = LOCKSTEP.dataSourceOf("billing").getConnection()) {
      assertActsAsPostgres(injected);
      assertActsAsPostgres(first);
      assertActsAsPostgres(billing);
    }
  }

  private static void assertActsAsPostgres(Connection connection) throws SQLException {
    assertThat(connection.getMetaData().getDatabaseProductName()).isEqualTo("PostgreSQL");
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT count(*), max(id) FROM app.invoice")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getObject("count")).isEqualTo(1L);
      assertThat(rows.getObject("max")).isEqualTo(1);
    }
  }
}
