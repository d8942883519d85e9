package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.cli.CommandRun;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.node.membership.KnownCluster;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.sql.file.EmptyDatabase;
import dev.lockstep.sql.runtime.value.Collation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The format, the kind and the settings that a database gets, however it is founded. */
final class NewDatabaseIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String NEWEST = String.valueOf(Command.FORMAT_VERSION);
  private static final String TIMED = "CREATE TABLE visit (at TIMESTAMP)";

  @TempDir private Path directory;
  private final List<LockstepNode> nodes = new ArrayList<>();

  @AfterEach
  void killAll() {
    nodes.forEach(LockstepNode::kill);
    nodes.clear();
  }

  private LockstepNode start(NodeConfig config) throws NodeStartException {
    nodes.add(LockstepNode.start(config));
    return nodes.getLast();
  }

  private LockstepNode leader() {
    return await()
        .atMost(PATIENCE)
        .until(
            () -> nodes.stream().filter(node -> node.status().leads()).findAny().orElse(null),
            node -> node != null);
  }

  private ServerMessage ask(String sql) throws IOException {
    try (ProtocolClient client = ProtocolClient.connect(leader().clientPort(), "shop")) {
      client.openSession();
      return client.execute(sql);
    }
  }

  private void execute(String... texts) throws IOException {
    for (String sql : texts) {
      assertThat(ask(sql)).isInstanceOf(ServerMessage.Executed.class);
    }
  }

  private Object valueOf(String query) throws IOException {
    return ProtocolClient.rowsOf((ServerMessage.Executed) ask(query)).getFirst().getFirst();
  }

  private String address() {
    return "127.0.0.1:" + leader().clientPort();
  }

  private static Map<String, String> inNewestFormat(LockstepNode node) {
    return await()
        .atMost(PATIENCE)
        .until(() -> node.status().values(), status -> NEWEST.equals(status.get("format.agreed")));
  }

  private static void assertGuards(Map<String, String> status, String level, String timestamps) {
    assertThat(status)
        .containsEntry("setting.sqlMode", "standard")
        .containsEntry("setting.defaultIsolation", level)
        .containsEntry("setting.timestamps", timestamps);
  }

  @Test
  void twoOfThreeMembersFoundInTheNewestFormatAndTheThirdFollows() throws Exception {
    List<NodeConfig> members = TestNodes.configs(directory, 3);
    start(members.get(0).withCollation("de-x-icu"));
    start(members.get(1).withCollation("de-x-icu"));

    execute(TIMED, "CREATE TABLE exact (v INTEGER) STRICT", "INSERT INTO exact VALUES (10), (15)");
    assertThat(leader().status().values()).containsEntry("format.agreed", NEWEST);
    assertThat(ask("UPDATE exact SET v = 100 / (15 - v)"))
        .isInstanceOf(ServerMessage.Failure.class);
    assertThat(valueOf("SELECT min(v) FROM exact")).isEqualTo(10L);
    assertThat(valueOf("SELECT count(*) WHERE 'ä' < 'B'")).isEqualTo(1L);

    LockstepNode late = start(members.get(2).withStandardMode(false));
    assertGuards(inNewestFormat(late), "read committed", "local");
  }

  @Test
  void emptyDatabaseOfSqlitesKindKeepsItUnderTheDefault() throws Exception {
    NodeConfig config = TestNodes.single(directory);
    inNewestFormat(start(config.withStandardMode(false)));
    killAll();

    start(config);
    execute(TIMED);

    assertThat(leader().status().values()).containsEntry("setting.sqlMode", "sqlite");
  }

  @Test
  void upgradedDatabaseIsGuardedAlsoAfterARestore() throws Exception {
    NodeConfig config = TestNodes.single(directory);
    start(config.withFormatMax(6));
    execute(TIMED);
    assertThat(ask("ALTER DATABASE SET timestamps = local"))
        .isInstanceOfSatisfying(
            ServerMessage.Failure.class, e -> assertThat(e.sqlState()).isEqualTo("55000"));
    String old = backUp("old.db");
    killAll();

    assertGuards(inNewestFormat(start(config)), "serializable", "utc");
    assertThat(succeed("doctor", address())).contains("refuses a plain URL");
    execute(
        "ALTER DATABASE SET timestamps = local",
        "ALTER DATABASE RESET default_transaction_isolation");
    assertThat(succeed("doctor", address())).doesNotContain("refuses a plain URL");
    String confirmed = backUp("confirmed.db");

    succeed("restore", old, "--into", address() + "/shop", "--set-back");
    assertGuards(leader().status().values(), "serializable", "utc");
    succeed("restore", confirmed, "--into", address() + "/shop", "--set-back");
    assertGuards(leader().status().values(), "read committed", "local");

    assertGuards(restoreAsNewCluster(old), "serializable", "utc");
    assertGuards(restoreAsNewCluster(confirmed), "read committed", "local");
  }

  private String backUp(String name) {
    String file = directory.resolve(name).toString();
    succeed("backup", address(), file);
    return file;
  }

  private Map<String, String> restoreAsNewCluster(String backup) throws Exception {
    NodeConfig config = TestNodes.single(Path.of(backup + ".cluster"));
    NewCluster.create(config, BackupFile.open(Path.of(backup))::copyTo);
    Map<String, String> status =
        start(KnownCluster.stored(config.dataDirectory())).status().values();
    assertThat(status).containsEntry("format.agreed", NEWEST);
    return status;
  }

  private static String succeed(String... command) {
    CommandRun run = CommandRun.of(command);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    return run.out();
  }

  @Test
  void additionalDatabaseGetsTheFormatOfTheFirst() throws Exception {
    LockstepNode node = start(TestNodes.single(directory).withFormatMax(6));
    execute(TIMED);
    EmptyDatabase standard = new EmptyDatabase(true, Collation.C);
    Replica older = node.databases().found("older", "id1", standard).latest().replica();
    assertThat(older.format()).isEqualTo(6);
    assertThat(older.settings().defaultIsolation()).isEqualTo("serializable");

    LockstepNode other = start(TestNodes.single(directory.resolve("other")));
    inNewestFormat(other);
    Replica newer = other.databases().found("newer", "id2", standard).latest().replica();
    assertThat(newer.format()).isEqualTo(Command.FORMAT_VERSION);
    assertThat(newer.settings().defaultIsolation()).isEqualTo("read committed");
  }

  @Test
  void doctorNamesTheConversionOfEachOldColumn() throws Exception {
    start(TestNodes.single(directory).withStandardMode(false));
    execute(
        "CREATE TABLE old (id INT, at INET, doc JSONB, tags TEXT[], sum NUMERIC(38,2), p POINT)",
        "INSERT INTO old VALUES (1, '::1', '{}', '{a}', 1.5, '(1,2)')");
    assertThat(conversions()).isEmpty();
    execute(
        "ALTER DATABASE SET sql_mode = standard",
        "CREATE TABLE new (at INET, tags TEXT[], sum NUMERIC, price NUMERIC(10,2), cash MONEY)",
        "CREATE TABLE copied AS SELECT *, sum * 2 AS twice FROM new");

    List<String> conversions = conversions();

    assertThat(conversions)
        .hasSize(4)
        .startsWith("ALTER TABLE \"public\".\"old\" ALTER \"at\" TYPE INET USING \"at\"::INET");
    execute(conversions.toArray(String[]::new));
    assertThat(conversions()).isEmpty();
  }

  private List<String> conversions() {
    return succeed("doctor", address())
        .lines()
        .filter(line -> line.contains("ALTER"))
        .map(line -> line.substring(line.indexOf("ALTER")))
        .toList();
  }
}
