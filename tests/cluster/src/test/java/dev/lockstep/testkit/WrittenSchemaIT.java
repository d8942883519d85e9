package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The written texts of definitions are replicated with their DDL, and have no other effect. */
@Tag("slow")
final class WrittenSchemaIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String SALE =
      "CREATE TABLE sale (id SERIAL PRIMARY KEY, amount DECIMAL(10,2))";
  private static final String GROSS =
      "CREATE VIEW gross AS SELECT sum(amount) * 1.19 AS total FROM sale";
  private static final String INDEX = "CREATE INDEX doubled ON sale ((amount * 2))";
  private static final String WIDEN = "ALTER TABLE sale ALTER amount TYPE DECIMAL(10,3)";
  private static final String TEXTS =
      "SELECT sql FROM sqlite_master WHERE tbl_name IN ('sale', 'gross') ORDER BY name DESC";

  @TempDir private Path directory;

  @Test
  void textsFollowATransactionThroughRollbacksAndFailover() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      try (Connection connection = connect(cluster, "");
          Statement sql = connection.createStatement()) {
        connection.setAutoCommit(false);
        sql.execute(SALE);
        connection.rollback();
        assertThat(column(sql, TEXTS)).isEmpty();
        sql.execute(SALE + ";" + GROSS);
        Savepoint savepoint = connection.setSavepoint();
        sql.execute("ALTER TABLE sale RENAME amount TO net");
        connection.rollback(savepoint);
        assertThat(column(sql, TEXTS)).containsExactly(SALE, GROSS);

        cluster.kill(cluster.awaitLeader(PATIENCE));
        sql.execute(INDEX + ";" + WIDEN);
        connection.commit();

        assertThat(column(sql, TEXTS)).containsExactly(SALE.replace(",2", ",3"), GROSS, INDEX);
        connection.commit();
      }
    }
  }

  @Test
  void resultsRightsAndFeedsAreUnaffected() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      try (Connection admin = connect(cluster, "&user=sa&password=x");
          Statement sql = admin.createStatement()) {
        sql.execute(
            "BEGIN;" + SALE + "; INSERT INTO sale (amount) VALUES (1), (2);" + GROSS + "; COMMIT");
        List<Integer> counts = new ArrayList<>();
        for (; sql.getUpdateCount() >= 0; sql.getMoreResults()) {
          counts.add(sql.getUpdateCount());
        }
        assertThat(counts).containsExactly(0, 2, 0);
        assertThat(column(sql, "SELECT concat(changes(), total_changes(), last_insert_rowid())"))
            .containsExactly("222");
        assertThatThrownBy(() -> sql.execute(INDEX + "; INSERT INTO sale VALUES (1, 1)"))
            .hasMessageContaining("sale.id");
        assertThatThrownBy(() -> sql.execute("DELETE FROM sqlite_lockstep_written"))
            .hasMessageContaining("reserved");

        sql.execute("CREATE FEED sold ON sale KEEP 1 DAY");
        sql.execute("CREATE USER sa SUPERUSER PASSWORD 'x'");
        sql.execute("CREATE USER ann PASSWORD 'y'");
        sql.execute("GRANT SELECT ON gross TO ann");
        sql.execute(WIDEN);
        sql.execute("INSERT INTO sale (amount) VALUES (0.001)");
        assertThat(column(sql, "SELECT new_row FROM sold")).last().asString().contains("0.001");
      }
      try (Connection ann = connect(cluster, "&user=ann&password=y");
          Statement sql = ann.createStatement()) {
        assertThat(column(sql, "SELECT total FROM gross")).containsExactly("3.57119");
        assertThat(column(sql, TEXTS)).containsExactly(SALE.replace(",2", ",3"), GROSS);
        assertThat(sql.executeQuery(TEXTS).getMetaData().getColumnTypeName(1)).isEqualTo("text");
      }
    }
  }

  private static Connection connect(LocalCluster cluster, String options) throws SQLException {
    return DriverManager.getConnection(
        cluster.jdbcUrl() + "?loginTimeout=5m&failoverTimeout=5m" + options);
  }

  private static List<String> column(Statement statement, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet row = statement.executeQuery(query)) {
      while (row.next()) {
        values.add(row.getString(1));
      }
    }
    return values;
  }
}
