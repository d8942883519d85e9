package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.OtherVersion;
import dev.lockstep.sql.runtime.FirstFormat;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ranges and addresses were unchecked texts in 0.4.0. The expected answers are that release's. */
final class TypesInUpgradeIT {
  private Connection connection;

  @Test
  void columnsHoldUncheckedTextsUntilTheyAreConverted(@TempDir Path directory) throws Exception {
    AtomicInteger format = new AtomicInteger(FirstFormat.RANGES - 1);
    try (LocalCluster cluster =
        LocalCluster.start(
            directory,
            1,
            node -> OtherVersion.reading(node, format.get()).withStandardMode(true))) {
      try (Connection before = connect(cluster)) {
        connection = before;
        defineAsReleased();
        answersAreTheReleasedOnes();
      }
      cluster.stop("n1");
      format.incrementAndGet();
      cluster.start("n1");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> cluster.status("n1").values().get("format.agreed").equals("" + format));
      try (Connection after = connect(cluster)) {
        connection = after;
        answersAreTheReleasedOnes();
        conversionChecksTheTexts();
      }
    }
  }

  private void defineAsReleased() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE stay (id INT PRIMARY KEY, nights DATERANGE UNIQUE)");
      assertThat((Throwable) statement.getWarnings()).hasMessageContaining("all nodes");
    }
    run("ALTER TABLE stay ADD COLUMN source INET");
    run("CREATE TABLE further (rooms INT4RANGE[], network CIDR, price NUMERIC(38,2))");
    run(
        "CREATE FUNCTION source_of(wanted INT) RETURNS TEXT LANGUAGE plpgsql AS $$ DECLARE"
            + " found_one INET; BEGIN SELECT source INTO found_one FROM stay WHERE id = wanted;"
            + " RETURN found_one; END $$");
    run(
        "INSERT INTO stay VALUES (1, '[2026-01-01,2026-01-03]', '2001:DB8::1'::inet),"
            + " (2, '[2026-01-01,2026-01-04)', '10.0.0.9'), (3, 'Soon', '10.0.0.10')");
    assertThat(run("SELECT source_of(2)")).isEqualTo("10.0.0.9");
  }

  private void answersAreTheReleasedOnes() throws SQLException {
    assertThat(run("SELECT nights FROM stay ORDER BY nights"))
        .isEqualTo("Soon [2026-01-01,2026-01-03] [2026-01-01,2026-01-04)");
    assertThat(run("SELECT id FROM stay WHERE nights = '[2026-01-01,2026-01-04)'")).isEqualTo("2");
    assertThat(run("SELECT lower(nights), upper(nights) FROM stay WHERE id = 3"))
        .isEqualTo("soon SOON");
    assertThat(run("SELECT min(nights), count(DISTINCT nights) FROM stay")).isEqualTo("Soon 3");
    assertThat(run("UPDATE stay SET source = '2001:DB8::1'::inet WHERE id = 1 RETURNING source"))
        .isEqualTo("2001:DB8::1");
    assertThat(run("UPDATE stay SET nights = 'Soon' WHERE nights LIKE 'S%' RETURNING id"))
        .isEqualTo("3");
  }

  private void conversionChecksTheTexts() throws SQLException {
    String conversion = "ALTER TABLE stay ALTER nights TYPE DATERANGE";
    run("DELETE FROM stay WHERE id = 2");
    assertThatThrownBy(() -> run(conversion)).hasFieldOrPropertyWithValue("SQLState", "22P02");
    run("DELETE FROM stay WHERE id = 3");
    run(conversion);
    assertThat(run("SELECT nights, upper(nights) FROM stay"))
        .isEqualTo("[2026-01-01,2026-01-04) 2026-01-04");
  }

  private static Connection connect(LocalCluster cluster) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + "?dialect=postgresql");
  }

  /** Returns all values of the result, row by row. */
  private String run(String sql) throws SQLException {
    StringJoiner values = new StringJoiner(" ");
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            values.add(rows.getString(i));
          }
        }
      }
    }
    return values.toString();
  }
}
