package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.patiently;
import static dev.lockstep.replica.Replicas.remoteRows;
import static dev.lockstep.replica.Replicas.rows;
import static dev.lockstep.replica.Replicas.status;
import static dev.lockstep.replica.Replicas.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.jdbc.spi.ReplicaProvider;
import dev.lockstep.server.cli.Main;
import dev.lockstep.server.node.membership.KnownCluster;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.testkit.LocalCluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever happens to the file, the feed or the cluster, the replica ends with equal tables. */
@Tag("slow")
final class RecoveryIT extends ShopFixture {
  @Test
  void restartContinuesFromTheFile() throws SQLException {
    readyReplica().close();
    addProducts(2_500);

    try (Connection replica = connect(replicaUrl)) {
      assertThat(localRows(replica, "SELECT count(*) FROM product")).containsExactly("2500");
      assertThat(status(replica).copies()).isZero();
      assertThat(status(replica).position()).isEqualTo(ChangeFeed.endPosition(node, "catalog"));
    }
  }

  @Test
  void transactionOfManyPagesAppearsAtOnce() throws SQLException {
    try (Connection replica = readyReplica("readConsistency", "local")) {
      addProducts(10_000);

      List<String> changed =
          patiently()
              .pollInterval(Duration.ofMillis(1))
              .until(
                  () -> localRows(replica, "SELECT max(id) FROM product"),
                  ids -> !ids.contains("2"));
      assertThat(changed).containsExactly("10000");
    }
  }

  @Test
  void copyIsMadeOutsideUtcBehindTheGuardOnTimestamps() throws SQLException {
    execute(
        node,
        "ALTER TABLE price ADD since TIMESTAMP DEFAULT '2026-07-01 23:30:00'",
        "ALTER DATABASE SET timestamps = utc");
    TimeZone usual = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    try (Connection replica = readyReplica("options", "-c TimeZone=UTC")) {
      assertThat(localRows(replica, "SELECT since::text FROM price"))
          .containsExactly("2026-07-01 23:30:00");
    } finally {
      TimeZone.setDefault(usual);
      execute(node, "ALTER DATABASE SET timestamps = local");
    }
  }

