package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a machine outside UTC, and a database whose timestamps are in UTC. */
final class OutsideUtcIT {
  private final TimeZone usualZone = TimeZone.getDefault();

  @AfterEach
  void restoreZone() {
    TimeZone.setDefault(usualZone);
  }

  @Test
  void onlyTheShellNeedsTheTimestampsConfirmed(@TempDir Path directory) throws Exception {
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    try (LocalCluster cluster = LocalCluster.startInSqliteMode(directory, 1)) {
      cluster.awaitLeader(Duration.ofMinutes(5));
      String address = cluster.jdbcUrl().replaceAll(".*//|/.*", "");
      String script =
          """
          CREATE TABLE sale (sold TIMESTAMP);
          CREATE FEED sales ON sale KEEP 1 DAY;
          INSERT INTO sale VALUES ('2026-01-31 23:30:00');
          ALTER DATABASE SET sql_mode = standard;
          """;
      run(0, "sql", address, "-c", script);

      run(0, "status", address);
      run(0, "verify", address);
      run(0, "backup", address, directory + "/copy.db");
      assertThat(run(0, "feed", "tail", "sales", address, "--no-follow")).contains("23:30:00");
      assertThat(run(1, "sql", address, "-c", "SELECT 1")).contains("55000", "--time-zone UTC");

      run(0, "sql", address, "--time-zone", "UTC", "-c", "ALTER DATABASE SET timestamps = local");

      assertThat(run(0, "sql", address, "-c", "SHOW TimeZone")).contains("Asia/Tokyo");
    }
  }

  private static String run(int expectedExitCode, String... args) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int exitCode = Main.commandLine().setOut(writer).setErr(writer).execute(args);
    assertThat(exitCode).as("%s", output).isEqualTo(expectedExitCode);
    return output.toString();
  }
}
