package dev.lockstep.cli.released;

import static dev.lockstep.cli.released.ReleasedFile.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.cli.ProgramRun;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The users of a database that 0.5.0 has filled from {@code rights.sql} keep their access. */
final class ReleasedRightsIT {
  private static final String PASSWORD = "long-enough";
  private static final String DENIED = "42501";

  @TempDir private Path directory;
  private String url;

  @Test
  void rightsHoldBeforeAndAfterTheFormatIsRaised() throws Exception {
    AtomicInteger formatMax = new AtomicInteger(FirstFormat.OWNERS - 1);
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, node -> node.withFormatMax(formatMax.get()))) {
      cluster.stop("n1");
      Files.move(directory.resolve("n1"), directory.resolve("unused"));
      ReleasedFile.unzip("0.5.0-rights.zip", directory.resolve("n1"));
      cluster.startElsewhere("n1");
      url = cluster.jdbcUrl();

      verifyKeptRights();
      assertThat(run("migrations", "CREATE TABLE a (id int); GRANT SELECT ON a TO clerk"))
          .isEmpty();
      assertThat(run("migrations", "ALTER TABLE a RENAME TO b")).isEmpty();
      assertThat(run("boss", "REVOKE SELECT ON item FROM app")).isEqualTo("55000");
      assertThat(run("boss", "SET ROLE app")).isEqualTo("55000");

      cluster.stop("n1");
      formatMax.set(FirstFormat.NEWEST);
      cluster.start("n1");
      url = cluster.jdbcUrl();
      await().atMost(PATIENCE).until(() -> run("boss", "SET ROLE app").isEmpty());

      verifyKeptRights();
      assertThat(run("clerk", "SELECT count(*) FROM b")).isEqualTo("0");
      assertThat(run("app", "SELECT count(*) FROM b")).isEqualTo("0");
      verifyNewRules();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup.db", "archive"})
  void rightsComeBackWithACopy(String copy) throws Exception {
    Path copies = ReleasedFile.unzip("0.5.0-rights-copies.zip", directory.resolve("copies"));
    Path password = Files.writeString(directory.resolve("password"), PASSWORD);
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      try (Connection first = DriverManager.getConnection(cluster.jdbcUrl())) {
        Check.run(first, "CREATE USER root SUPERUSER PASSWORD '%s'".formatted(PASSWORD));
      }
      url = cluster.jdbcUrlOf("copy");

      ProgramRun.expecting(
          0,
          "restore",
          (copy.equals("archive") ? "--archive=" : "") + copies.resolve(copy),
          "--into=" + url.split("//", -1)[1],
          "--user=root",
          "--password-file=" + password);

      verifyKeptRights();
      verifyNewRules();
    }
  }

  private void verifyKeptRights() {
    assertThat(run("app", "SELECT name FROM item")).isEqualTo("pen");
    assertThat(run("app", "SELECT nextval('ticket') > 0")).isEqualTo("t");
    assertThat(run("app", "SELECT * FROM shop.sale")).isEqualTo(DENIED);
    assertThat(run("app", "SELECT * FROM sqlite_stat4")).isEqualTo(DENIED);
    assertThat(run("app", "CREATE TEMP TABLE history (id int)")).isEqualTo(DENIED);
    assertThat(run("auditor", "SELECT count(*) FROM shop.sale")).isEqualTo("0");

    // A view, its function, two triggers and a definer use tables on which the clerk has no right.
    assertThat(run("clerk", "SELECT top + people FROM shop.budget")).isEqualTo("99001");
    assertThat(run("clerk", "SELECT hr.top()")).isEqualTo(DENIED);
    assertThat(run("clerk", "INSERT INTO shop.sale VALUES (1, 2); TRUNCATE shop.sale")).isEmpty();
    assertThat(run("clerk", "SELECT shop.run('SELECT max(salary) FROM hr.pay')"))
        .isEqualTo("99000");
    assertThat(run("clerk", "SELECT shop.run('DROP SEQUENCE public.ticket; SELECT 1')"))
        .isEqualTo(DENIED);
    assertThat(run("clerk", "SELECT shop.run('CREATE USER more; SELECT 1')")).isEqualTo(DENIED);

    assertThat(
            run(
                "boss",
                "SELECT grantee || ' ' || substr(object, 18) FROM lockstep.grants"
                    + " WHERE object LIKE 'LOST%' ORDER BY 1"))
        .isEqualTo("app sqlite_sequence, app sqlite_stat1, app sqlite_stat4, clerk gone");
  }

  private void verifyNewRules() {
    assertThat(
            run(
                "migrations",
                "CREATE TABLE gone (id int); CREATE TABLE shop.later (id int); CREATE TABLE"
                    + " hr.later (id int); REVOKE SELECT ON shop.history FROM auditor"))
        .isEmpty();
    assertThat(run("clerk", "SELECT count(*) FROM gone")).isEqualTo(DENIED);
    assertThat(run("app", "SELECT count(*) FROM gone")).isEqualTo("0");
    assertThat(run("auditor", "SELECT count(*) FROM shop.later")).isEqualTo("0");
    assertThat(run("clerk", "SELECT count(*) FROM hr.later")).isEqualTo("0");
    assertThat(run("auditor", "SELECT count(*) FROM shop.history")).isEqualTo(DENIED);

    // Without its own path, a caller could point the function at another schema.
    String replace =
        "CREATE OR REPLACE FUNCTION shop.remember() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
            + " INSERT INTO shop.history VALUES (NEW.id); RETURN NEW; END $$";
    assertThat(run("migrations", replace)).isEmpty();
    assertThat(run("clerk", "INSERT INTO shop.sale VALUES (1, 2)")).isEqualTo(DENIED);

    // Whoever gets a function can replace it, so it no longer has all rights.
    assertThat(run("boss", "ALTER FUNCTION hr.top OWNER TO auditor")).isEmpty();
    assertThat(run("clerk", "SELECT top FROM shop.budget")).isEqualTo(DENIED);
  }

  /** Returns the rows, or the SQLSTATE. */
  private String run(String user, String sql) {
    try (Connection connection = DriverManager.getConnection(url, user, PASSWORD)) {
      return String.join(", ", Check.run(connection, sql));
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }
}
