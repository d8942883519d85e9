package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.web.WebOptions;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The option {@code --web-zoned-timestamps}. */
@Tag("slow")
final class ZonedTimestampsIT {
  private static final String STORED = "2026-07-01 10:00:00";
  private static final String ZONED = "2026-07-01T10:00:00+00:00";
  private static final String QUERY = "SELECT at FROM meeting";

  @Test
  void onlyTimestampsOfTheStandardModeGetTheirZone(@TempDir Path directory) throws Exception {
    WebOptions options = WebOptions.loopback(0).withZonedTimestamps(true);
    try (LocalCluster cluster = TestPorts.startInSqliteMode(directory);
        WebPort port = TestPorts.open(cluster, options, TestPorts.limits(10))) {
      WebClient client = new WebClient(port.uri());
      client.run(
          "CREATE TABLE meeting (at DATETIME, ends TIMESTAMPTZ(3), note TEXT)",
          "INSERT INTO meeting VALUES ('%1$s', NULL, '%1$s')".formatted(STORED));
      assertThat(client.run(QUERY)).isEqualTo(STORED);

      client.run("ALTER DATABASE SET sql_mode = standard");

      assertThat(client.run(QUERY)).isEqualTo(ZONED);
      assertThat(client.run("SELECT max(at) FROM meeting")).isEqualTo(ZONED);
      assertThat(client.run("SELECT now()")).endsWith("+00:00");
      assertThat(client.run("SELECT note, ends FROM meeting WHERE at = '" + ZONED + "'"))
          .isEqualTo(STORED);
      assertThat(
              client.run(
                  "UPDATE meeting SET ends = '2026-07-01T13:00:00.125+02:00' RETURNING ends"))
          .isEqualTo("2026-07-01T11:00:00.125+00:00");
      assertThat(client.with("Lockstep-Time-Zone", "UTC").run(QUERY)).isEqualTo(STORED);
      assertThat(client.stream().cursor(QUERY).toString()).contains(ZONED);
      try (EventClient events =
          new EventClient(client, "events/query", "{\"sql\": \"" + QUERY + "\"}")) {
        assertThat(events.next().data().toString()).contains(ZONED);
      }
    }
  }
}
