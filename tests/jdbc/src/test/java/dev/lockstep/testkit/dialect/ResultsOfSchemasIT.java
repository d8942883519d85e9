package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A result knows which of two tables with one name it comes from. */
final class ResultsOfSchemasIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private static final String TABLES =
      """
      CREATE SCHEMA IF NOT EXISTS billing;
      CREATE TABLE public.note (id INT PRIMARY KEY, body TEXT);
      CREATE TABLE billing.note (id INT PRIMARY KEY, body TEXT);
      INSERT INTO public.note VALUES (1, 'old');
      INSERT INTO billing.note VALUES (1, 'old')
      """;

  @ParameterizedTest
  @CsvSource({
    "public,  note,         public,  new old",
    "public,  billing.note, billing, old new",
    "billing, note,         billing, old new",
    "billing, public.note,  public,  new old"
  })
  void anEditReachesTheTableThatWasRead(String path, String table, String schema, String bodies)
      throws SQLException {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl());
        Statement statement =
            connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)) {
      statement.execute(TABLES);
      connection.setSchema(path);

      ResultSet rows = statement.executeQuery("SELECT id, body, 1 AS one FROM " + table);
      ResultSetMetaData columns = rows.getMetaData();
      assertThat(columns.getSchemaName(2)).isEqualTo(schema);
      assertThat(columns.getTableName(2)).isEqualTo("note");
      assertThat(columns.getSchemaName(3)).isEmpty();
      rows.next();
      rows.updateString("body", "new");
      rows.updateRow();

      ResultSet both =
          statement.executeQuery(
              "SELECT a.body || ' ' || b.body FROM public.note a, billing.note b");
      both.next();
      assertThat(both.getString(1)).isEqualTo(bodies);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSystemTableIsNotTakenForTheUsersTableOfItsName(boolean inTransaction) throws SQLException {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE nodes (node_id TEXT PRIMARY KEY)");
      connection.setAutoCommit(!inTransaction);

      assertThat(sourceOf(connection, "SELECT node_id FROM nodes")).isEqualTo("public.nodes");
      assertThat(sourceOf(connection, "SELECT node_id FROM lockstep.nodes"))
          .isEqualTo("lockstep.nodes");
      assertThat(sourceOf(connection, "SELECT a.node_id FROM lockstep.nodes a, nodes b"))
          .isEqualTo(".");
    }
  }

  /** Returns the schema and table of the first column, which a description and a result share. */
  private static String sourceOf(Connection connection, String sql) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      ResultSetMetaData described = query.getMetaData();
      ResultSetMetaData columns = query.executeQuery().getMetaData();
      assertThat(described.getSchemaName(1)).isEqualTo(columns.getSchemaName(1));
      return columns.getSchemaName(1) + "." + columns.getTableName(1);
    }
  }
}
