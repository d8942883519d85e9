package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CREATE INDEX CONCURRENTLY beside writes, failures and other definitions. */
@Tag("slow")
final class ConcurrentIndexIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final int ROWS = 60_000;
  private static final String BY_NAME =
      "CREATE INDEX CONCURRENTLY by_name ON item (lower(name), n)";

  private static final String SCHEMA =
      """
      CREATE TABLE shelf (id INT PRIMARY KEY);
      CREATE TABLE item (id BIGINT PRIMARY KEY, code INT UNIQUE, n INT, name TEXT,
        shelf INT REFERENCES shelf ON DELETE CASCADE ON UPDATE CASCADE);
      INSERT INTO shelf SELECT i FROM generate_series(0, 9999) i;
      INSERT INTO item SELECT i, i, nullif(i %% 100, 0), 'Name ' || i * 7919 %% 60013, i %% 10000
        FROM generate_series(1, %d) i
      """
          .formatted(ROWS);

  /** Each # becomes a number. */
  private static final List<String> WRITES =
      List.of(
          "INSERT INTO item VALUES (# + 30000, # + 30000, #, 'new #', NULL)",
          "INSERT OR IGNORE INTO item VALUES (-#, -#, #, NULL, NULL)",
          "REPLACE INTO item VALUES (#, #, #, 'replaced #', NULL)",
          "UPDATE OR REPLACE item SET code = # WHERE id = #",
          "INSERT INTO item VALUES (#, NULL, #, 'x', NULL) ON CONFLICT (id) DO UPDATE SET n = #",
          "UPDATE item SET name = 'Changed #', n = n + 1 WHERE shelf = # % 10000",
          "UPDATE item SET id = id + 100000 WHERE id = #",
          "DELETE FROM item WHERE id = #",
          "DELETE FROM shelf WHERE id = # % 10000",
          "UPDATE shelf SET id = id + 10000 WHERE id = # % 10000");

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private LocalCluster cluster;
  private Connection connection;
  private volatile boolean done;

  @TempDir Path directory;

  private void start(int nodes) throws Exception {
    cluster = LocalCluster.start(directory, nodes);
    connection = connect();
    run(SCHEMA);
  }

  @AfterEach
  void stop() throws SQLException {
    done = true;
    threads.shutdownNow();
    try (LocalCluster unused = cluster) {
      connection.close();
    }
  }

  @Test
  void buildsSurviveWritesAFailoverARestartAndAJoin() throws Exception {
    start(3);
    run("CREATE FEED changes ON item KEEP 1 DAY");
    List<Future<Integer>> writers =
        List.of(threads.submit(() -> write(true)), threads.submit(() -> write(false)));

    Future<SQLWarning> build = threads.submit(() -> run(BY_NAME));
    String leader = awaitProgress("by_name");
    cluster.kill(leader);
    cluster.start(leader);
    cluster.addNode();
    assertThat((Object) build.get()).isNull();
    assertThat((Object) run("CREATE UNIQUE INDEX CONCURRENTLY ON item (code DESC, shelf)"))
        .isNull();
    done = true;

    for (Future<Integer> writer : writers) {
      assertThat(writer.get()).isPositive();
    }
    assertCleanWith("by_name", "item_code_shelf_idx");
  }

  @Test
  void aFailureLeavesNothingBehind() throws Exception {
    start(1);
    assertThatThrownBy(() -> run("CREATE UNIQUE INDEX CONCURRENTLY one_n ON item (n)"))
        .hasFieldOrPropertyWithValue("SQLState", "23505");
    assertThatThrownBy(() -> run("CREATE INDEX CONCURRENTLY bad ON item ((1 / (id - 5000)))"))
        .hasFieldOrPropertyWithValue("SQLState", "22012");
    try (Statement statement = connection.createStatement()) {
      Future<?> build = threads.submit(() -> statement.execute(BY_NAME));
      awaitProgress("by_name");
      try (Connection other = connect();
          Statement query = other.createStatement();
          ResultSet index =
              query.executeQuery(
                  "SELECT 1 FROM pg_class WHERE relname = 'by_name' OR relname LIKE '%shadow%'")) {
        assertThat(index.next()).as("the catalog shows the build").isFalse();
      }
      statement.cancel();
      assertThatThrownBy(build::get).cause().hasFieldOrPropertyWithValue("SQLState", "57014");
    }
    assertCleanWith();
  }

  @Test
  void aBuildBeginsAgainAfterItsTableHasChanged() throws Exception {
    start(1);
    try (Connection other = connect();
        Statement statement = other.createStatement()) {
      for (String change :
          List.of("ALTER TABLE item ALTER n TYPE INT USING 100 - n", "VACUUM", "ANALYZE")) {
        run("DROP INDEX IF EXISTS by_name");
        Future<SQLWarning> build = threads.submit(() -> run(BY_NAME));
        awaitProgress("by_name");
        statement.execute(change);
        assertThat((Object) build.get()).isNull();
        assertCleanWith("by_name");
      }
    }
  }

  @Test
  void onlyWhatCannotBeBuiltInStepsWarns() throws Exception {
    start(1);
    run("CREATE SCHEMA s; CREATE TABLE s.word (w TEXT COLLATE \"de-x-icu\", d NUMERIC(30, 2))");
    run("INSERT INTO s.word VALUES ('ä', 1), ('b', 2); CREATE TABLE narrow (a INT, rowid INT)");
    assertThat((Object) run("CREATE UNIQUE INDEX CONCURRENTLY one_w ON s.word (w, d)")).isNull();
    assertThat((Object) run("CREATE INDEX CONCURRENTLY ON narrow (rowid)")).isNull();
    assertThatThrownBy(() -> run("INSERT INTO s.word VALUES ('b', 2.0)"))
        .hasFieldOrPropertyWithValue("SQLState", "23505");

    connection.setAutoCommit(false);
    assertThat((Throwable) run(BY_NAME)).hasMessageContaining("CONCURRENTLY is ignored");
    connection.commit();
    assertCleanWith("by_name");
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(
        cluster.jdbcUrl() + "?connectTimeout=3m&loginTimeout=3m&failoverTimeout=3m");
  }

  private SQLWarning run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return statement.getWarnings();
    }
  }

  /** Writes until the test is done, and returns how many writes have succeeded. */
  private int write(boolean autoCommit) throws SQLException {
    Random random = new Random(autoCommit ? 1 : 2);
    int written = 0;
    try (Connection writer = connect();
        Statement statement = writer.createStatement()) {
      writer.setAutoCommit(autoCommit);
      while (!done) {
        StringBuilder sql = new StringBuilder();
        WRITES
            .get(random.nextInt(WRITES.size()))
            .chars()
            .forEach(c -> sql.append(c == '#' ? random.nextInt(ROWS) : Character.toString(c)));
        try {
          statement.execute(sql.toString());
          if (!autoCommit) {
            writer.commit();
          }
          written++;
        } catch (SQLException e) {
          assertThat(e.getSQLState()).as("%s: %s", sql, e).isIn("23505", "40001");
          if (!autoCommit) {
            writer.rollback();
          }
        }
      }
    }
    return written;
  }

  /** Waits until the leader has copied some rows for an index, and returns that node. */
  private String awaitProgress(String index) {
    String leader = cluster.awaitLeader(PATIENCE);
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(2))
        .until(() ->
            !cluster
                .status(leader)
                .values()
                .getOrDefault("index.percent." + index, "0")
                .equals("0"));
    return leader;
  }

  /** Checks that each node has these indexes on the items, no rest of a build, and no damage. */
  private void assertCleanWith(String... indexes) throws SQLException {
    String names =
        "SELECT name FROM sqlite_schema WHERE type = 'index' AND tbl_name = 'item' AND sql NOT NULL"
            + " OR name GLOB '*lockstep_shadow*' OR name GLOB '*lockstep_queue*'"
            + " OR name = 'sqlite_lockstep_build'";
    for (String node : cluster.running()) {
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(read(node, names)).containsExactlyInAnyOrder(indexes));
      assertThat(read(node, "PRAGMA integrity_check")).containsExactly("ok");
    }
  }

  private List<String> read(String node, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (SqliteReader reader = SqliteReader.open(cluster.stateFile(node));
        Statement statement = reader.connection().createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
