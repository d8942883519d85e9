package dev.lockstep.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Flyway's commands on a cluster. */
@Tag("slow")
final class FlywayOnLockstepIT {
  private static final int MIGRATIONS = 3;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path directory;

  private static ShopCluster cluster;
  private static HikariDataSource pool;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new ShopCluster(directory, ShopPorts.first());
    cluster.start();
    cluster.awaitLeader(System.out::println);

    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(cluster.url());
    pool = new HikariDataSource(config);
  }

  @AfterAll
  static void stopCluster() {
    if (pool != null) {
      pool.close();
    }
    cluster.close();
  }

  @AfterEach
  void clean() {
    flyway(pool).clean();
  }

  @Test
  void commandsWorkByUrlAlone() throws Exception {
    Flyway flyway =
        Flyway.configure()
            .dataSource(cluster.url(), null, null)
            .locations("classpath:flyway")
            .cleanDisabled(false)
            .load();

    assertThat(flyway.migrate().databaseType).isEqualTo("Lockstep");
    assertThat(flyway.info().applied()).hasSize(MIGRATIONS);
    assertThat(flyway.info().pending()).isEmpty();
    flyway.validate();
    assertThat(strings("SELECT count(*) FROM note")).containsExactly("5001");

    flyway.clean();
    assertThat(strings("SELECT name FROM sqlite_master WHERE name NOT LIKE 'sqlite%'")).isEmpty();
    assertThat(flyway.migrate().migrationsExecuted).isEqualTo(MIGRATIONS);
  }

  @Test
  void historyAndDefaultsAreAlikeOnAllNodes() throws Exception {
    flyway(pool).migrate();

    try (NodeFiles files = NodeFiles.awaitEqualIndex(cluster.nodes(), System.out::println)) {
      Proof proof = new Proof();
      assertThat(proof.checkEqual(files.all())).containsKeys("flyway_schema_history", "note");
      assertThat(proof.faults()).isEmpty();
    }
  }

  private static Flyway flyway(DataSource dataSource) {
    return Flyway.configure()
        .dataSource(dataSource)
        .locations("classpath:flyway")
        .cleanDisabled(false)
        .load();
  }

  private static List<String> strings(String sql) throws SQLException {
    List<String> strings = new ArrayList<>();
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        strings.add(rows.getString(1));
      }
    }
    return strings;
  }
}
