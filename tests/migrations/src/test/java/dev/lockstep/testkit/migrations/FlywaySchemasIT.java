package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flyway's setting {@code schemas} with another name than {@code public}. */
@Tag("flyway")
@Tag("slow")
final class FlywaySchemasIT {
  @Test
  void cleansASchemaOfItsOwnButNoOtherApplication(@TempDir Path data, @TempDir Path scripts)
      throws Exception {
    Files.writeString(
        scripts.resolve("V1__note.sql"),
        "CREATE TABLE ${flyway:defaultSchema}.note (body text); INSERT INTO note VALUES ('a');");
    try (LocalCluster node = LocalCluster.start(data, 1)) {
      Function<String, Flyway> managing =
          schema ->
              Flyway.configure()
                  .dataSource(node.jdbcUrl() + "?dialect=postgresql15", null, null)
                  .locations("filesystem:" + scripts)
                  .schemas(schema)
                  .cleanDisabled(false)
                  .load();
      assertThat(managing.apply("app").migrate().migrationsExecuted).isOne();

      managing.apply("other").clean();
      assertThatThrownBy(managing.apply("other")::migrate).hasMessageContaining("CREATE DATABASE");
      assertThatThrownBy(managing.apply("public")::clean)
          .hasMessageContaining("also the schema app");
      assertThat(managing.apply("app").migrate().migrationsExecuted).isZero();

      managing.apply("app").clean();
      assertThat(managing.apply("public").migrate().migrationsExecuted).isOne();
      managing.apply("app").clean();
      assertThatThrownBy(managing.apply("app")::migrate).hasMessageContaining("already has note");
      assertThat(managing.apply("public").migrate().migrationsExecuted).isZero();
    }
  }
}
