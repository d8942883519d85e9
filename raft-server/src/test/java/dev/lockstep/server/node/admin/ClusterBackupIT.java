package dev.lockstep.server.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.backup.BackupException;
import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two backups that are made as the same file, as by a timer that does not wait for the former. */
final class ClusterBackupIT {
  private static final String ID = "11111111-aaaa-4aaa-8aaa-aaaaaaaaaaaa";

  @TempDir Path directory;
  private LockstepNode node;
  private Path file;

  @BeforeEach
  void startNode() throws Exception {
    file = Files.createDirectory(directory.resolve("backups")).resolve("shop.db");
    node = LockstepNode.start(TestNodes.single(directory.resolve("data")));
    TestNodes.awaitLead(node);
    try (ProtocolClient client = ProtocolClient.connect(node.clientPort(), "shop")) {
      client.openSession();
      client.execute("CREATE TABLE t(id INTEGER PRIMARY KEY)");
      client.execute("INSERT INTO t VALUES (1)");
    }
  }

  @AfterEach
  void stopNode() {
    node.stop();
  }

  @Test
  void oneIsThereWholeAndTheOtherSaysSo() throws Exception {
    for (String doing :
        List.of("asking", "waiting", "reading", "making it a plain file", "computing")) {
      boolean[] done = new boolean[1];

      assertThatThrownBy(() ->
              backUp((what, bytes, total) -> {
                if (what.startsWith(doing) && !done[0]) {
                  done[0] = true;
                  backUpWhole();
                }
              }))
          .as(doing)
          .isInstanceOf(BackupException.class)
          .hasMessageContaining("already exists; a backup never overwrites files");

      assertThat(names()).as(doing).containsExactly("shop.db", "shop.db.manifest");
      BackupFile.open(file).verify();
      assertThat(rowsIn(file)).as(doing).isEqualTo(1);
      Files.delete(file);
      Files.delete(file.resolveSibling("shop.db.manifest"));
    }
  }

  @Test
  void whatAKilledOneHasLeftGoesADayLater() throws Exception {
    List<String> left =
        List.of("shop.db.part", "shop.db." + ID + ".part", "shop.db." + ID + ".part-wal");
    List<String> others =
        List.of("shop.db.part1", "shop.db.spare.parts", "shop.db.x.part", "shop.partners.db");
    for (String name : Stream.concat(left.stream(), others.stream()).toList()) {
      age(Files.createFile(file.resolveSibling(name)));
    }
    Path filled = Files.createDirectory(file.resolveSibling("shop.db." + ID + ".part.manifest"));
    Files.createFile(filled.resolve("one"));
    age(filled);
    String written = "shop.db." + ID.replace('1', '2') + ".part";
    Files.createFile(file.resolveSibling(written));

    backUpWhole();

    assertThat(names())
        .containsAll(others)
        .contains("shop.db", "shop.db.manifest", written, filled.getFileName().toString())
        .doesNotContainAnyElementsOf(left);
  }

  private static void age(Path old) throws IOException {
    Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
  }

  private void backUpWhole() {
    try {
      backUp((what, bytes, total) -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void backUp(ClusterBackup.Progress progress) throws IOException {
    new ClusterBackup(
            new ClusterBackup.Request(
                PeerLogin.NOBODY,
                new InetSocketAddress("127.0.0.1", node.clientPort()),
                TestNodes.DATABASE,
                file,
                Form.PLAIN,
                false,
                64 << 20),
            progress)
        .run();
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(file.getParent())) {
      return files.map(path -> path.getFileName().toString()).sorted().toList();
    }
  }

  private static long rowsIn(Path file) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM t")) {
      return row.getLong(1);
    }
  }
}
