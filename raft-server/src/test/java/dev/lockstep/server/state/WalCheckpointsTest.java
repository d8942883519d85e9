package dev.lockstep.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The WAL stays within its limit in bytes, and gives back room that the disk needs. */
final class WalCheckpointsTest {
  private static final long MIB = 1 << 20;

  /** Stands for a writer that is idle, unless the test says otherwise. */
  private static final class Pause implements WalCheckpoints.WriterPause {
    private volatile boolean isBusy;
    private volatile boolean wasAsked;

    @Override
    public boolean tryBegin() {
      wasAsked = true;
      return !isBusy;
    }

    @Override
    public void end() {}
  }

  @ParameterizedTest
  @CsvSource({"50, false, true", "1000, false, false", "50, true, false"})
  void roomOfARolledBackWriteReturnsIfTheDiskNeedsItAndTheWriterIsIdle(
      long freeMib, boolean isBusy, boolean returns, @TempDir Path directory) throws Exception {
    Path file = directory.resolve("data.db");
    Path wal = directory.resolve("data.db-wal");
    StateConnection.create(file, "c1", "shop");
    Pause writer = new Pause();
    writer.isBusy = isBusy;

    try (StateConnection state =
            StateConnection.open(file, new StateOptions(directory, "c1", "shop"));
        Statement writes = state.writer().connection().createStatement()) {
      writes.execute("PRAGMA cache_size = 100");
      writes.execute("CREATE TABLE t AS SELECT 'kept' AS v");
      state.begin(true);
      writes.execute("INSERT INTO t VALUES (zeroblob(20 << 20))");
      state.rollback();
      long before = Files.size(wal);
      assertThat(before).isGreaterThan(16 * MIB);

      try (WalCheckpoints checkpoints =
          new WalCheckpoints("shop", () -> file, writer, fault -> {})) {
        checkpoints.shrinkIfWasteful(before, () -> freeMib * MIB);
        if (freeMib < 1000) {
          await().atMost(Duration.ofMinutes(1)).until(() -> writer.wasAsked);
        }
      }

      assertThat(Files.size(wal)).isEqualTo(returns ? 0 : before);
      try (ResultSet rows = writes.executeQuery("SELECT group_concat(v) FROM t")) {
        assertThat(rows.getString(1)).isEqualTo("kept");
      }
    }
  }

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
        WalCheckpoints checkpoints =
            new WalCheckpoints("shop", () -> file, new Pause(), fault -> {})) {
      checkpoints.limit().set(() -> 64 << 20);
      reader.begin();
      for (int i = 0; i < 70; i++) {
        writes.execute("INSERT INTO t VALUES (zeroblob(1 << 20))");
      }

      await()
          .pollInSameThread()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            writes.execute("INSERT INTO t VALUES (1)");
            checkpoints.committed(state);
            return checkpoints.gaps().count() > 0;
          });
    }
  }
}
