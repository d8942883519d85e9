package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.cli.SecuredCluster.Database;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say about rights that are older than owners. */
@Tag("slow")
final class UpgradedRightsIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** The rows in which 0.5.0 has stored a grant on all tables, and one on a missing table. */
  private static final String OLD_ROWS =
      "INSERT INTO %s (grantee, kind, object, rights) VALUES ('app', 'database', '', 1), ('app', 'table', 'gone', 1)"
          .formatted(AccessTable.TABLE);

  @TempDir private Path directory;
  private final AtomicInteger formatMax = new AtomicInteger(FirstFormat.OWNERS - 1);

  @Test
  void doctorAndDumpNameWhatEnds() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(
            directory.resolve("cluster"), 1, node -> node.withFormatMax(formatMax.get()))) {
      cluster.awaitLeader(PATIENCE);
      Database database = new Database(cluster.jdbcUrl());
      try (Connection open = DriverManager.getConnection(cluster.jdbcUrl());
          Statement statement = open.createStatement()) {
        statement.execute("CREATE USER admin SUPERUSER PASSWORD 'admin-password'");
      }
      database.execute(
          "admin",
          """
          CREATE USER app PASSWORD 'app-password';
          CREATE SCHEMA audit;
          CREATE TABLE audit.entry (n INT);
          CREATE TABLE item (id SERIAL PRIMARY KEY);
          CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql
            AS $$ BEGIN INSERT INTO audit.entry VALUES (NEW.id); RETURN NULL; END $$;
          CREATE TRIGGER noted AFTER INSERT ON item FOR EACH ROW EXECUTE FUNCTION note();
          CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$;
          CREATE TRIGGER passed BEFORE INSERT ON item FOR EACH ROW EXECUTE FUNCTION pass();
          CREATE FEED changes ON item, audit.entry KEEP 1 DAYS
          """);
      cluster.stop("n1");
      storeOldRows();
      cluster.start("n1");
      cluster.awaitLeader(PATIENCE);
      String before = doctor(cluster);
      assertThat(before)
          .contains(
              "GRANT SELECT ON \"sqlite_sequence\" TO \"app\"",
              "SELECT on gone for app, because there was no such object",
              "GRANT SELECT ON \"changes\" TO \"app\"");

      cluster.stop("n1");
      formatMax.set(FirstFormat.OWNERS);
      cluster.start("n1");
      cluster.awaitLeader(PATIENCE);
      await().atMost(PATIENCE).until(() -> database.outcome("app", "SELECT 1").equals("ok"));
      assertThat(endingStatements(doctor(cluster))).isEqualTo(endingStatements(before));
      assertThat(
              SecuredCluster.run(
                      "dump", database.url("admin"), directory.resolve("dump.sql").toString())
                  .succeeded())
          .contains("trigger noted on item will run note with the rights of its user")
          .doesNotContain("passed");

      database.execute("admin", "GRANT SELECT ON sqlite_sequence TO app");
      assertThat(doctor(cluster)).doesNotContain("sqlite_sequence");
      database.execute("admin", String.join(";", endingStatements(before)));
      assertThat(endingStatements(doctor(cluster))).isEmpty();
      assertThat(database.grants()).noneMatch(line -> line.contains("LOST"));
      assertThat(database.outcome("app", "SELECT * FROM item")).isEqualTo("ok");
    }
  }

  private void storeOldRows() throws Exception {
    try (Stream<Path> files = Files.walk(directory.resolve("cluster"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".db")).toList()) {
        try (Connection state = DriverManager.getConnection("jdbc:sqlite:" + file);
            Statement statement = state.createStatement()) {
          statement.execute(OLD_ROWS);
        }
      }
    }
  }

  private static List<String> endingStatements(String findings) {
    return Pattern.compile("to end this note: (.*)")
        .matcher(findings)
        .results()
        .map(each -> each.group(1))
        .sorted()
        .toList();
  }

  private String doctor(LocalCluster cluster) throws IOException {
    Path password = Files.writeString(directory.resolve("password"), "admin-password");
    StringWriter out = new StringWriter();
    dev.lockstep.server.cli.Main.commandLine()
        .setOut(new PrintWriter(out))
        .execute(
            "doctor",
            cluster.jdbcUrl().split("/", -1)[2],
            "--user",
            "admin",
            "--password-file",
            password.toString());
    assertThat(out.toString()).doesNotContainPattern("BAD +(rights|login|n1 +its ports)");
    return out.toString();
  }
}
