package dev.lockstep.testkit.placement;

import static dev.lockstep.testkit.placement.Sql.assertFails;
import static dev.lockstep.testkit.placement.Sql.column;
import static dev.lockstep.testkit.placement.Sql.in;
import static dev.lockstep.testkit.placement.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.testkit.FreePorts;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CREATE, ALTER and DROP DATABASE on one node, as an application sees them. */
final class DatabaseStatementsIT {
  private static LocalCluster cluster;
  private static String first;
  private static String billing;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    first = in(cluster.jdbcUrl(), "shop");
    billing = in(first, "billing");
    run(first, "CREATE DATABASE plain sql_mode = sqlite");
    run(
        first,
        "CREATE DATABASE Billing WITH TEMPLATE = template0 ENCODING 'UTF8' CONNECTION LIMIT = -1;");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          42P04 | CREATE DATABASE billing
          42P04 | CREATE DATABASE shop
          42602 | CREATE DATABASE "a b"
          42601 | CREATE DATABASE
          42601 | CREATE DATABASE a colour = red
          42704 | CREATE DATABASE a ON NODES (n9)
          22023 | CREATE DATABASE a ON NODES (n1, n1)
          22023 | CREATE DATABASE a sql_mode = oracle
          22023 | CREATE DATABASE a UPLOAD 'n1/x/y'
          55000 | CREATE DATABASE a UPLOAD 'n1/0123'
          0AL01 | CREATE DATABASE a TEMPLATE billing
          0AL01 | CREATE DATABASE a LC_COLLATE 'de_DE'
          22023 | CREATE DATABASE a LOCALE_PROVIDER icu
          22023 | CREATE DATABASE a LOCALE_PROVIDER icu ICU_LOCALE 'klingon'
          22023 | CREATE DATABASE a LOCALE_PROVIDER icu ICU_LOCALE 'de' sql_mode = sqlite
          42P17 | CREATE DATABASE a ICU_LOCALE 'de'
          25001 | CREATE DATABASE a; SELECT 1
          0AL01 | ALTER DATABASE billing RENAME TO a
          3D000 | ALTER DATABASE a SET NODES (n1)
          55006 | ALTER DATABASE shop SET NODES (n1)
          3D000 | DROP DATABASE a
          55006 | DROP DATABASE IF EXISTS shop
          """)
  void refuses(String sqlState, String sql) {
    assertFails(sqlState, () -> run(first, sql));
    assertFails("3D000", () -> run(in(first, "a"), "SELECT 1"));
  }

  @Test
  void needsAutocommitInTheFirstDatabase() throws Exception {
    assertFails("55000", () -> run(billing, "CREATE DATABASE a"));
    try (Connection connection = DriverManager.getConnection(first)) {
      run(connection, "CREATE DATABASE IF NOT EXISTS billing");
      run(connection, "DROP DATABASE IF EXISTS a");
      run(connection, "CREATE TABLE after_nothing (n INTEGER)");
      connection.setAutoCommit(false);
      assertFails("25001", () -> run(connection, "DROP DATABASE billing"));
    }
  }

  @Test
  void inheritsTheKindUnlessItNamesOne(@TempDir Path directory) throws Exception {
    assertThat(run(in(first, "plain"), "SELECT 1 / 0")).containsOnlyNulls();
    assertFails("22012", () -> run(billing, "SELECT 1 / 0"));
    try (LocalCluster other = LocalCluster.startInSqliteMode(directory, 1)) {
      assertThat(run(other.createDatabase("heir"), "SELECT 1 / 0")).containsOnlyNulls();
    }
  }

  @Test
  void localeOfIcuOrdersTheTexts() throws Exception {
    run(first, "CREATE DATABASE sweden LOCALE_PROVIDER icu ICU_LOCALE 'sv' LOCALE 'sv_SE.UTF-8'");
    String sorted = "SELECT column1 FROM (VALUES ('ö'), ('Z'), ('a')) AS v ORDER BY 1";

    assertThat(run(in(first, "sweden"), sorted)).containsExactly("a", "Z", "ö");
    assertThat(run(billing, sorted)).containsExactly("Z", "a", "ö");
    run(first, "DROP DATABASE sweden");
  }

  @Test
  void sqlKnowsTheName() throws Exception {
    run(billing, "CREATE TABLE named (n TEXT); INSERT INTO named VALUES (current_database())");

    assertThat(run(billing, "SELECT n FROM named WHERE n = current_catalog"))
        .containsExactly("billing");
    assertThat(run(first, "SELECT pg_catalog.current_database()")).containsExactly("shop");
    assertThat(
            run(
                billing,
                "SELECT table_name FROM information_schema.tables WHERE table_catalog ="
                    + " current_database()"))
        .contains("named");
    assertFails("0AL01", () -> run(billing, "CREATE VIEW v AS SELECT current_database() AS n"));
  }

  @Test
  void onlyAdministratorsChangeTheCatalogAndRestoreEmptiesIt(@TempDir Path directory)
      throws Exception {
    Path copy = Files.createDirectory(directory.resolve("copy")).resolve("data.db");
    String admin = "&user=ann&password=secret";
    try (LocalCluster own = LocalCluster.start(directory.resolve("old"), 1)) {
      String url = in(own.jdbcUrl(), "shop");
      run(url, "CREATE DATABASE billing");
      run(url, "CREATE USER ann SUPERUSER PASSWORD 'secret'");
      run(url + admin, "CREATE USER bob PASSWORD 'secret'; GRANT CREATE TO bob");
      for (String sql :
          List.of(
              "CREATE DATABASE a",
              "DROP DATABASE billing",
              "ALTER DATABASE billing SET NODES (n1)")) {
        assertFails("42501", () -> run(url + "&user=bob&password=secret", sql));
      }
      run("jdbc:sqlite:" + own.stateFile("n1"), "VACUUM INTO '" + copy + "'");
    }
    List<Integer> ports = FreePorts.find(2);
    NodeConfig config =
        new NodeConfig(
            "new",
            "n1",
            List.of(new NodeConfig.Member("n1", "127.0.0.1", ports.get(0), ports.get(1))),
            directory.resolve("new"));
    NewCluster.create(config, file -> Files.copy(copy, file));
    try (LockstepNode restored = LockstepNode.start(config)) {
      String url = in("jdbc:lockstep://127.0.0.1:" + restored.clientPort() + "/", "shop") + admin;
      assertThat(run(url, "SELECT name FROM lockstep.all_databases")).containsExactly("shop");
      run(url, "CREATE DATABASE billing");
    }
  }

  @Test
  void databasesAreCatalogs() throws Exception {
    try (Connection own = DriverManager.getConnection(billing);
        Connection old = DriverManager.getConnection(first);
        Connection ofSqlite = DriverManager.getConnection(in(first, "plain"))) {
      run(own, "CREATE TABLE invoice (n INTEGER)");
      DatabaseMetaData meta = own.getMetaData();

      assertThat(run(own, "SELECT {fn DATABASE()}")).containsExactly("billing");
      assertThat(own.getCatalog()).isEqualTo("billing");
      assertThat(column(meta.getCatalogs())).containsSubsequence("billing", "plain", "shop");
      assertThat(column(meta.getTables("billing", null, "invoice", null))).hasSize(1);
      assertThat(column(meta.getTables("plain", null, "invoice", null))).isEmpty();
      assertThat(ofSqlite.getCatalog()).isNull();
      own.setCatalog("billing");
      old.setCatalog("ignored");
      assertFails("0AL01", () -> old.setCatalog("billing"));
    }
  }

  @Test
  void oldConnectionsNeverReachNewDatabaseOfTheSameName() throws Exception {
    String url = in(first, "again");
    run(first, "CREATE DATABASE again sql_mode = sqlite");
    run(url, "CREATE TABLE t (n INTEGER)");
    try (Connection idle = DriverManager.getConnection(url);
        Connection writing = DriverManager.getConnection(url)) {
      writing.setAutoCommit(false);
      run(writing, "INSERT INTO t VALUES (1 / 0)");

      assertFails("55006", () -> run(first, "DROP DATABASE again"));
      run(first, "DROP DATABASE again WITH (FORCE)");
      run(first, "CREATE DATABASE again sql_mode = sqlite");
      run(url, "CREATE TABLE t (n INTEGER)");

      assertThatThrownBy(writing::commit).hasMessageContaining("was dropped");
      assertThat(idle.isValid(60)).isFalse();
      assertFails("57P01", () -> run(idle, "INSERT INTO t VALUES (2)"));
      assertThat(run(url, "SELECT n FROM t")).isEmpty();
    }
    run(first, "DROP DATABASE again");
    assertFails("3D000", () -> run(url, "SELECT 1"));
  }
}
