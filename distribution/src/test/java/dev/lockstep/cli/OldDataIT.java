package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The installed program with data directories and an archive that earlier releases have written.
 */
@Tag("slow")
final class OldDataIT {
  private static final Path OLD_DATA = Path.of("../raft-server/src/test/resources");
  private static final String COUNT = "SELECT count(*) FROM note";

  /** A checksum of the data of format 2, whose random numbers a replay must reproduce. */
  private static final String CHECKSUM = "SELECT count(*) || ' ' || sum(chance % 1000) FROM note";

  private static final String CHECKSUM_OF_FORMAT_2 = "100 -9906";

  @TempDir private Path directory;

  @Test
  void theLogIsConvertedWithoutRocksDbOnTheClassPath() throws Exception {
    Installation installation =
        Installation.unpack(Files.createDirectory(directory.resolve("with a space")));
    assertThat(installation.home().resolve("lib")).isDirectoryNotContaining("glob:**/rocksdb*");
    Path data = unpack("data-of-format-1");
    // As after a power failure: the last 25 rows are only in the log.
    Files.delete(data.resolve("shop/state/1/data.db-wal"));
    Path upgrade = installation.home().resolve("upgrade");
    Path away = Files.move(upgrade, directory.resolve("away"));
    Installation.Run refused =
        installation.lockstep("start", "--data", data.toString(), "--address", freeAddress());
    assertThat(refused.out() + refused.err()).contains("org.rocksdb:rocksdbjni");
    Files.move(away, upgrade);

    assertThat(startAndAsk(installation, data, COUNT)).isEqualTo("100");

    assertThat(data.resolve("shop/log/log")).doesNotExist();
  }

  /** The log has a long write, a transaction and random numbers behind its snapshot. */
  @Test
  void theLogOfFormat2IsReplayed() throws Exception {
    Installation installation =
        Installation.unpack(Files.createDirectory(directory.resolve("home"))).withQuickJava();
    Path data = unpack("data-of-format-2");
    // As after a power failure: the rows are only in the snapshot and the log.
    Files.delete(data.resolve("shop/state/1/data.db-wal"));

    assertThat(startAndAsk(installation, data, CHECKSUM)).isEqualTo(CHECKSUM_OF_FORMAT_2);
  }

  /**
   * The log, in the standard mode, has a rebuild that loses children, {@code now()}, a feed's
   * {@code tx}, and a view with {@code ||} on JSONB. The expected text is what version 0.2.0
   * answered.
   */
  @Test
  void theLogOfFormat3KeepsItsResults() throws Exception {
    Installation installation =
        Installation.unpack(Files.createDirectory(directory.resolve("home"))).withQuickJava();
    String query =
        "SELECT concat_ws(' ', made, seen, shown, (SELECT count(*) FROM book), tx)"
            + " FROM shelf, joined, feed_sum";

    assertThat(startAndAsk(installation, unpack("data-of-format-3"), query))
        .isEqualTo("2027-01-02 01:02:26 2027-01-02 01:02:26 {}! 1 -2990");
  }

  /** The archive has no digests. Its manifest is changed to name another SQLite. */
  @Test
  void anArchiveOfFormat2IsRestoredIfAnotherSqliteIsAllowed() throws Exception {
    Installation installation =
        Installation.unpack(Files.createDirectory(directory.resolve("home"))).withQuickJava();
    Path archive = unpack("archive-of-format-2");
    try (Stream<Path> files = Files.walk(archive)) {
      Path manifest =
          files.filter(file -> file.toString().endsWith(".manifest")).findAny().orElseThrow();
      Files.writeString(
          manifest, Files.readString(manifest).replace("sqlite=3.54.1", "sqlite=3.1.0"));
    }
    Path data = directory.resolve("restored");
    List<String> restore =
        new ArrayList<>(List.of("restore", "--archive=" + archive, "--data=" + data));
    restore.addAll(List.of("--cluster=shop", "--node=n1", "--address=127.0.0.1:7410:7400"));

    Installation.Run refused = installation.lockstep(restore.toArray(String[]::new));
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("archived with SQLite 3.1.0", "--allow-other-sqlite");

    restore.add("--allow-other-sqlite");
    Installation.Run allowed = installation.lockstep(restore.toArray(String[]::new));
    assertThat(allowed.exitCode()).as(allowed.err()).isZero();
    assertThat(allowed.err()).contains("the replay cannot be verified");
    assertThat(startAndAsk(installation, data, CHECKSUM)).isEqualTo(CHECKSUM_OF_FORMAT_2);
  }

  private static String freeAddress() throws IOException {
    List<Integer> ports = FreePorts.find(2);
    return "127.0.0.1:%d:%d".formatted(ports.get(0), ports.get(1));
  }

  private String startAndAsk(Installation installation, Path data, String query) throws Exception {
    String address = freeAddress();
    Path output = directory.resolve("output");
    Process node =
        installation
            .process("start", "--data", data.toString(), "--address", address)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      return await()
          .atMost(Duration.ofMinutes(5))
          .failFast(() -> {
            assertThat(node.isAlive()).as(Files.readString(output)).isTrue();
          })
          .ignoreExceptionsInstanceOf(SQLException.class)
          .until(() -> ask(address.split(":", -1)[2], query), answer -> true);
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  private static String ask(String port, String query) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:lockstep://127.0.0.1:" + port + "/shop");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getString(1);
    }
  }

  private Path unpack(String name) throws IOException {
    Path data = directory.resolve(name);
    try (ZipInputStream zip =
        new ZipInputStream(Files.newInputStream(OLD_DATA.resolve(name + ".zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = data.resolve(entry.getName());
        if (!entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
        }
      }
    }
    return data;
  }
}
