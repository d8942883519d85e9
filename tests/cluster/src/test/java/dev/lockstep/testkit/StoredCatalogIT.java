package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.StoredCatalog;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas keep the stored catalog . */
@Tag("slow")
final class StoredCatalogIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir private Path directory;

  @Test
  void allNodesHaveTheRowsOfCommittedObjects() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3);
        Connection connection = connect(cluster);
        Statement sql = connection.createStatement();
        Connection other = connect(cluster);
        Statement otherSql = other.createStatement()) {
      // A database's first statistics change the steps of a rebuild, which then cannot be resumed.
      sql.execute("ALTER DATABASE SET auto_analyze = off");
      sql.execute("CREATE TABLE t (n INT); CREATE VIEW v AS SELECT n FROM t");
      sql.execute(
          "INSERT INTO t VALUES (1); ALTER VIEW v RENAME TO w; CREATE FEED f ON t KEEP 1 DAY");
      CatchUp.await(cluster, PATIENCE);
      Map<String, Integer> before = storedOids(cluster, "n1");

      connection.setAutoCommit(false);
      assertThat(new SchemaReader().readFromNode(connection).relation("w")).isNotNull();
      sql.execute("CREATE TEMP TABLE scratch (n INT) ON COMMIT DROP");
      sql.execute("CREATE TABLE mine (n INT)");
      Savepoint savepoint = connection.setSavepoint();
      sql.execute("ALTER VIEW w RENAME TO undone");
      connection.rollback(savepoint);
      sql.execute("ALTER TABLE t ALTER n TYPE DECIMAL(5,2)");
      cluster.kill(cluster.awaitLeader(PATIENCE));
      connection.commit();
      otherSql.execute("CREATE TABLE theirs (n INT)");
      CatchUp.await(cluster, PATIENCE);

      Map<String, Integer> after = storedOids(cluster, cluster.awaitLeader(PATIENCE));
      assertThat(after)
          .containsAllEntriesOf(before)
          .containsOnlyKeys("t", "w", "f", "mine", "theirs");
      for (String node : cluster.running()) {
        assertThat(storedOids(cluster, node)).isEqualTo(after).isEqualTo(modelOids(cluster, node));
      }
    }
  }

  @Test
  void concurrentTransactionsGiveTheirObjectsLastingOids() throws Exception {
    String oid = "SELECT oid FROM pg_class WHERE relname = '%s'";
    try (LocalCluster cluster = LocalCluster.start(directory, 1);
        Connection first = connect(cluster);
        Statement firstSql = first.createStatement();
        Connection second = connect(cluster);
        Statement secondSql = second.createStatement()) {
      first.setAutoCommit(false);
      second.setAutoCommit(false);
      firstSql.execute("CREATE TABLE a (n INT)");
      secondSql.execute("CREATE TABLE b (n INT); ALTER TABLE b RENAME TO c");
      int ofA = number(firstSql, oid.formatted("a"));
      int ofC = number(secondSql, oid.formatted("c"));
      second.commit();
      first.commit();

      assertThat(storedOids(cluster, "n1")).isEqualTo(Map.of("a", ofA, "c", ofC));
      assertThat(ofA).isNotEqualTo(ofC);
      assertThatThrownBy(() -> firstSql.execute("DELETE FROM sqlite_lockstep_object"))
          .hasMessageContaining("reserved");
    }
  }

  private static int number(Statement sql, String query) throws SQLException {
    try (ResultSet row = sql.executeQuery(query)) {
      row.next();
      return row.getInt(1);
    }
  }

  private static Connection connect(LocalCluster cluster) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + "?loginTimeout=5m&failoverTimeout=5m");
  }

  private static Map<String, Integer> storedOids(LocalCluster cluster, String node)
      throws SQLException {
    try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + cluster.stateFile(node))) {
      return StoredCatalog.read(file).entrySet().stream()
          .collect(Collectors.toMap(row -> row.getKey().storedName(), row -> row.getValue().oid()));
    }
  }

  private static Map<String, Integer> modelOids(LocalCluster cluster, String node)
      throws SQLException {
    try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + cluster.stateFile(node))) {
      return new SchemaReader()
          .read(file).objects().stream()
              .filter(object -> object.kind() != SchemaObject.Kind.INTERNAL)
              .collect(Collectors.toMap(SchemaObject::name, SchemaObject::oid));
    }
  }
}
