package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The owner of a schema migrates it, without any other right. */
@Tag("slow")
final class TenantMigrationsIT {
  private static final String PASSWORD = "of-the-test";

  @RegisterExtension
  static final LockstepExtension NODE =
      LockstepExtension.oneNode().keepingData().withSchema(TenantMigrationsIT::createUsers);

  @TempDir private Path scripts;

  private static void createUsers(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE secret (id serial PRIMARY KEY);
          CREATE USER admin SUPERUSER PASSWORD 'of-the-test';
          CREATE ROLE helper;
          CREATE USER north PASSWORD 'of-the-test' IN ROLE helper;
          CREATE USER south PASSWORD 'of-the-test';
          CREATE SCHEMA north AUTHORIZATION north;
          GRANT USAGE ON SCHEMA north TO helper;
          CREATE SCHEMA south AUTHORIZATION south
          """);
    }
  }

  @Test
  void flywayMigratesAndCleansAndRestoresItsRole() throws IOException {
    Files.writeString(
        scripts.resolve("V1__note.sql"),
        """
        CREATE TABLE note (id serial PRIMARY KEY, parent int REFERENCES note);
        CREATE VIEW ids AS SELECT id FROM note;
        GRANT INSERT ON note TO helper;
        SET ROLE helper;
        INSERT INTO note (parent) VALUES (NULL);
        """);
    Files.writeString(
        scripts.resolve("V2__wider.sql"), "ALTER TABLE note ALTER parent TYPE bigint");
    Flyway flyway =
        Flyway.configure()
            .dataSource(NODE.jdbcUrl(), "north", PASSWORD)
            .locations("filesystem:" + scripts)
            .schemas("north")
            .cleanDisabled(false)
            .load();

    assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);
    flyway.clean();
    assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);
  }

  @Test
  @Tag("liquibase")
  void liquibaseUpdates() throws Exception {
    Files.writeString(
        scripts.resolve("log.yaml"),
        """
        databaseChangeLog:
        - changeSet:
            id: note
            author: test
            changes:
            - createTable: {tableName: note, columns: [column: {name: id, type: serial}]}
        """);
    for (int start = 0; start < 2; start++) {
      try (Liquibase liquibase =
          new Liquibase(
              "log.yaml",
              new DirectoryResourceAccessor(scripts),
              new JdbcConnection(DriverManager.getConnection(NODE.jdbcUrl(), "south", PASSWORD)))) {
        liquibase.update();
        assertThat(liquibase.getDatabase().getRanChangeSetList()).hasSize(1);
      }
    }
  }
}
