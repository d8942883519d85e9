package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The settings that protect older data. A switch from SQLite's mode leaves them as an upgrade does.
 */
final class UpgradedDatabaseHttpIT {
  private static final String SOLD = "SELECT sold FROM sale";
  private static final String LEVEL = "SHOW transaction_isolation";

  @Test
  void oldLevelAndZoneApplyUntilAnAdministratorChangesThem(@TempDir Path directory)
      throws Exception {
    try (LocalCluster cluster = TestPorts.startInSqliteMode(directory);
        WebPort port = TestPorts.open(cluster)) {
      WebClient plain = new WebClient(port.uri());
      WebClient berlin = plain.with("Lockstep-Time-Zone", "Europe/Berlin");
      WebClient named = berlin.with("Lockstep-Dialect", "postgresql15");
      plain.run(
          "CREATE TABLE sale (sold TIMESTAMP)",
          "INSERT INTO sale VALUES ('2026-01-31 23:30:00')",
          "ALTER DATABASE SET sql_mode = standard",
          "SELECT 1::text");

      assertThat(plain.run(SOLD)).isEqualTo("2026-01-31 23:30:00");
      assertThat(plain.run("BEGIN", LEVEL)).isEqualTo("serializable");
      WebClient.Response refusal = berlin.attempt(SOLD);
      assertThat(refusal.status()).isEqualTo(400);
      assertThat(refusal.body()).contains("55000", "timestamps = local");
      assertThat(named.run("BEGIN", LEVEL)).isEqualTo("read committed");

      plain.run(
          "ALTER DATABASE SET timestamps = local",
          "ALTER DATABASE RESET default_transaction_isolation");

      assertThat(berlin.run("SHOW TimeZone")).isEqualTo("Europe/Berlin");
      assertThat(plain.run("BEGIN", LEVEL)).isEqualTo("read committed");
    }
  }
}
