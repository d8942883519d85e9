package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Another client's DDL makes the leader check a transaction again, but not the SQL it generated.
 */
@Tag("slow")
final class MigrationBesideDefinitionIT {
  private static final List<String> MIGRATION =
      List.of(
          "TRUNCATE TABLE parent",
          "CREATE TABLE b(x INT)",
          "ALTER TABLE b ADD FOREIGN KEY (x) REFERENCES parent",
          "ALTER TABLE b ALTER COLUMN x TYPE BIGINT",
          "ALTER TABLE b ALTER COLUMN x SET DEFAULT 1",
          "ALTER TABLE b ADD PRIMARY KEY (x)",
          "COMMENT ON TABLE b IS 'new'",
          "DROP TABLE child CASCADE");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void translatedStatementsPass(boolean autoCommit, @TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1);
        Connection migrating =
            DriverManager.getConnection(cluster.jdbcUrl() + "?isolation=serializable");
        Connection other =
            DriverManager.getConnection(cluster.jdbcUrl() + "?isolation=serializable");
        Statement migration = migrating.createStatement();
        Statement beside = other.createStatement()) {
      beside.execute(
          "CREATE TABLE parent(id INTEGER PRIMARY KEY); CREATE TABLE child(id INT REFERENCES parent"
              + " ON DELETE CASCADE)");
      migrating.setAutoCommit(autoCommit);
      migration.execute("INSERT INTO parent VALUES (1)");
      beside.execute("CREATE TABLE unrelated(x)");
      for (String sql : MIGRATION) {
        migration.addBatch(sql);
      }
      migration.executeBatch();
      migrating.setAutoCommit(true);

      assertThat(beside.executeQuery("SELECT id FROM parent UNION SELECT x FROM b").next())
          .isFalse();
    }
  }
}
