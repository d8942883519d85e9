package dev.lockstep.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lockstep backup} and {@code restore} with a bucket in place of a disk. */
@Tag("slow")
final class BackupInBucketIT {
  @TempDir static Path shared;
  private static S3Server server;
  private static LocalCluster cluster;
  private static String node;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    server = S3Server.start(shared, "shop");
    cluster = LocalCluster.start(Files.createDirectory(shared.resolve("nodes")), 1);
    cluster.awaitLeader(Duration.ofSeconds(60));
    node = cluster.jdbcUrl().replaceFirst(".*//", "").replaceFirst("[,/].*", "");
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, r BLOB)");
      statement.execute("INSERT INTO t(r) VALUES (randomblob(100000))");
    }
  }

  @AfterAll
  static void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
    if (server != null) {
      server.close();
    }
  }

  @Test
  void backupGoesThereAndANewClusterComesFromIt() {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      CommandRun made = CommandRun.of("backup", node, url("shop", "weekly/monday.db"));
      assertThat(made.exitCode()).as(made.err()).isZero();

      CommandRun again = CommandRun.of("backup", node, url("shop", "weekly/monday.db"));
      assertThat(again.exitCode()).isEqualTo(1);
      assertThat(again.err())
          .contains("s3://shop/weekly/monday.db already exists; a backup never overwrites files");

      CommandRun verified = CommandRun.of("restore", url("shop", "weekly/monday.db"), "--verify");
      assertThat(verified.exitCode()).as(verified.err()).isZero();
      assertThat(verified.out()).startsWith("s3://shop/weekly/monday.db is whole, with everything");

      Path data = directory.resolve("data");
      CommandRun restored = restore(data, url("shop", "weekly/monday.db"));
      assertThat(restored.exitCode()).as(restored.err()).isZero();
      assertThat(data.resolve("node.properties")).exists();
      // The restore has deleted its temporary download.
      assertThat(directory).isDirectoryNotContaining("glob:**lockstep-store-*");
    }
  }

  @Test
  void manifestThatABrokenBackupLeftIsNotInTheWay() throws Exception {
    Files.writeString(server.bucket("shop").resolve("broken.db.manifest"), "of another backup");
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      CommandRun made = CommandRun.of("backup", node, url("shop", "broken.db"));
      assertThat(made.exitCode()).as(made.err()).isZero();

      CommandRun verified = CommandRun.of("restore", url("shop", "broken.db"), "--verify");
      assertThat(verified.exitCode()).as(verified.err()).isZero();
    }
  }

  @Test
  void damagedObjectIsFoundAndNothingIsMadeOfIt() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      CommandRun made = CommandRun.of("backup", node, url("shop", "damaged.db"));
      assertThat(made.exitCode()).as(made.err()).isZero();
      try (RandomAccessFile object = new RandomAccessFile(objectOf("damaged.db").toFile(), "rw")) {
        object.seek(object.length() / 2);
        int found = object.read();
        object.seek(object.length() / 2);
        object.write(found ^ 1);
      }

      Path data = directory.resolve("data");
      CommandRun restored = restore(data, url("shop", "damaged.db"));

      assertThat(restored.exitCode()).isEqualTo(1);
      assertThat(restored.err()).contains("s3://shop/damaged.db is damaged: its SHA-256 is");
      assertThat(data).doesNotExist();
    }
  }

  @Test
  void backupThatWasCopiedToADiskIsReadThere() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      CommandRun made = CommandRun.of("backup", node, url("shop", "copied.db"));
      assertThat(made.exitCode()).as(made.err()).isZero();
    }
    Path object = objectOf("copied.db");
    Path manifest = BackupManifest.pathFor(object);
    Path copy = Files.copy(object, directory.resolve(object.getFileName()));
    Files.copy(manifest, directory.resolve(manifest.getFileName()));

    CommandRun verified = CommandRun.of("restore", copy.toString(), "--verify");

    assertThat(verified.exitCode()).as(verified.err()).isZero();
  }

  @Test
  void backupOfAnEarlierVersionIsReadAndNotReplaced() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      Path file = directory.resolve("earlier.db");
      CommandRun made = CommandRun.of("backup", node, file.toString());
      assertThat(made.exitCode()).as(made.err()).isZero();
      for (Path part : List.of(file, BackupManifest.pathFor(file))) {
        Files.copy(part, server.bucket("shop").resolve(part.getFileName()));
      }

      CommandRun verified = CommandRun.of("restore", url("shop", "earlier.db"), "--verify");
      assertThat(verified.exitCode()).as(verified.err()).isZero();
      assertFails(1, "earlier.db already exists", "backup", node, url("shop", "earlier.db"));
    }
  }

  /** Returns the database file of a backup, whose name ends with a hexadecimal id. */
  private static Path objectOf(String name) throws IOException {
    try (Stream<Path> objects = Files.list(server.bucket("shop"))) {
      return objects
          .filter(object -> object.getFileName().toString().matches(name + "\\.[0-9a-f]{32}"))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void whatIsWrongIsSaid() {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      assertFails(1, "there is no bucket nowhere", "backup", node, url("nowhere", "a.db"));
      assertFails(1, "there is no s3://shop/a.db", "restore", url("shop", "a.db"), "--verify");
      assertFails(
          1,
          "there is no base backup in s3://shop/empty",
          "restore",
          "--archive",
          url("shop", "empty"),
          "--verify");
      assertFails(2, "add the file's name", "backup", node, "s3://shop");
      assertFails(2, "'gs://…' is not a known store", "backup", node, "gs://shop/a.db");
    }
    try (Credentials wrong = new Credentials(S3Server.KEY, "wrong")) {
      assertFails(1, "refuses these credentials", "backup", node, url("shop", "a.db"));
    }
  }

  private static void assertFails(int exitCode, String why, String... args) {
    CommandRun run = CommandRun.of(args);
    assertThat(run.err()).contains(why);
    assertThat(run.exitCode()).isEqualTo(exitCode);
  }

  private static CommandRun restore(Path data, String url) {
    return CommandRun.of(
        "restore",
        url,
        "--data",
        data.toString(),
        "--cluster",
        "new",
        "--node",
        "n1",
        "--address",
        "127.0.0.1:7410:7400");
  }

  private static String url(String bucket, String path) {
    return "s3://" + bucket + "/" + path + "?endpoint=" + server.endpoint();
  }
}
