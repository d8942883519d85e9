package dev.lockstep.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.protocol.AdminRequest.GetMembers;
import dev.lockstep.protocol.AdminResponse.Members;
import dev.lockstep.server.log.LogStatus.Role;
import dev.lockstep.server.log.jraft.transport.PeerFilter;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.node.membership.KnownCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedNodeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final long A_WHILE_NANOS = TimeUnit.HOURS.toNanos(1);

  @TempDir Path directory;

  @AfterEach
  void stop() {
    NodeRegistry.INSTANCE.stopAll();
  }

  private String url() {
    return "jdbc:lockstep:embedded:" + directory.resolve("data");
  }

  private static void execute(String url, String... sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String each : sql) {
        statement.execute(each);
      }
    }
  }

  private static int sum(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT sum(a) FROM t")) {
      rows.next();
      return rows.getInt(1);
    }
  }

  @Test
  void newDirectoryBelowASymbolicLinkHasOneNode() throws Exception {
    Path real = Files.createDirectory(directory.resolve("real"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), real);
    String url = "jdbc:lockstep:embedded:" + link.resolve("data");
    execute(url, "CREATE TABLE t (a INTEGER)", "INSERT INTO t VALUES (1)");
    assertThat(sum(url)).isEqualTo(1);
    assertThat(NodeRegistry.INSTANCE.count()).isEqualTo(1);
  }

  @Test
  void furtherDatabaseKeepsTheNodeRunningAndOutlivesIt() throws Exception {
    // In SQLite's kind, the metadata has the URL with which to connect again.
    String billing = url() + "?database=billing&sqlMode=sqlite";
    assertThatThrownBy(() -> sum(billing)).hasFieldOrPropertyWithValue("SQLState", "3D000");
    execute(
        url(), "CREATE DATABASE billing", "CREATE TABLE t (a INTEGER)", "INSERT INTO t VALUES (1)");
    execute(billing, "CREATE TABLE t (a INTEGER)", "INSERT INTO t VALUES (7)");
    NodeRegistry.INSTANCE.stopAll();

    try (Connection connection = DriverManager.getConnection(billing)) {
      NodeRegistry.INSTANCE.stopUnused(System.nanoTime() + A_WHILE_NANOS);
      assertThat(NodeRegistry.INSTANCE.count()).isOne();
      assertThat(sum(connection.getMetaData().getURL())).isEqualTo(7);
    }
    assertThat(sum(url())).isOne();
  }

  @Test
  void firstUrlChoosesTheKindForGood() throws Exception {
    String memory = "jdbc:lockstep:embedded:memory:kind";
    assertThat(kindOf(memory)).isEqualTo("standard");
    assertThatThrownBy(() -> kindOf(memory + "?sqlMode=sqlite"))
        .hasFieldOrPropertyWithValue("SQLState", "55000");

    assertThat(kindOf(url() + "?sqlMode=sqlite")).isEqualTo("sqlite");
    NodeRegistry.INSTANCE.stopAll();
    assertThat(kindOf(url())).isEqualTo("sqlite");
  }

  private static String kindOf(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      return connection.getClientInfo("sqlMode");
    }
  }

  @Test
  void dataOutlivesTheNode() throws Exception {
    execute(url(), "CREATE TABLE t (a INTEGER)", "INSERT INTO t VALUES (1), (2)");
    NodeRegistry.INSTANCE.stopAll();
    assertThat(NodeRegistry.INSTANCE.count()).isZero();

    assertThat(sum(url() + "?ApplicationName=again")).isEqualTo(3);
  }

  /** SQLite merges these queries into one expression, too deep for the JVM's default stack. */
  @Test
  @Tag("slow")
  void deeplyNestedSqlNeedsNoJvmOption() throws Exception {
    String query = "SELECT a FROM t WHERE a = 7";
    for (int level = 0; level < 25; level++) {
      query = "SELECT a" + "+1".repeat(400) + " AS a FROM (" + query + ")";
    }
    String insert = "INSERT INTO t " + query;

    // Only SQLite's mode lets a statement of this depth reach SQLite.
    execute(
        url() + "?sqlMode=sqlite",
        "CREATE TABLE t (a INTEGER PRIMARY KEY)",
        "INSERT INTO t VALUES (7)");
    execute(url(), query, query, insert, "DELETE FROM t WHERE a > 7");
    execute(url(), "BEGIN", query, insert, "COMMIT");

    assertThat(sum(url())).isEqualTo(7 + 10_007);
  }

  /** The procedure of docs/guides/EMBEDDED.md. */
  @Test
  void embeddedNodeBecomesOneOfThree() throws Exception {
    execute(url(), "CREATE TABLE t (a INTEGER)", "INSERT INTO t VALUES (1)");
    NodeRegistry.INSTANCE.stopAll();

    NodeConfig embedded = KnownCluster.stored(directory.resolve("data").resolve("node"));
    Member first = member("n1");
    List<LockstepNode> nodes = new ArrayList<>();
    try {
      nodes.add(
          LockstepNode.start(
              new NodeConfig(
                      embedded.cluster(), "n1", embedded.with(first), embedded.dataDirectory())
                  .withDatabase(embedded.database())));
      InetSocketAddress seed = new InetSocketAddress("localhost", first.clientPort());
      await().atMost(PATIENCE).until(() -> nodes.get(0).status().leads());
      for (String id : List.of("n2", "n3")) {
        Member self = member(id);
        nodes.add(
            LockstepNode.start(
                KnownCluster.join(
                    PeerLogin.NOBODY, List.of(seed), self, directory.resolve(id), false, false)));
      }
      String served = "jdbc:lockstep://localhost:" + first.clientPort() + "/shop";
      execute(served, "INSERT INTO t VALUES (10)");
      // While nobody leads there is no answer.
      await()
          .atMost(PATIENCE)
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() ->
              LeaderCall.ask(List.of(seed), Members.class, new GetMembers(), 5_000).settled()
                  && nodes.stream()
                          .filter(node -> node.status().role() != Role.STOPPED)
                          .map(node -> node.status().digest())
                          .distinct()
                          .count()
                      == 1);
      // A majority is left without the first one.
      nodes.get(0).kill();
      assertThat(sum("jdbc:lockstep://localhost:" + nodes.get(1).clientPort() + "/shop"))
          .isEqualTo(11);
    } finally {
      nodes.forEach(LockstepNode::kill);
    }
  }

  private static Member member(String id) throws IOException {
    return new Member(id, "localhost", EmbeddedDirectory.freePort(), EmbeddedDirectory.freePort());
  }

  @Test
  void nodeOfItsOwnServesTheDirectory() throws Exception {
    execute(url(), "CREATE TABLE t (a INTEGER)", "INSERT INTO t VALUES (1)");
    NodeRegistry.INSTANCE.stopAll();

    NodeConfig config = KnownCluster.stored(directory.resolve("data").resolve("node"));
    try (LockstepNode server = LockstepNode.start(config)) {
      String served =
          "jdbc:lockstep://127.0.0.1:" + server.clientPort() + "/" + NodeConfig.DEFAULT_DATABASE;
      execute(served, "INSERT INTO t VALUES (10)");
    }
    assertThat(sum(url())).isEqualTo(11);
  }

  /** As any other account of the machine would reach it. */
  private static String byPort(Path data) throws IOException {
    return "jdbc:lockstep://127.0.0.1:" + EmbeddedDirectory.in(data).self().clientPort() + "/shop";
  }

  @Test
  void onlyThoseWhoKnowItsSecretUseANewNode() throws Exception {
    Path data = directory.resolve("data");
    execute(url() + "?user=whoever&password=whatever", "CREATE TABLE t (a INTEGER)");
    String stranger = byPort(data);
    assertThatThrownBy(() -> execute(stranger, "INSERT INTO t VALUES (1)"))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("the password is the secret in its directory")
        .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("28P01"));
    assertThatThrownBy(() -> execute(stranger + "?user=me&password=guess", "DROP TABLE t"))
        .isInstanceOf(SQLException.class);

    Path file = data.resolve("embedded.secret");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    String secret = Files.readAllLines(file).get(0);
    execute(stranger + "?password=" + secret, "INSERT INTO t VALUES (2)");
    execute(stranger + "?user=tool&password=" + secret, "INSERT INTO t VALUES (3)");
    assertThat(sum(url())).isEqualTo(5);
  }

  @Test
  void otherNodesDoNotReachANewNode() throws Exception {
    execute(url(), "CREATE TABLE t (a INTEGER)");
    assertThat(
            EmbeddedDirectory.in(directory.resolve("data"))
                .security()
                .peerAccess(PeerFilter.ALL)
                .secret())
        .isNotNull();
  }

  @Test
  void usersOfTheDatabaseLogInAsThemselves() throws Exception {
    try (Connection early = DriverManager.getConnection(url() + "?user=boss&password=first");
        Statement statement = early.createStatement()) {
      statement.execute("CREATE TABLE t (a INTEGER)");
      statement.execute("CREATE USER boss SUPERUSER PASSWORD 'first'");
      statement.execute("CREATE USER clerk PASSWORD 'second'");
      // By now as the user whom it has named from the beginning.
      statement.execute("INSERT INTO t VALUES (1)");
    }
    assertThat(sum(url() + "?user=boss&password=first")).isEqualTo(1);
    assertThatThrownBy(() -> sum(url() + "?user=clerk&password=second"))
        .hasMessageContaining("permission denied for table t");
    assertThatThrownBy(() -> sum(url())).hasMessageContaining("a user and a password are needed");
    NodeRegistry.INSTANCE.stopAll();
    assertThat(sum(url() + "?user=boss&password=first")).isEqualTo(1);
  }

  @Test
  void directoryThatWasOpenStaysSoUntilItIsToldOtherwise() throws Exception {
    Path data = directory.resolve("data");
    execute(url(), "CREATE TABLE t (a INTEGER)");
    NodeRegistry.INSTANCE.stopAll();
    writeAccess(data, "");
    execute(url(), "INSERT INTO t VALUES (1)");
    execute(byPort(data), "INSERT INTO t VALUES (2)");
    NodeRegistry.INSTANCE.stopAll();

    writeAccess(data, "access=secret");
    Files.delete(data.resolve("embedded.secret"));
    assertThat(sum(url())).isEqualTo(3);
    assertThatThrownBy(() -> sum(byPort(data)))
        .hasMessageContaining("this node belongs to one process");
    NodeRegistry.INSTANCE.stopAll();

    writeAccess(data, "access=open");
    assertThat(sum(url())).isEqualTo(3);
    assertThat(sum(byPort(data))).isEqualTo(3);
    NodeRegistry.INSTANCE.stopAll();

    writeAccess(data, "access=all");
    assertRefused(url(), "access is secret or open, not 'all'");
  }

  private static void writeAccess(Path data, String line) throws IOException {
    Path file = data.resolve("embedded.properties");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(each -> each.startsWith("access="));
    lines.add(line);
    Files.write(file, lines);
  }

  @Test
  void poolsShareANodeHoweverItsDirectoryIsWritten() throws Exception {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url());
    try (HikariDataSource pool = new HikariDataSource(config);
        Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (a INTEGER)");
      execute("jdbc:lockstep:embedded:" + directory + "/other/../data", "INSERT INTO t VALUES (7)");
      assertThat(sum(url())).isEqualTo(7);
      assertThat(NodeRegistry.INSTANCE.count()).isEqualTo(1);
    }
  }

  @Test
  void memoryIsSharedByNameAndGoneAtTheEnd() throws Exception {
    execute(
        "jdbc:lockstep:embedded:memory:one",
        "CREATE TABLE t (a INTEGER)",
        "INSERT INTO t VALUES (1)");
    execute(
        "jdbc:lockstep:embedded:memory:two",
        "CREATE TABLE t (a INTEGER)",
        "INSERT INTO t VALUES (2)");
    assertThat(sum("jdbc:lockstep:embedded:memory:one")).isEqualTo(1);
    assertThat(sum("jdbc:lockstep:embedded:memory:two")).isEqualTo(2);

    NodeRegistry.INSTANCE.stopAll();
    assertThatThrownBy(() -> sum("jdbc:lockstep:embedded:memory:one"))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("no such table: t");
  }

  @Test
  @Tag("slow")
  void nodeStopsAWhileAfterItsLastConnection() throws Exception {
    NodeRegistry registry = NodeRegistry.INSTANCE;
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (a INTEGER)");
      registry.stopUnused(System.nanoTime() + A_WHILE_NANOS);
      statement.execute("INSERT INTO t VALUES (1)");
      assertThat(registry.count()).isEqualTo(1);
    }
    // By itself; the node may not have noticed at once that the connection is closed.
    await().atMost(PATIENCE).until(() -> registry.count() == 0);
    assertThat(sum(url())).isEqualTo(1);
  }

  @Test
  void directoryOfAnotherProcessIsRefused() throws Exception {
    Process other =
        new ProcessBuilder(
                List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Holder.class.getName(),
                    url()))
            .redirectErrorStream(true)
            .start();
    try {
      String first = other.inputReader().lines().filter("open"::equals).findFirst().orElse("");
      assertThat(first).isEqualTo("open");
      assertThatThrownBy(() -> execute(url(), "SELECT 1"))
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("only one process can use an embedded node")
          .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08001"));
      assertThat(NodeRegistry.INSTANCE.count()).isZero();
    } finally {
      other.destroyForcibly().waitFor();
    }
    // Killed, as it was: the data is there.
    assertThat(sum(url())).isEqualTo(5);
  }

  /** Another process with the same URL. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] args) throws Exception {
      execute(args[0], "CREATE TABLE t (a INTEGER)", "INSERT INTO t VALUES (5)");
      try (Connection connection = DriverManager.getConnection(args[0])) {
        System.out.println("open");
        TimeUnit.MINUTES.sleep(10);
      }
    }
  }

  /** RocksDB is no dependency of this module. */
  @Test
  void logInRocksDbIsRefusedWithTheRemedy() throws Exception {
    execute(url(), "SELECT 1");
    NodeRegistry.INSTANCE.stopAll();
    Path rocksDb = Files.createDirectory(directory.resolve("data/node/shop/log/log"));
    Path current = Files.createFile(rocksDb.resolve("CURRENT"));

    assertRefused(url(), "Add the dependency org.rocksdb:rocksdbjni:10.");

    assertThat(current).exists();
  }

  @Test
  void whatCannotBeOpenedIsRefused() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    Path server = Files.createDirectory(directory.resolve("server"));
    Files.createFile(server.resolve("node.properties"));

    assertRefused("jdbc:lockstep:embedded:" + file, "cannot start");
    assertRefused("jdbc:lockstep:embedded:" + server, "lockstep start");
    assertRefused("jdbc:lockstep:embedded:" + directory, "is not empty");
    assertRefused("jdbc:lockstep:embedded:", "a directory, or memory: and a name");
    assertRefused("jdbc:lockstep:embedded:memory:", "a directory, or memory: and a name");
    assertThat(NodeRegistry.INSTANCE.count()).isZero();
  }

  private static void assertRefused(String url, String why) {
    assertThatThrownBy(() -> DriverManager.getConnection(url))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining(why)
        .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08001"));
  }
}
