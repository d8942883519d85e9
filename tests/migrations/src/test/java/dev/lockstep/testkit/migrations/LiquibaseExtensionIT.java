package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.TestedMode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.TimeZone;
import liquibase.ChecksumVersion;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.change.ChangeParameterMetaData;
import liquibase.change.core.DropColumnChange;
import liquibase.changelog.FastCheckService;
import liquibase.command.CommandScope;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import liquibase.sqlgenerator.SqlGeneratorFactory;
import liquibase.util.LiquibaseUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the Liquibase extension does that has no counterpart on PostgreSQL. */
@Tag("liquibase")
@Tag("slow")
final class LiquibaseExtensionIT {
  @TempDir private static Path directory;
  private static LocalCluster node;

  /** Has one connection, so that the test gets the one that Liquibase has used. */
  private static HikariDataSource pool;

  @BeforeAll
  static void start() throws Exception {
    node = LocalCluster.start(directory.resolve("node"), 1);
    TestedMode.selectedOr(TestedMode.STANDARD).applyTo(node.jdbcUrl());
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
    rows("PRAGMA foreign_keys = ON");
    dropAll();
    rows(Files.readString(ChangeCase.DIRECTORY.resolve("tables.sql")));
  }

  @Test
  void liquibaseHasTheVersionThatTheBuildAsksFor() {
    assertThat(LiquibaseUtil.getBuildVersion())
        .startsWith(System.getProperty("liquibase.expected", "4."));
  }

  @Test
  void foreignKeysStayOffForARebuildButNotForThePool() throws Exception {
    update(
        "sql: {sql: PRAGMA foreign_keys = OFF}",
        "sql: {sql: CREATE TABLE fresh (id BIGINT PRIMARY KEY); INSERT INTO fresh SELECT id FROM"
            + " crew}",
        "dropTable: {tableName: crew}",
        "renameTable: {oldTableName: fresh, newTableName: crew}");

    rows("DELETE FROM crew WHERE id = 1");
    assertThat(rows("SELECT id FROM member")).containsExactly("{id=3}");
  }

  @Test
  void foreignKeysAreOnAfterAFailedUpdate() throws Exception {
    assertThatThrownBy(() ->
            update("sql: {sql: PRAGMA foreign_keys = OFF; DELETE FROM crew; DELETE FROM missing}"))
        .hasMessageContaining("missing");

    assertThat(rows("PRAGMA foreign_keys")).containsExactly("{foreign_keys=1}");
    assertThat(rows("SELECT id FROM crew")).hasSize(2);
  }

  @Test
  void foreignKeysStayOffIfTheApplicationHadSwitchedThemOff() throws Exception {
    rows("PRAGMA foreign_keys = OFF");
    update("empty: {}");
    assertThat(rows("PRAGMA foreign_keys")).containsExactly("{foreign_keys=0}");
  }

  @Test
  void storedTimestampsGetNoZoneOutsideUtc() throws Exception {
    rows("CREATE TABLE visit (seen TIMESTAMP); INSERT INTO visit VALUES ('2021-01-02 00:00:00')");
    String change =
        "modifyDataType: {tableName: visit, columnName: seen, newDataType: timestamptz}";
    TimeZone home = TimeZone.getDefault();
    try {
      TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
      assertThatThrownBy(() -> update(change)).hasMessageContaining("cannot convert visit.seen");
      TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
      update(change);
    } finally {
      TimeZone.setDefault(home);
    }
  }

  @Test
  void parentCanBeDroppedJustBeforeItsChildren() throws Exception {
    update(
        "dropTable: {tableName: crew}",
        "dropTable: {tableName: member}",
        "dropTable: {tableName: badge}");
    assertThat(rows("SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite%'"))
        .containsExactly("{name=DATABASECHANGELOG}");
  }

  @Test
  void autoIncrementBeginsAboveThePresentValues() throws Exception {
    update(
        "addAutoIncrement: {tableName: crew, columnName: id, columnDataType: bigint}",
        "addAutoIncrement: {tableName: badge, columnName: code, columnDataType: int}");
    assertThat(rows("INSERT INTO crew (name) VALUES ('Binder') RETURNING id"))
        .containsExactly("{id=3}");
    assertThat(rows("INSERT INTO badge DEFAULT VALUES RETURNING code")).containsExactly("{code=9}");
  }

