package dev.lockstep.server.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.state.AppliedState;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContentSnapshotsTest {
  @TempDir Path directory;

  /** The last connection takes the WAL with it, so none is left unless a reader is. */
  @Test
  void keptContentIsLetGoThoughADigestIsUnderWay() throws SQLException {
    Path file = directory.resolve("content.db");
    try (Connection writer = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = writer.createStatement();
        ContentSnapshots contents = new ContentSnapshots("shop", damage -> {})) {
      statement.execute("PRAGMA journal_mode = WAL");
      statement.execute(
          "CREATE TABLE t AS WITH RECURSIVE n (i) AS"
              + " (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 200000) SELECT i FROM n");

      contents.checkpoint(
          file, AppliedState.NONE, new Checkpoint("shop", new byte[0], 200_000, 1 << 30));
      contents.keep(file, AppliedState.NONE);
    }

    assertThat(directory.resolve("content.db-wal")).doesNotExist();
  }

  @Test
  void snapshotsTakenAfterClosingAreReleased() throws SQLException {
    Path file = directory.resolve("content.db");
    try (Connection writer = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = writer.createStatement()) {
      statement.execute("PRAGMA journal_mode = WAL");
      statement.execute("CREATE TABLE t (i)");
      ContentSnapshots contents = new ContentSnapshots("shop", damage -> {});
      contents.close();

      contents.checkpoint(file, AppliedState.NONE, new Checkpoint("shop", new byte[0], 1, 1));
      contents.keep(file, AppliedState.NONE);
    }

    assertThat(directory.resolve("content.db-wal")).doesNotExist();
  }
}
