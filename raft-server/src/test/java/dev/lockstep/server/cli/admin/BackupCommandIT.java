package dev.lockstep.server.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.cli.CommandRun;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a node that runs, and what becomes of them. */
final class BackupCommandIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final int ROWS = 500;

  /** Written once; each test works on copies. */
  @TempDir static Path shared;

  private static Path backup;

  @TempDir Path directory;

  @BeforeAll
  static void backUp() throws Exception {
    NodeConfig config = TestNodes.single(shared.resolve("old"));
    backup = shared.resolve("shop.db");
    try (LockstepNode node = LockstepNode.start(config)) {
      TestNodes.awaitLead(node);
      try (ProtocolClient client = ProtocolClient.connect(node.clientPort(), "shop")) {
        client.openSession();
        for (String setting : List.of("cascading_drop = off", "auto_analyze = off")) {
          await()
              .atMost(PATIENCE)
              .until(() ->
                  client.execute("ALTER DATABASE SET " + setting)
                      instanceof ServerMessage.Executed);
        }
        client.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, text TEXT)");
        client.execute(
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
                + ROWS
                + ") INSERT INTO t SELECT i, 'row ' || i FROM n");
      }
      String address = "127.0.0.1:" + node.clientPort();
      leaveJournal(shared.resolve("shop.db.part-journal"));

      CommandRun run = CommandRun.of("backup", address, backup.toString());

      assertThat(run.exitCode()).as(run.err()).isZero();
      assertThat(run.out()).contains("shop.db: shop at index ", "from n1 of cluster test\n");

      CommandRun again = CommandRun.of("backup", address, backup.toString());
      assertThat(again.exitCode()).isEqualTo(1);
      assertThat(again.err()).contains("shop.db already exists; a backup never overwrites files");

      Path state = shared.resolve("state.db");
      run = CommandRun.of("backup", address, state.toString(), "--with-system-tables");
      assertThat(run.exitCode()).as(run.err()).isZero();
    }
  }

  /** As a backup that is killed while it makes its copy a plain file. */
  private static void leaveJournal(Path journal) throws Exception {
    Path other = shared.resolve("other.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + other);
        Statement statement = connection.createStatement()) {
      // SQLite believes a journal then without the number of its pages, which comes later.
      statement.execute("PRAGMA synchronous = OFF");
      statement.execute("CREATE TABLE other AS SELECT randomblob(20000) AS x");
      statement.execute("BEGIN");
      statement.execute("UPDATE other SET x = randomblob(20000)");
      Files.copy(shared.resolve("other.db-journal"), journal);
      statement.execute("ROLLBACK");
    }
  }

  @Test
  void anySqliteReadsIt() throws Exception {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + backup);
        Statement statement = connection.createStatement();
        var rows =
            statement.executeQuery(
                "SELECT count(*), (SELECT group_concat(name) FROM sqlite_schema) FROM t")) {
      assertThat(rows.getInt(1)).isEqualTo(ROWS);
      assertThat(rows.getString(2)).isEqualTo("t,lockstep_standard_mode");
    }
  }

  @Test
  void restoredNodeHasItsContentAndGoesOn() throws Exception {
    for (String name : List.of("shop.db", "state.db")) {
      NodeConfig config = newNode(name);

      CommandRun run = restore(shared.resolve(name), config);

      assertThat(run.exitCode()).as(run.err()).isZero();
      for (int start = 0; start < 2; start++) {
        try (LockstepNode node = LockstepNode.start(config)) {
          TestNodes.awaitLead(node);
          try (ProtocolClient client = ProtocolClient.connect(node.clientPort(), "shop")) {
            client.openSession();
            assertThat(client.execute("INSERT INTO t(text) VALUES ('new')"))
                .isInstanceOf(ServerMessage.Executed.class);
            assertThat(client.query("SELECT max(id) FROM t"))
                .isEqualTo(List.of(List.of((long) ROWS + 1 + start)));
          }
        }
      }
    }
  }

  @Test
  void plainOneKeepsTheSettings() throws Exception {
    NodeConfig config = newNode("settings");
    assertThat(restore(backup, config).exitCode()).isZero();

    try (LockstepNode node = LockstepNode.start(config)) {
      TestNodes.awaitLead(node);
      assertThat(node.status().values()).containsEntry("setting.cascadingDrop", "off");
    }
  }

  @Test
  void unknownSettingIsRefused() throws Exception {
    Path newer = copy("newer.db");
    Path manifest = newer.resolveSibling("newer.db.manifest");
    Files.writeString(manifest, Files.readString(manifest) + "setting.colour=red\n");

    CommandRun run = restore(newer, newNode("newer"));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("manifest: no such setting: colour");
  }

  @Test
  void wholeOneIsVerified() {
    CommandRun run = CommandRun.of("restore", backup.toString(), "--verify");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("shop.db is whole, with everything up to index ");
  }

  @Test
  void damagedOneIsRefusedAndLeavesNothing() throws Exception {
    Path changed = copy("changed.db");
    try (RandomAccessFile file = new RandomAccessFile(changed.toFile(), "rw")) {
      file.seek(file.length() - 100);
      file.write(1);
    }
    Path shortened = copy("shortened.db");
    try (RandomAccessFile file = new RandomAccessFile(shortened.toFile(), "rw")) {
      file.setLength(file.length() - 4_096);
    }
    Path alone = Files.copy(backup, directory.resolve("alone.db"));
    NodeConfig config = newNode("new");

    assertRefused(restore(changed, config), "changed.db is damaged: its SHA-256 is ");
    assertRefused(restore(shortened, config), "shortened.db is damaged: it has ");
    assertRefused(restore(alone, config), "alone.db has no manifest");
    assertRefused(restore(directory.resolve("none.db"), config), "there is no backup ");

    assertThat(config.dataDirectory()).doesNotExist();
  }

  @Test
  void stateOfANewerVersionIsRefusedAndLeavesNothing() throws Exception {
    Path newer = Files.copy(shared.resolve("state.db"), directory.resolve("newer.db"));
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + newer);
        Statement statement = connection.createStatement()) {
      statement.execute("UPDATE sqlite_lockstep_state SET format = 99");
    }
    String manifest = Files.readString(shared.resolve("state.db.manifest"));
    Files.writeString(
        directory.resolve("newer.db.manifest"),
        manifest
            .replaceFirst("sha256=.*", "sha256=" + BackupManifest.sha256Of(newer))
            .replaceFirst("lockstep=.*", "lockstep=9.9.0"));
    NodeConfig config = newNode("newer");

    CommandRun run = restore(newer, config);

    assertRefused(run, "newer.db was made by Lockstep 9.9.0: the state in it is of format 99, and");
    assertThat(run.err())
        .contains("reads up to format " + Command.FORMAT_VERSION + ": it needs a newer version");

    assertThat(config.dataDirectory().resolve("shop")).doesNotExist();
  }

  @Test
  void directoryThatIsNotEmptyIsLeftAlone() throws Exception {
    NodeConfig config = newNode("full");
    Path file = Files.createDirectories(config.dataDirectory()).resolve("photo.jpg");
    Files.writeString(file, "mine");

    CommandRun run = restore(backup, config);

    assertThat(run.exitCode()).isEqualTo(4);
    assertThat(run.err()).contains("is not empty (photo.jpg)");
    assertThat(file).hasContent("mine");
  }

  @Test
  void backupOfNobodyLeavesNothing() throws Exception {
    int port = newNode("nobody").self().clientPort();

    CommandRun run =
        CommandRun.of("backup", "127.0.0.1:" + port, directory.resolve("b.db").toString());

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("the backup failed", "Connection refused");
    assertThat(filesIn(directory)).isEmpty();
  }

  private NodeConfig newNode(String name) throws IOException {
    NodeConfig any = TestNodes.single(directory.resolve(name));
    return new NodeConfig("test", any.node(), any.members(), directory.resolve(name))
        .withDatabase("shop");
  }

  private static CommandRun restore(Path file, NodeConfig config) {
    NodeConfig.Member self = config.self();
    return CommandRun.of(
        "restore",
        file.toString(),
        "--data=" + config.dataDirectory(),
        "--cluster=" + config.cluster(),
        "--node=" + self.id(),
        "--address=%s:%d:%d".formatted(self.host(), self.raftPort(), self.clientPort()));
  }

  private static void assertRefused(CommandRun run, String why) {
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(why);
  }

  private Path copy(String name) throws IOException {
    Path copy = Files.copy(backup, directory.resolve(name));
    Files.copy(shared.resolve("shop.db.manifest"), directory.resolve(name + ".manifest"));
    return copy;
  }

  private static List<String> filesIn(Path directory) throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      files.forEach(file -> names.add(file.getFileName().toString()));
    }
    return names;
  }
}
