package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The tools find their tables in a cluster whose metadata lists several catalogs. */
@Tag("slow")
final class AdditionalDatabaseIT {
  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().withDatabase("billing");

  @TempDir Path directory;

  @Test
  void flywayFindsItsHistory() throws Exception {
    Files.writeString(directory.resolve("V1__bill.sql"), "CREATE TABLE bill (n INTEGER);");
    Flyway flyway =
        Flyway.configure()
            .dataSource(NODE.dataSourceOf("billing"))
            .locations("filesystem:" + directory)
            .load();

    assertThat(flyway.migrate().migrationsExecuted).isOne();
    assertThat(flyway.migrate().migrationsExecuted).isZero();
  }

  @Test
  void liquibaseFindsTablesAndColumns() throws Exception {
    Files.writeString(
        directory.resolve("changes.yaml"),
        """
        databaseChangeLog:
        - changeSet:
            id: create
            author: test
            changes:
            - createTable: {tableName: bill, columns: [column: {name: total, type: int}]}
        - changeSet:
            id: check
            author: test
            preConditions:
            - tableExists: {tableName: bill}
            - columnExists: {tableName: bill, columnName: total}
            changes:
            - addNotNullConstraint: {tableName: bill, columnName: total, columnDataType: int}
        """);
    try (Connection connection = NODE.dataSourceOf("billing").getConnection();
        Liquibase liquibase =
            new Liquibase(
                "changes.yaml",
                new DirectoryResourceAccessor(directory),
                new JdbcConnection(connection))) {
      liquibase.update();
      assertThat(connection.getMetaData().getTables(null, null, "bill", null).next()).isTrue();

      liquibase.dropAll();
      assertThat(connection.getMetaData().getTables(null, null, "bill", null).next()).isFalse();
    }
  }
}
