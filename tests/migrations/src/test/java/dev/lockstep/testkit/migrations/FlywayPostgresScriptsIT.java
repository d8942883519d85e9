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
      DROP TRIGGER marked ON note;
      INSERT INTO note (body) SELECT '];' WHERE '];' = ANY (ARRAY['];']);
      COMMIT;
      """;

  @Test
  void migratesAndCleansTheSchemaPublic(@TempDir Path data, @TempDir Path scripts)
      throws Exception {
    Files.writeString(scripts.resolve("V1__note.sql"), SCRIPT);
    Files.writeString(scripts.resolve("V2__compact.sql"), "VACUUM;");
    Files.writeString(
        scripts.resolve("V3__block.sql"), "DO $$ BEGIN IF true THEN NULL; END IF; END $$;");
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl() + "?sqlMode=standard");
        Statement statement = connection.createStatement()) {
      Flyway flyway =
          Flyway.configure()
              .dataSource(node.jdbcUrl(), null, null)
              .locations("filesystem:" + scripts)
              .schemas("public")
              .defaultSchema("public")
              .cleanDisabled(false)
              .load();

      assertThatThrownBy(flyway::migrate).hasMessageContaining("DO blocks are not supported");
      assertThat(flyway.info().applied()).hasSize(2);
      try (ResultSet row =
          statement.executeQuery("SELECT string_agg(body, '|'), sum([owner's; mark]) FROM note")) {
        row.next();
        assertThat(row.getString(1)).isEqualTo("it's; (| $$; |';|\\|];");
        assertThat(row.getInt(2)).isEqualTo(4);
      }
      flyway.clean();
      assertThat(flyway.info().applied()).isEmpty();
    }
  }
}
