package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In SQLite's mode, {@code lockstep} is the only schema beside {@code main}. */
final class SystemSchemaInSqliteModeIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode().inSqliteMode();

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(LOCKSTEP.jdbcUrl());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE lockstep.nodes ADD COLUMN a",
        "CREATE INDEX lockstep.i ON nodes(port)"
      })
  void definitionsAreReadOnly(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (boolean autoCommit : new boolean[] {true, false}) {
        connection.setAutoCommit(autoCommit);
        assertThatThrownBy(() -> statement.execute(sql))
            .hasFieldOrPropertyWithValue("SQLState", "42501")
            .hasMessageContaining("are read-only");
      }
    }
  }

  @Test
  void metadataShowsThemToThoseWhoAskForTheirSchema() throws SQLException {
    try (Connection connection = connect()) {
      DatabaseMetaData metadata = connection.getMetaData();
      for (boolean autoCommit : new boolean[] {true, false}) {
        connection.setAutoCommit(autoCommit);
        try (ResultSet tables = metadata.getTables(null, "lockstep", "%", null)) {
          assertThat(names(tables, "TABLE_SCHEM", "TABLE_NAME", "TABLE_TYPE"))
              .containsExactly(
                  "lockstep|all_databases|SYSTEM TABLE",
                  "lockstep|connections|SYSTEM TABLE",
                  "lockstep|databases|SYSTEM TABLE",
                  "lockstep|feeds|SYSTEM TABLE",
                  "lockstep|grants|SYSTEM TABLE",
                  "lockstep|index_builds|SYSTEM TABLE",
                  "lockstep|locks|SYSTEM TABLE",
                  "lockstep|nodes|SYSTEM TABLE",
                  "lockstep|sessions|SYSTEM TABLE",
                  "lockstep|slow_statements|SYSTEM TABLE",
                  "lockstep|statements|SYSTEM TABLE",
                  "lockstep|transactions|SYSTEM TABLE",
                  "lockstep|users|SYSTEM TABLE");
        }
        try (ResultSet columns = metadata.getColumns(null, "lockstep", "lo%", "%")) {
          assertThat(names(columns, "TABLE_SCHEM", "TABLE_NAME", "COLUMN_NAME", "TYPE_NAME"))
              .containsExactly(
                  "lockstep|locks|name|TEXT",
                  "lockstep|locks|session_id|TEXT",
                  "lockstep|locks|count|INTEGER");
        }
      }
      connection.rollback();
      try (ResultSet tables =
          metadata.getTables(null, "LOCKSTEP", "n_des", new String[] {"SYSTEM TABLE"})) {
        assertThat(names(tables, "TABLE_NAME")).containsExactly("nodes");
      }
      try (ResultSet tables = metadata.getTables(null, "lockstep", "%", new String[] {"TABLE"})) {
        assertThat(names(tables, "TABLE_NAME")).isEmpty();
      }
      try (ResultSet schemas = metadata.getSchemas(null, "lockstep")) {
        assertThat(names(schemas, "TABLE_SCHEM")).containsExactly("lockstep");
      }
    }
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", "%", "main", "lock%", "lockste_"})
  void metadataHidesThemFromAllOthers(String schema) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS sessions (mine TEXT)");
      DatabaseMetaData metadata = connection.getMetaData();
      try (ResultSet tables = metadata.getTables(null, schema, "%", null);
          ResultSet columns = metadata.getColumns(null, schema, "%", "%");
          ResultSet schemas = metadata.getSchemas(null, schema)) {
        assertThat(names(tables, "TABLE_SCHEM")).isSubsetOf("main");
        assertThat(names(columns, "TABLE_SCHEM")).isSubsetOf("main");
        assertThat(names(schemas, "TABLE_SCHEM")).isSubsetOf("main");
      }
    }
  }

  private static List<String> names(ResultSet rows, String... columns) throws SQLException {
    List<String> names = new ArrayList<>();
    while (rows.next()) {
      StringBuilder name = new StringBuilder();
      for (String column : columns) {
        name.append(name.length() == 0 ? "" : "|").append(rows.getString(column));
      }
      names.add(name.toString());
    }
    return names;
  }
}
