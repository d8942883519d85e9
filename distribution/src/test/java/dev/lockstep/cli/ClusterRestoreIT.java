package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.History;
import dev.lockstep.server.backup.ArchiveOptions;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores whole clusters, and sets databases back under their own names. */
@Tag("slow")
final class ClusterRestoreIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir private Path directory;
  private LocalCluster cluster;
  private String node;
  private int clusters;

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }

  @Test
  void backupOfAllDatabasesFillsANewCluster() throws Exception {
    found(1);
    fill("shop", "billing", "wiki");
    sql("billing", "ALTER DATABASE SET auto_analyze = on");
    String monday = directory + "/monday";
    run(0, "backup", node, "--all", monday);
    assertThat(run(1, "backup", node, "--all", monday)).contains("never overwrites");
    History original = history();

    // An interrupted backup is useless, and is replaced by the next.
    Files.move(Path.of(monday, "cluster.manifest"), Path.of(monday, "cluster.unfinished"));
    assertThat(run(1, "restore", "--all", monday, "--verify")).contains("no complete backup");
    sql("wiki", "UPDATE t SET v = 'newer'");
    Path foreign = Files.createFile(Path.of(monday, "by-hand.db"));
    assertThat(run(1, "backup", node, "--all", monday)).contains("by-hand.db", "move it away");
    Files.delete(foreign);
    assertThat(run(0, "backup", node, "--all", monday)).contains("wiki (3 of 3)");
    assertThat(run(0, "restore", "--all", monday, "--verify")).contains("wiki.db is whole");
    assertThat(BackupManifest.read(Path.of(monday, "shop.db.manifest")).history())
        .contains(original);

    found(1);
    fill("wiki");
    assertThat(run(1, "restore", "--all", monday, "--into", node)).contains("wiki exists");
    assertThat(sql("shop", "\\l")).doesNotContain("billing");
    run(1, "restore", "--all", monday, "--into", node, "--except", "wiky");
    run(0, "restore", "--all", monday, "--into", node, "--except", "wiki");
    sql("shop", "DROP DATABASE wiki WITH (FORCE)");
    sql("billing", "UPDATE t SET v = 'since'");

    assertThat(run(0, "restore", "--all", monday, "--into", node))
        .contains("shop was restored before", "billing was restored before", "wiki is restored");
    assertThat(valuesIn("shop", "billing", "wiki")).containsExactly("shop", "since", "newer");
    run(0, "backup", node, "--database", "billing", directory + "/plain.db");
    assertThat(directory.resolve("plain.db.manifest")).content().contains("auto_analyze=on");
    assertThat(history().descendsFrom(original)).isTrue();
    assertThat(history().replaces(original)).as("a rehearsal").isFalse();
  }

  @Test
  void databaseIsSetBackOnAllNodesAndTheReplacedOneIsKept() throws Exception {
    found(3);
    sql("shop", "CREATE TABLE large AS SELECT randomblob(2500000) AS b");
    fill("shop", "billing");
    sql("shop", "CREATE FEED changes ON t KEEP 3 DAYS");
    String backup = directory + "/shop.db";
    run(0, "backup", node, backup);
    sql("shop", "UPDATE t SET v = 'wrong'; CREATE TABLE later (a)");
    String leader = cluster.awaitLeader(PATIENCE);
    String absent = leader.equals("n3") ? "n2" : "n3";
    cluster.stop(absent);
    assertThat(run(1, "restore", backup, "--into", node + "/shop")).contains("--set-back");
    assertThat(run(1, "restore", backup, "--into", node + "/billing", "--set-back"))
        .contains("a backup of shop, not of billing");

    try (Connection open =
            DriverManager.getConnection(cluster.jdbcUrl() + "?isolation=serializable");
        Statement statement = open.createStatement();
        Connection plain = DriverManager.getConnection(cluster.jdbcUrl());
        Statement insert = plain.createStatement()) {
      plain.setAutoCommit(false);
      insert.execute("INSERT INTO t SELECT 'from ' || v FROM t");
      open.setAutoCommit(false);
      assertThat(valueOf(statement)).isEqualTo("wrong");
      statement.execute("INSERT INTO t VALUES ('from the wrong value')");

      run(0, "restore", backup, "--into", node + "/shop", "--set-back");

      assertThatThrownBy(plain::commit)
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"));
      assertThatThrownBy(open::commit)
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"));
      assertThat(valueOf(statement)).isEqualTo("shop");
      statement.execute("UPDATE t SET v = 'goes on'");
      open.commit();
    }
    cluster.start(absent);

    assertThat(valuesIn("shop", "billing")).containsExactly("goes on", "billing");
    assertThat(sql("shop", "SELECT op FROM changes").lines()).endsWith("update");
    run(1, "sql", node, "-c", "SELECT * FROM later");
    eventually(() -> assertThat(run(0, "verify", node)).contains("the content is the same"));
    for (String id : cluster.running()) {
      Path kept = cluster.databaseDirectory(id).resolve("condemned/1/data.db");
      try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + kept);
          Statement statement = file.createStatement()) {
        assertThat(valueOf(statement)).isEqualTo("wrong");
      }
    }
    awaitArchive("shop");
    run(0, "restore", "--archive", archive(), "--database", "shop", "--into", node + "/replayed");
    assertThat(valuesIn("replayed")).containsExactly("goes on");
  }

  @Test
  void restoredUsersJoinTheAdministratorsOfTheRunningCluster() throws Exception {
    found(1);
    fill("shop");
    sql("shop", "CREATE USER admin SUPERUSER PASSWORD 'old'");
    as("admin", "old", "sql", node, "-c", "CREATE USER app PASSWORD 'old'; GRANT ALL ON t TO app");
    as("admin", "old", "backup", node, "--all", directory + "/monday");

    found(1);
    sql("shop", "CREATE USER admin SUPERUSER PASSWORD 'new'");
    as("admin", "new", "sql", node, "-c", "CREATE USER app PASSWORD 'new'");
    as("admin", "new", "sql", node, "-c", "CREATE USER extra PASSWORD 'new'");
    as("admin", "new", "restore", "--all", directory + "/monday", "--into", node);

    assertThat(as("app", "old", "sql", node, "-c", "SELECT v FROM t")).contains("shop");
    as("admin", "new", "sql", node, "-c", "SELECT v FROM t");
    as("extra", "new", "sql", node, "-c", "SELECT 1");
    assertThatThrownBy(() -> DriverManager.getConnection(cluster.jdbcUrl(), "admin", "old").close())
        .hasMessageContaining("password");
  }

  @Test
  void restoreNeverSetsAnotherDatabaseOfTheClusterAside() throws Exception {
    found(1);
    fill("billing");
    String backup = directory + "/billing.db";
    run(0, "backup", node, "--database", "billing", backup);

    run(0, "restore", backup, "--into", node + "/rescue", "--replace-original");

    assertThat(cluster.status("n1").values()).doesNotContainKey("placement.replaced");
    assertThat(valuesIn("billing", "rescue")).containsExactly("billing", "billing");
  }

  @Test
  void emptyClusterIsNotRestoredFromItsOwnArchive() throws Exception {
    found(1);
    awaitArchive("shop");

    assertThat(run(1, "restore", "--all", "--archive", archive(), "--into", node))
        .contains("has only the history");
  }

  @Test
  void archiveGivesTheDatabasesOfAMomentAndIsNeverGuessedAt() throws Exception {
    found(1);
    fill("shop", "dropped", "reused");
    sql("shop", "CREATE DATABASE fresh");
    String moment = Instant.now().toString();
    Stream.of("dropped", "reused", "fresh").forEach(this::awaitArchive);
    sql("shop", "DROP DATABASE dropped WITH (FORCE)");
    sql("shop", "DROP DATABASE reused WITH (FORCE)");
    fill("reused", "later");
    sql("reused", "UPDATE t SET v = 'second'");
    Stream.of("shop", "reused", "later").forEach(this::awaitArchive);
    History original = history();

    // The name alone chooses the database.
    run(0, "restore", "--archive", archive(), "--into", node + "/dropped");
    assertThat(valuesIn("dropped")).containsExactly("dropped");
    sql("shop", "DROP DATABASE dropped WITH (FORCE)");
    awaitArchive("shop");

    found(1);
    awaitArchive("shop");
    run(0, "restore", "--all", "--archive", archive(), "--to-time", moment, "--into", node);
    assertThat(valuesIn("shop", "dropped", "reused")).containsExactly("shop", "dropped", "reused");
    assertThat(sql("shop", "\\l")).contains("fresh").doesNotContain("later");

    found(1);
    String[] all = {"restore", "--all", "--archive", archive(), "--into", node};
    assertThat(run(1, all)).contains("several histories", original.id(), "MiB", "--history");
    run(0, with(all, "--history", original.id().substring(0, 8), "--replace-original"));
    assertThat(valuesIn("shop", "reused", "later")).containsExactly("shop", "second", "later");
    assertThat(sql("shop", "\\l")).doesNotContain("dropped");
    assertThat(history().replaces(original)).isTrue();
  }

  @Test
  @Tag("slow")
  void archiveBeginsAnewAfterAllDisksWereSetBack() throws Exception {
    found(3);
    fill("shop", "billing");
    List<String> ids = List.copyOf(cluster.running());
    restartAll(ids, id -> copy(dataOf(id), directory.resolve("snapshot-" + id)));
    for (String database : List.of("shop", "billing")) {
      sql(database, "UPDATE t SET v = 'given up'; ".repeat(30));
      awaitArchive(database);
    }
    restartAll(
        ids,
        id -> {
          StateCopy.remove(dataOf(id));
          copy(directory.resolve("snapshot-" + id), dataOf(id));
        });

    for (String database : List.of("shop", "billing")) {
      sql(database, "UPDATE t SET v = 'new'");
    }
    String moment = Instant.now().toString();
    eventually(() -> assertThat(run(1, "status", node)).contains("has begun a new archive"));
    String[] verify = {"restore", "--all", "--archive", archive(), "--verify", "--to-time"};
    eventually(() -> assertThat(run(0, with(verify, moment))).contains("billing can be restored"));
    assertThat(run(1, with(verify, "2999-01-01T00:00:00Z"))).contains("the archive reaches only");
    Stream.of("shop", "billing").forEach(this::awaitArchive);
    String[] restore = {"restore", "--archive", archive(), "--database", "billing", "--into"};
    run(0, with(restore, node + "/latest"));
    run(0, with(restore, node + "/old", "--history", "abandoned-1"));
    assertThat(valuesIn("latest", "old")).containsExactly("new", "given up");

    restartAll(ids, id -> {});
    eventually(() -> run(0, "status", node));
  }

  private interface DiskChange {
    void on(String node) throws IOException;
  }

  private void restartAll(List<String> ids, DiskChange change) throws Exception {
    for (String id : ids) {
      cluster.stop(id);
      change.on(id);
    }
    for (String id : ids) {
      cluster.start(id);
    }
    cluster.awaitLeader(PATIENCE);
    node = cluster.jdbcUrl("n1").replaceAll(".*//|/.*", "");
  }

  private Path dataOf(String id) {
    return cluster.databaseDirectory(id).getParent();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** Replaces the cluster by a new one, which writes to the same archive. */
  private void found(int nodes) throws Exception {
    stop();
    ArchiveOptions archive = ArchiveOptions.of(archive(), Duration.ofDays(1).toMillis(), 7);
    cluster =
        LocalCluster.start(
            Files.createDirectory(directory.resolve("cluster" + ++clusters)),
            nodes,
            config -> config.withElectionTimeoutMillis(3_000).withArchive(archive));
    cluster.awaitLeader(PATIENCE);
    node = cluster.jdbcUrl("n1").replaceAll(".*//|/.*", "");
    await().atMost(PATIENCE).until(() -> !history().id().isEmpty());
  }

  private String archive() {
    return directory + "/archive";
  }

  private History history() {
    return History.parse(cluster.status("n1").values().get("cluster.history"));
  }

  private void awaitArchive(String database) {
    eventually(() ->
        assertThat(run(0, "status", node, "--raw", "--database", database))
            .containsPattern("archive.base.index: \\d")
            .containsPattern("(?s)applied.index: (\\d+)\\b.*archive(.base)?.index: \\1\\b"));
  }

  private void fill(String... databases) {
    for (String database : databases) {
      sql("shop", "CREATE DATABASE IF NOT EXISTS " + database);
      sql(database, "CREATE TABLE t (v TEXT); INSERT INTO t VALUES ('" + database + "')");
    }
  }

  private List<String> valuesIn(String... databases) {
    return Stream.of(databases)
        .map(database -> sql(database, "SELECT v FROM t").lines().toList().get(1))
        .toList();
  }

  private static String valueOf(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery("SELECT v FROM t")) {
      row.next();
      return row.getString(1);
    }
  }

  private String sql(String database, String script) {
    return ProgramRun.expecting(0, "sql", node + "/" + database, "--format", "csv", "-c", script)
        .out();
  }

  private String as(String user, String password, String... args) throws IOException {
    Path file = Files.writeString(directory.resolve("password"), password);
    return run(0, with(args, "--user", user, "--password-file", file.toString()));
  }

  private static String[] with(String[] args, String... more) {
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }

  private static String run(int expectedExitCode, String... args) {
    ProgramRun run = ProgramRun.expecting(expectedExitCode, args);
    return run.out() + run.err();
  }

  private static void eventually(Runnable assertion) {
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).untilAsserted(assertion::run);
  }
}
