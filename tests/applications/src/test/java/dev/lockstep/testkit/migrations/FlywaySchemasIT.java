package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flyway's setting {@code schemas} with another name than {@code public}. */
@Tag("flyway")
@Tag("slow")
final class FlywaySchemasIT {

  @Test
  void migratesAndCleansOnlyItsOwnSchemas(@TempDir Path data, @TempDir Path scripts)
      throws Exception {
    Files.writeString(
        scripts.resolve("V1__note.sql"),
        """
        CREATE TYPE mood AS ENUM ('fine');
        CREATE TABLE note (id serial PRIMARY KEY, body text, mood mood);
        CREATE FUNCTION notes() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM note';
        CREATE VIEW bodies AS SELECT body FROM note;
        INSERT INTO note (body) VALUES ('${flyway:defaultSchema}');
        """);
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement sql = connection.createStatement()) {
      Function<String, FluentConfiguration> managing =
          schemas ->
              Flyway.configure()
                  .dataSource(node.jdbcUrl(), null, null)
                  .locations("filesystem:" + scripts)
                  .schemas(schemas.split(","))
                  .cleanDisabled(false);
      sql.execute("CREATE SCHEMA kept");
      for (String schemas : List.of("north,audit", "public", "kept")) {
        assertThat(managing.apply(schemas).load().migrate().migrationsExecuted).isOne();
        assertThat(managing.apply(schemas).load().migrate().migrationsExecuted).isZero();
      }
      assertThat(managing.apply("x,south").defaultSchema("south").load().migrate().success)
          .isTrue();
      assertThat(texts(sql, "SELECT body FROM north.bodies UNION ALL SELECT body FROM south.note"))
          .containsExactly("north", "south");
      assertThatThrownBy(managing.apply("absent").createSchemas(false).load()::migrate)
          .hasMessageContaining("absent");
      assertThatThrownBy(managing.apply("main").load()::migrate)
          .hasMessageContaining("name it instead of main");
      // The view that stores a schema is not dropped like any other.
      assertThatThrownBy(() -> sql.execute("DROP VIEW IF EXISTS main.\"lockstep_schema_kept\""))
          .hasMessageContaining("would drop the schema kept");

      for (String schemas : List.of("north,audit", "public", "kept")) {
        managing.apply(schemas).load().clean();
      }

      assertThat(texts(sql, "SELECT nspname FROM pg_namespace WHERE nspname !~ '_' ORDER BY 1"))
          .containsExactly("kept", "public", "south", "x");
      assertThat(texts(sql, "SELECT schemaname || '.' || tablename FROM pg_tables ORDER BY 1"))
          .containsExactly("south.flyway_schema_history", "south.note");
      assertThat(managing.apply("kept").load().migrate().migrationsExecuted).isOne();
    }
  }

  private static List<String> texts(Statement sql, String query) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (ResultSet rows = sql.executeQuery(query)) {
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
    }
    return texts;
  }

  @Test
  void historyIsFoundAfterASwitchFromSqlitesKind(@TempDir Path data) throws Exception {
    try (LocalCluster node = LocalCluster.startInSqliteMode(data, 1)) {
      Flyway flyway =
          Flyway.configure()
              .dataSource(node.jdbcUrl(), null, null)
              .locations("classpath:flyway")
              .load();
      assertThat(flyway.migrate().migrationsExecuted).isEqualTo(3);
      try (Connection connection = DriverManager.getConnection(node.jdbcUrl());
          Statement sql = connection.createStatement()) {
        sql.execute("ALTER DATABASE SET sql_mode = standard");
      }

      assertThat(flyway.migrate().migrationsExecuted).isZero();
      assertThat(flyway.info().applied()).hasSize(3);
    }
  }

  /** Earlier releases made a schema of Flyway's a second name of {@code public}. */
  @Test
  void findsAndCleansASecondNameOfItsOwnButNoOtherApplication(@TempDir Path data) throws Exception {
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement sql = connection.createStatement()) {
      Function<String, Flyway> managing =
          schema ->
              Flyway.configure()
                  .dataSource(node.jdbcUrl(), null, null)
                  .locations("classpath:flyway")
                  .schemas(schema)
                  .cleanDisabled(false)
                  .load();
      assertThat(managing.apply("public").migrate().migrationsExecuted).isEqualTo(3);
      sql.execute(SchemaNameView.sql("app"));

      managing.apply("other").clean();
      assertThatThrownBy(managing.apply("public")::clean)
          .hasMessageContaining("also the schema app");
      assertThat(managing.apply("app").migrate().migrationsExecuted).isZero();

      managing.apply("app").clean();
      assertThat(managing.apply("public").migrate().migrationsExecuted).isEqualTo(3);
    }
  }
}