  @Test
  void newUuidColumnJoinsOneThatIsDeclaredAsText() throws Exception {
    update(
        "addColumn: {tableName: member, columns: [{column: {name: token, type: uuid, value:"
            + " a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11}}]}");
    rows("UPDATE crew SET note = 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11' WHERE id = 1");
    assertThat(rows("SELECT member.id FROM crew JOIN member ON token = note")).hasSize(3);
  }

  @Test
  void liquibasesOwnTableCopyIsRefused() throws Exception {
    DropColumnChange builtIn = new DropColumnChange();
    builtIn.setTableName("crew");
    builtIn.setColumnName("note");
    try (Liquibase liquibase = open()) {
      assertThatThrownBy(
              () -> SqlGeneratorFactory.getInstance().generateSql(builtIn, liquibase.getDatabase()))
          .hasMessageContaining("would lose");
    }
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
    assumeTrue(TestedMode.selectedOr(TestedMode.STANDARD) == TestedMode.STANDARD);
    String createEnum = "CREATE TYPE mood AS ENUM ('sad', 'ok')";
    String types = "SELECT type FROM pragma_table_info('post') WHERE cid > 0";
    rows(createEnum);
    rows("CREATE DOMAIN title AS TEXT CHECK (VALUE <> '')");
    rows(
        "CREATE TABLE post (id SERIAL PRIMARY KEY, m mood DEFAULT 'ok', d JSONB DEFAULT '{}', j"
            + " JSON, b BYTEA, c CITEXT, t title, tags TEXT[] DEFAULT '{}', n INTEGER[], v"
            + " VARCHAR(9)[], p NUMERIC(6,2)[], q NUMERIC[])");
    rows("CREATE TABLE numbered (id INT PRIMARY KEY, n SERIAL)");
    List<String> before = rows(types);

    assertThat(generateChangeLog()).content().doesNotContainIgnoringCase("lockstep_");
    dropAll();
    assertThat(rows("SELECT name FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'")).isEmpty();
    // Liquibase has no change for types, on PostgreSQL either.
    rows(createEnum);
    try (Liquibase liquibase = open()) {
      liquibase.update();
    }

    assertThat(rows(types)).isEqualTo(before);
    assertThat(rows("INSERT INTO post DEFAULT VALUES RETURNING concat(id, m, d, tags) AS x"))
        .containsExactly("{x=1ok{}{}}");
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

  /** A change set that was applied with Liquibase's own classes must stay valid. */
  @ParameterizedTest
  @EnumSource(names = {"V8", "V9"})
  void replacedChangesKeepTheirChecksums(ChecksumVersion version) throws Exception {
    write(
        ChangeCase.all().stream()
            .flatMap(each -> each.values("-").stream())
            .toArray(String[]::new));
    try (Liquibase liquibase = open()) {
      List<Change> replaced =
          liquibase.getDatabaseChangeLog().getChangeSets().stream()
              .flatMap(changeSet -> changeSet.getChanges().stream())
              .filter(change -> change.getClass().getName().startsWith("dev.lockstep."))
              .toList();
      assertThat(replaced).isNotEmpty();
      for (Change change : replaced) {
        Change builtIn = builtInCopy(change);
        Scope.child(
            Scope.Attr.checksumVersion,
            version,
            () -> {
              assertThat(change.generateCheckSum())
                  .as(change.getDescription())
                  .isEqualTo(builtIn.generateCheckSum());
            });
      }
    }
  }

  private static Change builtInCopy(Change change) throws ReflectiveOperationException {
    Change copy = (Change) change.getClass().getSuperclass().getConstructor().newInstance();
    for (ChangeParameterMetaData parameter : copy.createChangeMetaData().getParameters().values()) {
      Object value = change.getSerializableFieldValue(parameter.getParameterName());
      if (value != null) {
        parameter.setValue(copy, value);
      }
    }
    return copy;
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
