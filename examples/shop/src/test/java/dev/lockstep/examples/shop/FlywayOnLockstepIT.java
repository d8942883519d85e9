package dev.lockstep.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.support.TestedMode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Flyway's commands on a cluster, with our plug-in and with Flyway's own SQLite type. */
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
    TestedMode.selected().applyTo(cluster.url());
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

  /** It takes Lockstep's own tables for the user's, as it does with sqlite_stat1. */
  @Test
  void flywaysOwnSqliteTypeMigratesFromABaseline() throws SQLException {
    DataSource withoutPlugIn = hideDriver(pool);
    assertThatThrownBy(() -> flyway(withoutPlugIn).migrate())
        .isInstanceOf(FlywayException.class)
        .hasMessageContaining("non-empty schema");
    Flyway fromBaseline =
        Flyway.configure()
            .dataSource(withoutPlugIn)
            .locations("classpath:flyway")
            .baselineOnMigrate(true)
            .baselineVersion("0")
            .load();

    assertThat(fromBaseline.migrate().databaseType).isEqualTo("SQLite");

    fromBaseline.validate();
    assertThat(flyway(pool).migrate().migrationsExecuted).isZero();
    assertThat(strings("SELECT version FROM flyway_schema_history ORDER BY installed_rank"))
        .containsExactly("0", "1", "2", "3");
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

  /** Our plug-in knows its connections by their driver's name; it leaves these to Flyway. */
  private static DataSource hideDriver(DataSource dataSource) {
    return override(
        DataSource.class,
        dataSource,
        "getConnection",
        connection ->
            override(
                Connection.class,
                (Connection) connection,
                "getMetaData",
                metaData ->
                    override(
                        DatabaseMetaData.class,
                        (DatabaseMetaData) metaData,
                        "getDriverName",
                        name -> "hidden")));
  }

  private interface Change {
    Object apply(Object result);
  }

  private static <T> T override(Class<T> type, T delegate, String methodName, Change change) {
    return type.cast(
        Proxy.newProxyInstance(
            FlywayOnLockstepIT.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              try {
                Object result = method.invoke(delegate, arguments);
                return method.getName().equals(methodName) ? change.apply(result) : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
