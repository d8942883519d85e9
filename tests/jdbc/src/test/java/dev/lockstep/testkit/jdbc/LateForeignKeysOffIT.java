package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Savepoint;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The driver tries a late PRAGMA on a copy of the transaction, whose conflict must leave no trace.
 */
@Tag("slow")
final class LateForeignKeysOffIT {
  @Test
  void savepointSurvivesTheRefusal(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.startInSqliteMode(directory, 1);
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE t(id INTEGER PRIMARY KEY, up INT REFERENCES t ON DELETE CASCADE)");
      statement.execute("INSERT INTO t VALUES (1, NULL), (2, 1)");
      connection.setAutoCommit(false);
      Savepoint savepoint = connection.setSavepoint();
      statement.execute("DELETE FROM t WHERE id = 1");

      assertThatThrownBy(() -> statement.execute("PRAGMA foreign_keys = OFF"))
          .hasMessageContaining("other results");

      connection.rollback(savepoint);
      assertThat(statement.executeQuery("SELECT id FROM t").next()).isTrue();
    }
  }
}
