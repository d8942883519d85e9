package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.testkit.FreePorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A database that somebody has written into with a clock that was two years ahead. */
@Tag("slow")
final class ResetClockIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int YEAR = Year.now(ZoneOffset.UTC).getValue();
  private static final Duration AHEAD = Duration.ofDays(750);

  @TempDir private Path directory;

  @Test
  void timeIsRightAgainAfterOneCommand() throws Exception {
    List<Integer> ports = FreePorts.find(2);
    NodeConfig.Member self = new NodeConfig.Member("n1", "127.0.0.1", ports.get(0), ports.get(1));
    NodeConfig config =
        new NodeConfig("demo", "n1", List.of(self), directory.resolve("data")).withDatabase("shop");
    NewCluster.create(config, this::writeWithAClockAhead);
    String address = "127.0.0.1:" + ports.get(1);
    try (LockstepNode node = LockstepNode.start(config);
        Connection open = connect(address);
        Connection other = connect(address)) {
      assertThat(node.status().values()).containsKey("clock.aheadMillis");
      assertThat(yearNow(open)).isGreaterThan(YEAR + 1);
      assertThat(run("status", address))
          .startsWith("1")
          .contains("The time of the database is 7", "days ahead of all clocks");
      open.setAutoCommit(false);
      assertThat(yearNow(open)).isGreaterThan(YEAR + 1);

      // The command is refused until the new cluster has agreed on the log format.
      await().atMost(PATIENCE).until(() -> run("reset-clock", address).startsWith("0"));

      assertThat(yearNow(other)).isBetween(YEAR, YEAR + 1);
      try {
        open.commit();
        throw new AssertionError("its time would be that of the database again");
      } catch (SQLException e) {
        assertThat(e.getSQLState()).isEqualTo("40001");
      }
      assertThat(yearNow(other)).isBetween(YEAR, YEAR + 1);
      assertThat(run("status", address)).startsWith("0").doesNotContain("ahead");
      assertThat(run("reset-clock", address)).startsWith("1").contains("is not ahead");
    }
  }

  private void writeWithAClockAhead(Path file) throws SQLException, java.io.IOException {
    try (Replica replica =
        Replica.open(new StateOptions(directory.resolve("state"), "demo", "shop"))) {
      long clockMillis = Instant.now().plus(AHEAD).toEpochMilli();
      byte[] command = new OpenSession("shop", new SessionId(1, 1), clockMillis).encode();
      replica.apply(List.of(new CommittedEntry(1, 1, command, null)).iterator());
      // Closed by the last reader, the file has no WAL.
      try (Connection connection =
              DriverManager.getConnection("jdbc:sqlite:" + replica.currentFile());
          Statement statement = connection.createStatement()) {
        statement.execute("VACUUM INTO '" + file + "'");
      }
    }
    assertThat(Files.size(file)).isPositive();
  }

  private static Connection connect(String address) throws SQLException {
    return DriverManager.getConnection("jdbc:lockstep://" + address + "/shop");
  }

  /** Returns the current year as a write sees it. */
  private static int yearNow(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS t(at TEXT)");
      try (ResultSet row =
          statement.executeQuery(
              "INSERT INTO t VALUES (CURRENT_TIMESTAMP) RETURNING CAST(substr(at, 1, 4) AS"
                  + " INTEGER)")) {
        row.next();
        return row.getInt(1);
      }
    }
  }

  /** Returns the command's exit code and its output. */
  private static String run(String... args) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    CommandLine commandLine = dev.lockstep.server.cli.Main.commandLine().setOut(out).setErr(out);
    return commandLine.execute(args) + said.toString();
  }
}
