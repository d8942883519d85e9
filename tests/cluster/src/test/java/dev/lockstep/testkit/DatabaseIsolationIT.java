package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.node.CheckOptions;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.runtime.Database;
import dev.lockstep.server.node.runtime.HostedDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three databases on three nodes: trouble, load and users of one do not reach the others. */
@Timeout(600)
@Tag("slow")
final class DatabaseIsolationIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final List<String> DATABASES = List.of("shop", "billing", "mail");
  private static final String ENDLESS =
      "WITH RECURSIVE k(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM k) SELECT max(i) FROM k";
  private static final int CONNECTIONS_MAX = 90;

  @TempDir static Path directory;
  private static final List<NodeConfig> configs = new ArrayList<>();
  private static final List<LockstepNode> nodes = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    List<Integer> ports = FreePorts.find(6);
    List<Member> members =
        IntStream.range(0, 3)
            .mapToObj(i -> new Member("n" + i, "127.0.0.1", ports.get(i), ports.get(3 + i)))
            .toList();
    for (Member member : members) {
      NodeConfig config =
          new NodeConfig("test", member.id(), members, directory.resolve(member.id()))
              .withElectionTimeoutMillis(3_000)
              .withChecks(CheckOptions.of(50, 500))
              .withLimits(NodeLimits.DEFAULT.withConnectionsMax(CONNECTIONS_MAX))
              .withSecurity(
                  new NodeSecurity(
                      null,
                      new Secret("the secret of the nodes"),
                      new Secret("admin-word"),
                      false));
      configs.add(config);
      nodes.add(LockstepNode.start(config));
    }
    await()
        .atMost(PATIENCE)
        .until(() ->
            nodes.stream()
                .allMatch(node -> node.databases().first().latest().served().loginRequired()));
    execute("shop", "CREATE DATABASE billing sql_mode = sqlite", "CREATE DATABASE mail");
    for (String name : DATABASES) {
      execute(
          name,
          "CREATE TABLE own (name TEXT)",
          "INSERT INTO own VALUES ('" + name + "')",
          "CREATE TABLE beat (n)",
          "CREATE USER app PASSWORD '" + name + "-word'",
          "GRANT CREATE TO app");
    }
    execute("mail", "CREATE USER owner SUPERUSER PASSWORD 'owner-word'");
  }

  @AfterAll
  static void stop() {
    nodes.forEach(LockstepNode::kill);
  }

  @Test
  void migrationHoldsOnlyItsOwnWriter() throws Exception {
    try (Bystander shop = new Bystander("shop");
        Bystander mail = new Bystander("mail");
        Connection billing = admin("billing");
        Statement migration = billing.createStatement()) {
      billing.setAutoCommit(false);
      migration.execute("CREATE TABLE widened (n)");
      FutureTask<Boolean> running =
          new FutureTask<>(() -> migration.execute("INSERT INTO widened " + ENDLESS));
      new Thread(running).start();
      try {
        awaitActive("billing", "INSERT INTO widened");
        shop.write();
        mail.write();
        assertThat(running).isNotDone();
      } finally {
        migration.cancel();
      }
      assertThatThrownBy(running::get).hasCauseInstanceOf(SQLException.class);
    }
  }

  @Test
  void voidedEntryConcernsOneDatabase() throws Exception {
    execute(
        "billing",
        "CREATE TABLE tag (id INTEGER PRIMARY KEY AUTOINCREMENT, name UNIQUE)",
        "INSERT INTO tag (name) VALUES ('a')");
    try (Bystander shop = new Bystander("shop");
        Bystander mail = new Bystander("mail")) {
      assertState(
          "58000",
          () ->
              execute(
                  "billing", "INSERT OR IGNORE INTO tag VALUES (~(1 << 63), 'a'), (NULL, 'b')"));
      shop.write();
      mail.write();
    }
    assertThat(values("billing", "void.indexes")).anyMatch(each -> !each.isEmpty());
    assertThat(values("mail", "void.indexes")).containsOnly("");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "billing"})
  void damagedCopyIsRebuiltBesideTheOthers(String damaged) throws Exception {
    HostedDatabase copy =
        copies(damaged).filter(each -> !each.latest().served().leads()).findFirst().orElseThrow();
    try (Bystander mail = new Bystander("mail");
        AdminClient onSameNode = open(copy.config(), "mail", "admin")) {
      try (Connection file =
              DriverManager.getConnection("jdbc:sqlite:" + copy.latest().replica().currentFile());
          Statement statement = file.createStatement()) {
        assertThat(statement.executeUpdate("UPDATE own SET name = 'wrong'")).isEqualTo(1);
      }
      await()
          .atMost(PATIENCE)
          .until(() -> {
            execute(damaged, "INSERT INTO beat VALUES (0)");
            mail.write();
            assertThat(onSameNode.status()).containsEntry("fault", "");
            return copy.latest().status().values().get("rebuild.count").equals("1");
          });
      assertThat(onSameNode.status()).containsEntry("rebuild.count", "0");
    }
  }

  @Test
  void equalIndexesWithOtherContentCondemnNobody() throws Exception {
    long common =
        Math.max(leader("shop").replica().appliedIndex(), leader("mail").replica().appliedIndex())
            + 10;
    for (String name : List.of("shop", "mail")) {
      while (leader(name).replica().appliedIndex() < common) {
        checkpoint(leader(name));
      }
    }

    for (String name : List.of("shop", "mail")) {
      await()
          .atMost(PATIENCE)
          .until(() ->
              values(name, "checkpoint.settled").stream()
                  .allMatch(index -> Long.parseLong(index) >= common));
    }
    assertThat(values("shop", "fault")).containsOnly("");
    assertThat(values("mail", "fault")).containsOnly("");
    assertThat(values("mail", "rebuild.count")).containsOnly("0");
  }

  private static void checkpoint(Database database) throws Exception {
    CompletableFuture<Object> outcome = new CompletableFuture<>();
    Command command = new Checkpoint(database.served().name(), new byte[0], 1_000, 1 << 20);
    database
        .log()
        .propose(
            database.log().status().term(),
            CommandProposal.of(
                command, (result, index) -> outcome.complete(index), outcome::complete));
    assertThat(outcome.get()).isInstanceOf(Long.class);
  }

  @Test
  void equallyNamedUsersReachOnlyTheirOwnDatabase() throws Exception {
    for (String name : DATABASES) {
      try (Connection own = connect(name, "app", name + "-word")) {
        assertThat(rows(own, "SELECT name FROM own")).containsExactly(name);
      }
      for (String other : DATABASES) {
        if (!other.equals(name)) {
          assertState("28P01", () -> connect(other, "app", name + "-word").close());
        }
      }
      assertState("28000", () -> DriverManager.getConnection(url(name)).close());
    }
    assertState("28P01", () -> connect("shop", "owner", "owner-word").close());
  }

  @Test
  void localSuperuserSeesAndGovernsOneDatabase() throws Exception {
    try (Connection billing = admin("billing");
        Connection owner = connect("mail", "owner", "owner-word");
        AdminClient client = open(configs.get(0), "mail", "owner")) {
      rows(billing, "SELECT name AS confidential FROM own");
      for (String table :
          List.of("connections", "statements", "slow_statements", "transactions", "nodes")) {
        assertThat(rows(owner, "SELECT * FROM lockstep." + table))
            .noneMatch(value -> value.contains("confidential"));
      }
      assertThat(rows(billing, "SELECT * FROM lockstep.statements"))
          .anyMatch(value -> value.contains("confidential"));
      assertThat(client.status()).containsEntry("database", "mail");
      assertThat(client.status().entrySet())
          .filteredOn(each -> each.toString().contains("billing"))
          .extracting(Map.Entry::getKey)
          .containsExactly("database.names");
      assertThatThrownBy(() -> client.ask(ServerMessage.class, new AdminRequest.Diagnose()))
          .hasMessageContaining("administrators of the first database");
    }
  }

  @Test
  void administratorOutranksALocalNameUntilRevoked() throws Exception {
    execute("mail", "CREATE USER boss PASSWORD 'local-word'");
    execute("shop", "CREATE USER boss SUPERUSER PASSWORD 'boss-word'");
    await()
        .atMost(PATIENCE)
        .until(() ->
            copies("shop")
                .allMatch(each -> each.latest().replica().users().rightsOf("boss") != null));
    assertState("28P01", () -> connect("mail", "boss", "local-word").close());
    try (AdminClient client = open(configs.get(0), "mail", "boss")) {
      assertThat(client.status()).containsKey("file");

      execute("shop", "ALTER USER boss NOSUPERUSER");

      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> assertThatThrownBy(client::status).hasMessageContaining("log in again"));
    }
    assertState("28P01", () -> connect("billing", "boss", "boss-word").close());
  }

  @Test
  void droppedAdministratorStaysOutWhenItsNameReturns() throws Exception {
    execute("shop", "CREATE USER chief SUPERUSER PASSWORD 'chief-word'");
    try (AdminClient client = open(configs.get(0), "mail", "chief")) {
      assertThat(client.status()).containsKey("file");

      execute("shop", "DROP USER chief; CREATE USER chief SUPERUSER PASSWORD 'second-word'");

      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> assertThatThrownBy(client::status).hasMessageContaining("log in again"));
    }
  }

  @Test
  void oneDatabaseCannotTakeAllConnections() throws Exception {
    List<AdminClient> clients = new ArrayList<>();
    try {
      assertThatThrownBy(
              () -> {
                while (clients.size() < CONNECTIONS_MAX) {
                  clients.add(open(configs.get(0), "billing", "admin"));
                }
              })
          .hasMessageContaining("this database may have");
      open(configs.get(0), "mail", "admin").close();
    } finally {
      for (AdminClient client : clients) {
        client.close();
      }
    }
  }

  /** A client with an open connection, whose database must see no election until it closes. */
  private static final class Bystander implements AutoCloseable {
    private final String database;
    private final Connection connection;
    private final List<String> terms;

    Bystander(String database) throws SQLException {
      this.database = database;
      this.connection = connect(database, "app", database + "-word");
      this.terms = values(database, "term");
    }

    void write() throws SQLException {
      assertThat(rows(connection, "INSERT INTO beat VALUES (1) RETURNING n")).containsExactly("1");
    }

    @Override
    public void close() throws SQLException {
      connection.close();
      assertThat(values(database, "term")).isEqualTo(terms);
    }
  }

  private static void awaitActive(String database, String text) throws SQLException {
    try (Connection connection = admin(database)) {
      await()
          .atMost(PATIENCE)
          .until(() ->
              rows(connection, "SELECT * FROM lockstep.connections").stream()
                  .anyMatch(value -> value.startsWith(text)));
    }
  }

  private static Stream<HostedDatabase> copies(String database) {
    return nodes.stream().map(node -> node.databases().named(database).orElseThrow());
  }

  private static Database leader(String database) {
    return copies(database)
        .map(HostedDatabase::latest)
        .filter(each -> each.served().leads())
        .findAny()
        .orElseThrow();
  }

  private static List<String> values(String database, String key) {
    return copies(database)
        .map(each -> each.latest().status().values().getOrDefault(key, ""))
        .toList();
  }

  private static String url(String database) {
    return nodes.stream()
        .map(node -> "127.0.0.1:" + node.clientPort())
        .collect(Collectors.joining(",", "jdbc:lockstep://", "/" + database));
  }

  private static Connection connect(String database, String user, String password)
      throws SQLException {
    return DriverManager.getConnection(url(database), user, password);
  }

  private static Connection admin(String database) throws SQLException {
    return connect(database, "admin", "admin-word");
  }

  /** Connects to one node, without the driver, which would hide a lost connection. */
  private static AdminClient open(NodeConfig node, String database, String user)
      throws IOException {
    return AdminClient.open(
            new PeerLogin(user, new Secret(user + "-word"), null),
            "127.0.0.1",
            node.self().clientPort(),
            database,
            60_000)
        .client();
  }

  private static void execute(String database, String... texts) throws SQLException {
    try (Connection connection = admin(database);
        Statement statement = connection.createStatement()) {
      for (String sql : texts) {
        statement.execute(sql);
      }
    }
  }

  /** Returns all values of all rows. */
  private static List<String> rows(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          values.add(String.valueOf(rows.getString(i)));
        }
      }
    }
    return values;
  }

  private static void assertState(String sqlState, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(sqlState));
  }
}
