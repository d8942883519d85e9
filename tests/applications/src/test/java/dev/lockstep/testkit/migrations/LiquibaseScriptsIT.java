package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.LocalCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.changelog.FastCheckService;
import liquibase.command.CommandScope;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import liquibase.util.LiquibaseUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts and change logs that Liquibase writes, and changes of filled tables. */
@Tag("liquibase")
@Tag("slow")
final class LiquibaseScriptsIT {
  @TempDir private static Path directory;
  private static LocalCluster node;

  private static HikariDataSource pool;

  @BeforeAll
  static void start() throws Exception {
    node = LocalCluster.start(directory.resolve("node"), 1);

    pool = new HikariDataSource();
    pool.setJdbcUrl(node.jdbcUrl());
    pool.setMaximumPoolSize(1);
  }

  @AfterAll
  static void stop() {
    try (LocalCluster stopped = node) {
      pool.close();
    }
  }

  @BeforeEach
  void fillTables() throws Exception {

    dropAll();
    rows(Files.readString(ChangeCase.DIRECTORY.resolve("tables.sql")));
  }

  @Test
  void liquibaseHasTheVersionThatTheBuildAsksFor() {
    assertThat(LiquibaseUtil.getBuildVersion())
        .startsWith(System.getProperty("liquibase.expected", "4."));
  }

  @Test
  void scriptOfAnUpdateKeepsChildRows() throws Exception {
    write(
        "dropColumn: {tableName: crew, columnName: note}",
        "dropTable: {tableName: crew, cascadeConstraints: true}");
    ByteArrayOutputStream script = new ByteArrayOutputStream();
    try (Liquibase liquibase = open()) {
      Scope.child(
          Scope.Attr.resourceAccessor,
          liquibase.getResourceAccessor(),
          () -> {
            new CommandScope("updateSql")
                .addArgumentValue("database", liquibase.getDatabase())
                .addArgumentValue("changelogFile", "changes.yaml")
                .setOutput(script)
                .execute();
          });
    }
    assertThat(rows("SELECT note FROM crew")).hasSize(2);

    rows(script.toString(StandardCharsets.UTF_8));

    assertThat(rows("SELECT name FROM sqlite_schema WHERE name = 'crew'")).isEmpty();
    assertThat(rows("SELECT id FROM member")).hasSize(3);
  }

  @Test
  void generatedChangeLogRestoresSequencesAndKeys() throws Exception {
    rows("CREATE SEQUENCE seat_seq START WITH 40");
    rows(
        "CREATE TABLE seat (a INTEGER UNIQUE, b INTEGER, c BIGINT,"
            + " at TIMESTAMP(3), CONSTRAINT place UNIQUE (b, c),"
            + " CONSTRAINT seat_c_fkey FOREIGN KEY (c) REFERENCES crew (id))");
    rows(
        "CREATE TABLE hall (a TEXT, b TEXT, CONSTRAINT hall_key PRIMARY KEY (a, b), UNIQUE (b,"
            + " a))");
    rows("COMMENT ON COLUMN seat.b IS 'The row'");
    generateChangeLog();
    dropAll();
    try (Liquibase liquibase = open()) {
      liquibase.update();
    }

    assertThat(rows("SELECT nextval('seat_seq') AS n")).containsExactly("{n=40}");
    assertThat(rows("SELECT name FROM pragma_index_list('seat') WHERE `unique` = 1")).hasSize(2);
    assertThat(rows("SELECT id FROM pragma_foreign_key_list('seat')")).hasSize(1);
    assertThat(rows("SELECT name FROM pragma_index_list('hall')")).hasSize(2);
    assertThat(rows("SELECT sql FROM sqlite_schema WHERE name = 'seat'").get(0))
        .contains("The row");
  }

  @Test
  void generatedChangeLogHasPostgresTypes() throws Exception {

    String types = "SELECT type FROM pragma_table_info('post') WHERE cid > 0";
    rows("CREATE TYPE mood AS ENUM ('sad', 'ok')");
    rows("CREATE DOMAIN title AS TEXT CHECK (VALUE <> '')");
    // Liquibase loses the quotes of a JSON default and the sizes of elements, on PostgreSQL too.
    rows(
        "CREATE TABLE post (id SERIAL PRIMARY KEY, m mood DEFAULT 'ok', d JSONB, j JSON, b BYTEA, c"
            + " CITEXT, t title, tags TEXT[] DEFAULT '{}', n INTEGER[], v VARCHAR[], q NUMERIC[])");
    rows("CREATE TABLE numbered (id INT PRIMARY KEY, n SERIAL)");
    List<String> before = rows(types);

    assertThat(generateChangeLog()).content().doesNotContainIgnoringCase("lockstep_");
    dropAll();
    // Liquibase neither drops nor creates types, on PostgreSQL either.
    assertThat(rows("SELECT relname FROM pg_class")).isEmpty();
    try (Liquibase liquibase = open()) {
      liquibase.update();
    }

    assertThat(rows(types)).isEqualTo(before);
    assertThat(rows("INSERT INTO post DEFAULT VALUES RETURNING concat(id, m, d, tags) AS x"))
        .containsExactly("{x=1ok{}}");
    assertThat(rows("INSERT INTO numbered (id) VALUES (7) RETURNING n")).containsExactly("{n=1}");
  }

  private Path generateChangeLog() throws Exception {
    Path file = directory.resolve("changes.yaml");
    Files.deleteIfExists(file);
    try (Liquibase liquibase = open()) {
      new CommandScope("generateChangelog")
          .addArgumentValue("database", liquibase.getDatabase())
          .addArgumentValue("changelogFile", file.toString())
          .execute();
    }
    return file;
  }

  @Test
  void typeInACheckIsNotTakenForADroppedColumn() throws Exception {
    rows(
        "CREATE TABLE visit (date TEXT, day DATE, CONSTRAINT late CHECK (day > DATE"
            + " '2020-01-01'))");

    update("dropColumn: {tableName: visit, columnName: date}");

    assertThatThrownBy(() -> rows("INSERT INTO visit VALUES ('2019-01-01')"))
        .hasMessageContaining("late");
  }

  @Test
  void renamedViewKeepsItsText() throws Exception {
    rows("CREATE VIEW taxed AS SELECT id * 1.19 AS gross FROM crew");

    update("renameView: {oldViewName: taxed, newViewName: billed}");

    assertThat(rows("SELECT sql FROM sqlite_schema WHERE name = 'billed'").get(0))
        .endsWith("AS SELECT id * 1.19 AS gross FROM crew}");
  }

  private static void update(String... changes) throws Exception {
    write(changes);
    try (Liquibase liquibase = open()) {
      liquibase.update();
    }
  }

  /** Writes a change log with a change set for each change. */
  private static void write(String... changes) throws IOException {
    StringBuilder yaml = new StringBuilder("databaseChangeLog:\n");
    for (int i = 0; i < changes.length; i++) {
      yaml.append(
          "- changeSet: {id: %d, author: test, changes: [{%s}]}\n".formatted(i, changes[i]));
    }
    Files.writeString(directory.resolve("changes.yaml"), yaml);
  }

  private static void dropAll() throws Exception {
    try (Liquibase liquibase = open()) {
      liquibase.dropAll();
    }
    Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
  }

  private static Liquibase open() throws Exception {
    return new Liquibase(
        "changes.yaml",
        new DirectoryResourceAccessor(directory),
        new JdbcConnection(pool.getConnection()));
  }

  private static List<String> rows(String sql) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      return ComparableRows.of(connection, sql);
    }
  }
}
