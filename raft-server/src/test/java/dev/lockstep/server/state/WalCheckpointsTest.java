package dev.lockstep.server.state;

import static org.awaitility.Awaitility.await;

import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The WAL's limit is in bytes, although SQLite counts pages. */
final class WalCheckpointsTest {
  @Test
  void limitHoldsForAnImportedFileWithLargePages(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("data.db");
    try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = plain.createStatement()) {
      statement.execute("PRAGMA page_size = 65536");
      statement.execute("CREATE TABLE t (v)");
    }
    StateConnection.create(file, "c1", "shop");

    try (StateConnection state =
            StateConnection.open(file, new StateOptions(directory, "c1", "shop"));
        Statement writes = state.writer().connection().createStatement();
        SqliteReader reader = SqliteReader.open(file);
        WalCheckpoints checkpoints = new WalCheckpoints("shop", () -> file, fault -> {})) {
      checkpoints.limit().set(() -> 64 << 20);
      reader.begin();
      for (int i = 0; i < 70; i++) {
        writes.execute("INSERT INTO t VALUES (zeroblob(1 << 20))");
      }

      await()
          .pollInSameThread()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                writes.execute("INSERT INTO t VALUES (1)");
                checkpoints.committed(state);
                return checkpoints.gaps().count() > 0;
              });
    }
  }
}
