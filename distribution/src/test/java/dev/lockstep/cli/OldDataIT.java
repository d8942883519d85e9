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
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installed program with a data directory of the release before, whose log is in RocksDB. */
final class OldDataIT {
  private static final Path OLD_DATA =
      Path.of("../raft-server/src/test/resources/data-of-format-1.zip");

  @TempDir private Path directory;

  @Test
  void theLogIsConvertedWithoutRocksDbOnTheClassPath() throws Exception {
    Installation installation =
        Installation.unpack(Files.createDirectory(directory.resolve("with a space")));
    assertThat(installation.home().resolve("lib")).isDirectoryNotContaining("glob:**/rocksdb*");
    Path data = unpackOldData();
    // As after a power failure: the last 25 rows are only in the log.
    Files.delete(data.resolve("shop/state/1/data.db-wal"));

    assertThat(startAndCountRows(installation, data)).isEqualTo(100);

    assertThat(data.resolve("shop/log/log")).doesNotExist();
    Path upgrade = installation.home().resolve("upgrade");
    Path away = Files.move(upgrade, directory.resolve("away"));
    assertThat(installation.lockstep("downgrade", "--data", data.toString()).err())
        .contains("org.rocksdb:rocksdbjni");
    Files.move(away, upgrade);
    assertThat(installation.lockstep("downgrade", "--data", data.toString()).exitCode()).isZero();
    assertThat(data.resolve("shop/log/log/CURRENT")).exists();
  }

  private int startAndCountRows(Installation installation, Path data) throws Exception {
    List<Integer> ports = FreePorts.find(2);
    String address = "127.0.0.1:%d:%d".formatted(ports.get(0), ports.get(1));
    Path output = directory.resolve("output");
    Process node =
        new ProcessBuilder(
                installation.program().toString(),
                "start",
                "--data",
                data.toString(),
                "--address",
                address)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      return await()
          .atMost(Duration.ofMinutes(5))
          .failFast(
              () -> {
                assertThat(node.isAlive()).as(Files.readString(output)).isTrue();
              })
          .ignoreExceptionsInstanceOf(SQLException.class)
          .until(() -> countRows(ports.get(1)), rows -> true);
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  private static int countRows(int port) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:lockstep://127.0.0.1:" + port + "/shop");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM note")) {
      row.next();
      return row.getInt(1);
    }
  }

  private Path unpackOldData() throws IOException {
    Path data = directory.resolve("data");
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(OLD_DATA))) {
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
