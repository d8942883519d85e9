package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import liquibase.Liquibase;
import liquibase.command.CommandScope;
import liquibase.database.core.PostgresDatabase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Liquibase creates, describes and drops the objects of a schema. */
@Tag("liquibase")
final class LiquibaseSchemasIT {
  private static final String CHANGE_LOG =
      """
      databaseChangeLog:
      - changeSet:
          id: tables
          author: test
          dbms: postgresql
          changes:
          - createSequence: {sequenceName: ticket, startValue: 1050, incrementBy: 50}
          - createTable: {tableName: crew, remarks: Who sails, columns: [
              column: {name: id, type: bigint, autoIncrement: true, constraints: {primaryKey: true}},
              column: {name: name, type: varchar(20), constraints: {unique: true, nullable: false}}]}
          - createTable: {tableName: sailor, columns: [
              column: {name: id, type: serial, constraints: {primaryKey: true}},
              column: {name: hired, type: timestamptz, defaultValueComputed: now()},
              column: {name: crew, type: bigint, constraints: {foreignKeyName: of_crew, references: crew(id)}}]}
          - createIndex: {tableName: sailor, indexName: by_crew, columns: [column: {name: crew}]}
          - createView: {viewName: names, selectQuery: SELECT name FROM crew}
          - createView: {viewName: short_names, selectQuery: SELECT name FROM names WHERE length(name) < 5}
      - changeSet:
          id: rows
          author: test
          preConditions:
          - tableExists: {tableName: crew}
          - columnExists: {tableName: crew, columnName: name}
          - sequenceExists: {sequenceName: ticket}
          - indexExists: {indexName: by_crew}
          - viewExists: {viewName: names}
          - primaryKeyExists: {tableName: crew}
          - foreignKeyConstraintExists: {foreignKeyTableName: sailor, foreignKeyName: of_crew}
          - not: [tableExists: {tableName: ship}]
          changes:
          - insert: {tableName: crew, columns: [column: {name: name, value: Blue}]}
          - insert: {tableName: sailor, columns: [column: {name: crew, valueNumeric: 1}]}
      """;

  @TempDir private Path scripts;

  @Test
  void updatesOnceDescribesAndDropsEverything(@TempDir Path data) throws Exception {
    Files.writeString(scripts.resolve("log.yaml"), CHANGE_LOG);
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = connect(node)) {
      for (int start = 0; start < 2; start++) {
        try (Liquibase liquibase = open(node)) {
          assertThat(liquibase.getDatabase()).isExactlyInstanceOf(PostgresDatabase.class);
          liquibase.update();
        }
      }
      assertThat(ComparableRows.of(connection, "SELECT name FROM short_names")).hasSize(1);

      try (Liquibase liquibase = open(node)) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        new CommandScope("generateChangelog")
            .addArgumentValue("database", liquibase.getDatabase())
            .setOutput(written)
            .execute();
        assertThat(written.toString(StandardCharsets.UTF_8))
            .containsPattern("<createSequence [^>]*incrementBy=\"50\"[^>]*sequenceName=\"ticket\"")
            .contains(
                "remarks=\"Who sails\"",
                "autoIncrement=\"true\"",
                "VARCHAR(20)",
                "TIMESTAMP WITH TIME ZONE")
            .contains(
                "constraintName=\"of_crew\"",
                "constraintName=\"crew_name_key\"",
                "indexName=\"by_crew\"")
            .containsSubsequence("viewName=\"names\"", "viewName=\"short_names\"")
            .doesNotContain("_id_seq");

        liquibase.dropAll();
      }
      assertThat(ComparableRows.of(connection, "SELECT relname FROM pg_class")).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void worksInItsDefaultSchemaAndDropsNoOther(@TempDir Path data) throws Exception {
    Files.writeString(scripts.resolve("log.yaml"), CHANGE_LOG);
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = connect(node);
        Statement sql = connection.createStatement()) {
      sql.execute("CREATE SCHEMA north; CREATE SCHEMA south");
      for (String schema : List.of("public", "north", "south")) {
        try (Liquibase liquibase = open(node)) {
          liquibase.getDatabase().setDefaultSchemaName(schema);
          liquibase.getDatabase().rollback();
          liquibase.update();
        }
      }
      try (Liquibase liquibase = open(node)) {
        liquibase.getDatabase().setDefaultSchemaName("north");
        liquibase.dropAll();
      }

      try (Liquibase liquibase = open(node)) {
        liquibase.dropAll();
      }

      assertThat(ComparableRows.of(connection, "SELECT DISTINCT relnamespace FROM pg_class"))
          .hasSize(1);
      assertThat(ComparableRows.of(connection, "SELECT name FROM south.short_names")).hasSize(1);
    }
  }

  private static Connection connect(LocalCluster node) throws Exception {
    return DriverManager.getConnection(node.jdbcUrl());
  }

  private Liquibase open(LocalCluster node) throws Exception {

    return new Liquibase(
        "log.yaml", new DirectoryResourceAccessor(scripts), new JdbcConnection(connect(node)));
  }
}
