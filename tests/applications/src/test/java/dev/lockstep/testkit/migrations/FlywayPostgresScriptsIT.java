package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.TimeZone;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flyway with the settings and quotes of a project for PostgreSQL. */
@Tag("flyway")
final class FlywayPostgresScriptsIT {
  private static final String SCRIPT =
      """
      BEGIN ISOLATION LEVEL SERIALIZABLE;
      SET LOCAL lock_timeout = 0;
      CREATE TABLE ${flyway:defaultSchema}.note (body TEXT, [owner's; mark] INT);
      CREATE TRIGGER marked AFTER INSERT ON note BEGIN
        UPDATE note SET [owner's; mark] = CASE WHEN body <> $$; END;$$ THEN 1 END;
      END;
      INSERT INTO public.note (body) VALUES ($$it's; ($$), ($a$ $$; $a$), (e'\\';'), ('\\');
      // it's; no longer needed
      DROP TRIGGER marked // it's; this one
        ON note;
      INSERT INTO note (body) SELECT '];' WHERE '];' = ANY (ARRAY['];']);
      COMMIT;
      """;

  private static final String BLOCKS =
      """
      DO $$ BEGIN CREATE TYPE mood AS ENUM ('ok'); EXCEPTION WHEN duplicate_object THEN NULL; END $$;
      DO $$ BEGIN
        IF NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = 'note'::regclass AND attname = 'runs') THEN
          ALTER TABLE note ADD runs int DEFAULT 0, ADD feels mood;
          UPDATE note SET runs = runs + 1;
        END IF;
      END $$;
      """;

  @Test
  void migratesAndCleansTheSchemaPublic(@TempDir Path data, @TempDir Path scripts)
      throws Exception {
    Files.writeString(scripts.resolve("V1__note.sql"), SCRIPT);
    Files.writeString(scripts.resolve("V2__compact.sql"), "VACUUM;");
    Files.writeString(scripts.resolve("V3__blocks.sql"), BLOCKS);
    Files.writeString(scripts.resolve("V4__blocks_again.sql"), BLOCKS);
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      Flyway flyway =
          Flyway.configure()
              .dataSource(node.jdbcUrl(), null, null)
              .locations("filesystem:" + scripts)
              .schemas("public")
              .defaultSchema("public")
              .cleanDisabled(false)
              .load();

      flyway.migrate();
      assertThat(flyway.info().applied())
          .hasSize(4)
          .allMatch(each -> each.getInstalledOn() != null);
      try (ResultSet row =
          statement.executeQuery(
              "SELECT string_agg(body, '|'), sum([owner's; mark]), sum(runs) FROM note")) {
        row.next();
        assertThat(row.getString(1)).isEqualTo("it's; (| $$; |';|\\|];");
        assertThat(row.getInt(2)).isEqualTo(4);
        assertThat(row.getInt(3)).isEqualTo(5);
      }
      flyway.clean();
      assertThat(flyway.info().applied()).isEmpty();
    }
  }

  @Test
  void buildsAnIndexConcurrentlyOutsideATransaction(@TempDir Path data, @TempDir Path scripts)
      throws Exception {
    Files.writeString(
        scripts.resolve("V1__note.sql"),
        "CREATE TABLE note (a INT, b INT); INSERT INTO note VALUES (1, 1), (2, 1);");
    Files.writeString(
        scripts.resolve("V2__indexes.sql"),
        """
        DROP INDEX CONCURRENTLY IF EXISTS note_a;
        CREATE INDEX CONCURRENTLY note_a ON note (a);
        -- This one fails.
        create unique index concurrently note_b ON note (b);
        """);
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      Flyway flyway =
          Flyway.configure()
              .dataSource(node.jdbcUrl(), null, null)
              .locations("filesystem:" + scripts)
              .load();

      assertThatThrownBy(flyway::migrate).hasMessageContaining("23505");

      // If the migration had run in a transaction, the first index would have been rolled back.
      try (ResultSet row =
          statement.executeQuery("SELECT 1 FROM pg_class WHERE relname = 'note_a'")) {
        assertThat(row.next()).isTrue();
      }
    }
  }

  @Test
  void timeOfAMigrationIsRightOutsideUtc(@TempDir Path data, @TempDir Path scripts)
      throws Exception {
    Files.writeString(scripts.resolve("V1__note.sql"), "CREATE TABLE note (a INT);");
    TimeZone home = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      Flyway flyway =
          Flyway.configure()
              .dataSource(node.jdbcUrl(), null, null)
              .locations("filesystem:" + scripts)
              .load();
      flyway.migrate();

      statement.execute(
          "UPDATE flyway_schema_history SET installed_on = '2026-01-02 03:04:05.678'");
      assertThat(flyway.info().current().getInstalledOn().toInstant())
          .isEqualTo("2026-01-02T03:04:05.678Z");

      // The column as Flyway's module for PostgreSQL declares it.
      statement.execute(
          "ALTER TABLE flyway_schema_history DROP installed_on, ADD installed_on timestamp DEFAULT"
              + " '2026-01-02 12:00'");
      assertThat(flyway.info().current().getInstalledOn().toInstant())
          .isEqualTo("2026-01-02T03:00:00Z");
    } finally {
      TimeZone.setDefault(home);
    }
  }
}