  @Test
  void copyComesFromOneSnapshot() throws Exception {
    Connection upstream = connect(plainUrl(), "readOnly", "true");
    InvocationHandler writesBeforeTheCopy =
        (_, method, arguments) -> {
          if (method.getName().equals("unwrap") && arguments[0].equals(RawConnection.class)) {
            execute(node, "DELETE FROM product");
          }
          return method.invoke(upstream, arguments);
        };
    Connection disturbed =
        (Connection)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connection.class},
                writesBeforeTheCopy);
    Files.createDirectories(directory);
    ServedCopy copy = new ServedCopy(new ReplicaDirectory(directory));
    try (FeedSubscription subscription =
        new FeedSubscription(
            new FixedUpstream(disturbed, "test", 0, 0), "catalog", copy, new Confirmations())) {
      subscription.start(/* audit= */ false);

      assertThat(fileRows(NAMES)).containsExactly("tea", "toast");
    } finally {
      copy.close();
    }
  }

  @Test
  void changesThatTheFeedNoLongerHasCauseANewCopy() throws SQLException {
    readyReplica().close();
    execute(
        node,
        "UPDATE product SET name = upper(name)",
        "DROP FEED catalog",
        "CREATE FEED catalog ON product, price KEEP 1 HOUR");

    assertNewCopyHas("TEA", "TOAST");
  }

  @Test
  void feedThatStartsAgainAtAnEarlierPositionCausesANewCopy() throws SQLException {
    String recreate = "DROP FEED catalog; CREATE FEED catalog ON product, price KEEP 1 HOUR";
    try (Connection early = connect(plainUrl())) {
      early.setAutoCommit(false);
      early.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      execute(early, "SELECT 1");
      execute(node, "UPDATE product SET name = name", recreate);
      try (Connection replica = readyReplica()) {
        execute(early, recreate);
        early.commit();
        execute(replica, "UPDATE product SET name = upper(name)");

        assertThat(localRows(replica, NAMES)).containsExactly("TEA", "TOAST");
      }
    }
  }

  @Test
  void rowChangedInAClosedFileCausesANewCopy() throws SQLException {
    readyReplica().close();
    changeFile("UPDATE product SET name = 'wrong' WHERE id = 1");

    assertNewCopyHas("tea", "toast");
  }

  @Test
  void halfWrittenFileCausesANewCopy() throws Exception {
    addProducts(10_000);
    readyReplica().close();
    String origin = fileRows("SELECT origin FROM sqlite_lockstep_origin").get(0);
    FeedSchema schema = FeedSchema.read(node, "catalog");
    // Listing the tables twice makes the copy fail after it has committed a part of the rows.
    FeedSchema failing =
        new FeedSchema(
            schema.standardMode(),
            schema.settings(),
            Stream.concat(schema.tables().stream(), schema.tables().stream()).toList(),
            schema.written(),
            schema.indexes(),
            schema.withTriggers());
    Path path = directory.resolve("replica.db");
    Files.delete(path);
    try (ReplicaFile file = ReplicaFile.open(path)) {
      long end = ChangeFeed.endPosition(node, "catalog");
      assertThatThrownBy(() -> file.copy(node, failing, origin, end))
          .hasMessageContaining("already exists");
    }
    assertThat(fileRows("SELECT id FROM product")).hasSizeBetween(1, 9_999);
    try (ReplicaFile file = ReplicaFile.open(path)) {
      assertThat(file.isCopyOf(origin)).isFalse();
    }

    try (Connection replica = connect(replicaUrl)) {
      assertThat(localRows(replica, "SELECT count(*) FROM product")).containsExactly("10000");
      assertThat(status(replica).copies()).isEqualTo(1);
    }
  }

  private List<String> fileRows(String sql) throws SQLException {
    try (Connection file = connect("jdbc:sqlite:" + directory.resolve("replica.db"))) {
      return rows(file, sql);
    }
  }

  private record FixedUpstream(
      Connection connection, String identity, long logIndex, long definitionIndex)
      implements ReplicaProvider.Upstream {}

  @Test
  void auditThatLosesItsConnectionIsRepeated() throws SQLException {
    AtomicLong clock = new AtomicLong();
    AtomicBoolean lost = new AtomicBoolean();
    ReplicaProvider.Source source =
        () -> {
          Connection connection = connect(plainUrl());
          connection.setReadOnly(true);
          if (clock.get() > 0 && !lost.getAndSet(true)) {
            connection.close();
          }
          return new FixedUpstream(connection, "test", 0, 0);
        };
    ReplicaDirectory files = new ReplicaDirectory(directory);
    ServedCopy copy = new ServedCopy(files);
    FeedFollower follower =
        new FeedFollower(files, "catalog", source, copy, new Confirmations(), clock::get);
    follower.start();
    try {
      patiently().until(() -> copy.readers() != null);
      changeFile("UPDATE product SET name = 'wrong'");

      clock.set(Duration.ofHours(2).toNanos());

      patiently().until(() -> lost.get() && copy.copies() > 1 && copy.readers() != null);
      assertThat(fileRows(NAMES)).containsExactly("tea", "toast");
    } finally {
      follower.stop();
    }
  }

  @Test
  void unreadableFileCausesANewCopy() throws Exception {
    readyReplica().close();
    Files.writeString(directory.resolve("replica.db"), "no database ".repeat(1_000));

    assertNewCopyHas("tea", "toast");
  }

  private void assertNewCopyHas(String... names) throws SQLException {
    try (Connection replica = connect(replicaUrl)) {
      assertThat(localRows(replica, NAMES)).containsExactly(names);
      assertThat(status(replica).copies()).isEqualTo(1);
    }
  }

  private void changeFile(String sql) throws SQLException {
    try (Connection file = connect("jdbc:sqlite:" + directory.resolve("replica.db"))) {
      execute(file, sql);
    }
  }

  @Test
  void changeThatDoesNotFindItsOldRowCausesANewCopy() throws SQLException {
    try (Connection replica = readyReplica()) {
      changeFile("UPDATE product SET name = 'wrong'");
      execute(node, "UPDATE product SET name = 'coffee' WHERE id = 1");

      assertThat(localRows(replica, NAMES)).containsExactly("coffee", "toast");
    }
  }

  @Test
  void migrationThatRebuildsATableIsVisibleAtOnce() throws SQLException {
    try (Connection replica = readyReplica()) {
      node.setAutoCommit(false);
      execute(
          node,
          "CREATE TABLE rebuilt (id INTEGER PRIMARY KEY, name TEXT, size INTEGER)",
          "INSERT INTO rebuilt SELECT id, upper(name), length(name) FROM product",
          "DROP TABLE product",
          "ALTER TABLE rebuilt RENAME TO product");
      node.commit();

      assertThat(localRows(replica, "SELECT * FROM product"))
          .containsExactly("1|TEA|3", "2|TOAST|5");
    }
  }

  @Test
  void indexesAndCommentsKeepTheCopy() throws SQLException {
    try (Connection replica = readyReplica()) {
      execute(
          node,
          "COMMENT ON COLUMN product.name IS 'as sold'",
          "CREATE UNIQUE INDEX one_name ON product (name)",
          "DROP INDEX one_name",
          "INSERT INTO product VALUES (3, 'tea')",
          "CREATE INDEX by_name ON product (name)");

      assertThat(localRows(replica, "SELECT name FROM product INDEXED BY by_name"))
          .containsExactly("tea", "tea", "toast");
      assertThat(status(replica).copies()).isEqualTo(1);
    }
  }

  @Test
  void watcherReportsEachChangeAndEndsWithItsConnection() throws Exception {
    AtomicLong reports = new AtomicLong();
    Connection watching = connect(plainUrl());
    try (FeedWatcher watcher =
        FeedWatcher.start(
            () -> new FixedUpstream(watching, "test", 0, 0), "catalog", reports::incrementAndGet)) {
      patiently().until(() -> reports.get() == 1);
      execute(node, "DELETE FROM orders", "DELETE FROM price");
      patiently().until(() -> reports.get() == 2);
    }
    assertThat(watching.isClosed()).isTrue();
  }

  @Test
  void migrationOfAnotherTableKeepsTheCopy() throws SQLException {
    try (Connection replica = readyReplica()) {
      execute(replica, "ALTER TABLE orders ADD COLUMN paid INTEGER");

      assertThat(localRows(replica, NAMES)).hasSize(2);
      assertThat(status(replica).copies()).isEqualTo(1);
    }
  }

  @Test
  void switchToTheStandardModeChangesLocalAnswers(@TempDir Path data) throws Exception {
    String like = "SELECT count(*) FROM t WHERE name LIKE 'A'";
    try (LocalCluster own = LocalCluster.startInSqliteMode(data, 1);
        Connection writer = connect(url(own))) {
      execute(
          writer,
          "CREATE TABLE t (name TEXT PRIMARY KEY)",
          "CREATE TABLE keyless (x INTEGER)",
          "INSERT INTO t VALUES ('a')",
          "CREATE FEED catalog ON ALL TABLES KEEP 1 HOUR");
      try (Connection replica = connect(url(url(own), directory))) {
        assertThat(localRows(replica, like)).containsExactly("1");
        assertThat(status(replica).tables()).containsExactlyInAnyOrder("t", "keyless");

        execute(writer, SqlMode.SWITCH);

        // The open connection keeps the copy of SQLite's kind in use.
        try (Connection switched = connect(url(url(own), directory))) {
          assertThat(localRows(switched, like)).containsExactly("0");
        }
        assertThatThrownBy(() -> rows(replica, like))
            .hasFieldOrPropertyWithValue("SQLState", "57P01");
      }
    }
  }

  @Test
  void unwritableDirectorySendsReadsToANodeUntilItIsRepaired() throws Exception {
    Files.writeString(directory, "a file is in the way");
    try (Connection replica = connect(replicaUrl)) {
      awaitProblem(replica, directory.toString());
      assertThat(remoteRows(replica, RemoteReason.NOT_READY, NAMES)).hasSize(2);

      Files.delete(directory);
      assertThat(localRows(replica, NAMES)).hasSize(2);
      patiently().until(() -> status(replica).problem().isEmpty());
    }
  }

  private static void awaitProblem(Connection replica, String part) {
    patiently().until(() -> status(replica).problem().orElse(""), text -> text.contains(part));
  }

  @Test
  void directoryOfAnotherProcessIsTakenOverWhenThatIsKilled() throws Exception {
    addProducts(30_000);
    Process other =
        Replicas.startProcess(RecoveryIT.class, directory.resolveSibling("output.txt"), replicaUrl);
    try {
      patiently().until(() -> Files.exists(directory.resolve("replica.db")));
      try (Connection replica = connect(replicaUrl)) {
        awaitProblem(replica, "another replica uses the directory");
        assertThat(remoteRows(replica, RemoteReason.NOT_READY, "SELECT * FROM price")).hasSize(1);

        patiently().until(() -> directory.resolve("replica.db").toFile().length() > 1 << 20);
        other.destroyForcibly().waitFor();

        assertThat(localRows(replica, "SELECT count(*) FROM product")).containsExactly("30000");
      }
    } finally {
      other.destroyForcibly().waitFor();
    }
  }

  /** Holds a connection to a URL until the process is killed. */
  public static void main(String[] arguments) throws Exception {
    try (Connection unused = connect(arguments[0])) {
      System.in.readAllBytes();
    }
  }

  @Test
  void restoreEndsTheOldCopyAndNewConnectionsGetANewOne() throws Exception {
    String backup = directory.resolveSibling("backup.db").toString();
    Path data = clusterDirectory.resolve("n1");
    var member = KnownCluster.stored(data).members().get(0);
    assertThat(
            Main.commandLine()
                .execute(
                    "backup",
                    "--with-system-tables",
                    member.host() + ":" + member.clientPort(),
                    backup))
        .isZero();
    node.close();
    try (Connection replica = readyReplica()) {
      execute(replica, "UPDATE product SET name = 'lost'");
      assertThat(localRows(replica, NAMES)).containsOnly("lost");

      cluster.stop("n1");

      Files.move(data, directory.resolveSibling("former"));
      String address = member.host() + ":" + member.raftPort() + ":" + member.clientPort();
      assertThat(
              Main.commandLine()
                  .execute(
                      "restore",
                      backup,
                      "--data=" + data,
                      "--cluster=test",
                      "--node=n1",
                      "--address=" + address))
          .isZero();
      cluster.start("n1");

      awaitProblem(replica, "restored");
      assertThat(status(replica).ready()).isFalse();
    }
    assertNewCopyHas("tea", "toast");
  }
}
