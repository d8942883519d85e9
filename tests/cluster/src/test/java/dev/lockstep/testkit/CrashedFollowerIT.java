package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.server.crash.CrashRecord;
import dev.lockstep.server.crash.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The crash of a follower, which no election announces to the other nodes. */
@Tag("slow")
class CrashedFollowerIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String SQL = "SELECT x FROM t";

  @TempDir Path directory;

  @Test
  void suspectIsAcquittedByTheNodeThatFinishedIt() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      String follower = cluster.awaitLeader(TIMEOUT).equals("n1") ? "n2" : "n1";
      Path record = cluster.databaseDirectory(follower).resolve("running");
      cluster.kill(follower);
      leaveSuspectIn(record);
      try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE t (x)");
        try (PreparedStatement query = connection.prepareStatement(SQL)) {
          assertThat(query.getMetaData().getColumnCount()).isEqualTo(1);
        }

        cluster.start(follower);

        await()
            .atMost(TIMEOUT)
            .untilAsserted(() -> {
              // An idle leader asks the others only once a minute.
              statement.execute("INSERT INTO t VALUES (1)");
              assertThat(cluster.status(follower).values().get("crash.acquitted")).contains(SQL);
            });
      }
    }
  }

  private static void leaveSuspectIn(Path file) throws IOException {
    byte[] left;
    try (CrashRecord record = new CrashRecord(file, "", sql -> sql, System::currentTimeMillis)) {
      Run.Scope running = record.runOf(new Describe(SQL, 0)).enter();
      left = Files.readAllBytes(file);
      running.leave();
    }
    Files.write(file, left);
  }
}
