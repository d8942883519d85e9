package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrations are atomic, leave no new orphans, and leave foreign keys on, in both kinds. */
@Tag("flyway")
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class FlywayIntegrityIT {
  private static final String OFF = "PRAGMA foreign_keys = OFF;\n";
  private static final String ON = "PRAGMA foreign_keys = ON;\n";
  private static final String DELETE = "DELETE FROM customer WHERE id = 1;\n";
  private static final String FAIL = "INSERT INTO missing VALUES (1);\n";
  private static final String ORPHANS =
      "rows in purchase that refer to the key (1) missing from customer";
  private static final String REBUILD =
      """
      CREATE TABLE new_customer (id INTEGER PRIMARY KEY, name TEXT NOT NULL);
      INSERT INTO new_customer SELECT id, name FROM customer;
      DROP TABLE customer;
      ALTER TABLE new_customer RENAME TO customer;
      """;

  @RegisterExtension
  static final LockstepExtension POSTGRESQL =
      LockstepExtension.oneNode().keepingData().withSchema(FlywayIntegrityIT::createUsers);

  @RegisterExtension
  static final LockstepExtension SQLITE =
      LockstepExtension.oneNode()
          .inSqliteMode()
          .keepingData()
          .withSchema(FlywayIntegrityIT::createUsers);

  @Parameter boolean sqliteKind;

  @TempDir private Path migrations;
  private OneConnectionPool pool;

  /** The migrations run with the rights that the manual advises, not as an administrator. */
  private static void createUsers(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE USER admin SUPERUSER PASSWORD 'of-the-admin';
          CREATE USER migrations PASSWORD 'of-the-test';
          GRANT CREATE TO migrations
          """);
    }
  }

  @BeforeEach
  void createCustomersWithPurchases() throws SQLException {
    pool =
        new OneConnectionPool(
            (sqliteKind ? SQLITE : POSTGRESQL).jdbcUrl() + "?user=migrations&password=of-the-test");
    Flyway.configure().dataSource(pool).cleanDisabled(false).load().clean();
    pool.execute(
        "CREATE TABLE customer (id INTEGER PRIMARY KEY, name TEXT)",
        "CREATE TABLE purchase (customer INTEGER REFERENCES customer ON DELETE CASCADE)",
        "INSERT INTO customer VALUES (1, 'Ann'), (2, 'Bob')",
        "INSERT INTO purchase VALUES (1), (2)");
  }

  @AfterEach
  void pooledConnectionEnforcesForeignKeys() throws SQLException {
    try (OneConnectionPool used = pool) {
      assertThat(used.strings("PRAGMA foreign_keys")).containsExactly("1");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rebuildScriptOfTheManualKeepsTheChildren(boolean inTransaction) throws Exception {
    String manual = Files.readString(Path.of("../../docs/reference/SQL.md"));
    int start = manual.indexOf(OFF + "BEGIN;");
    String script = manual.substring(start, manual.indexOf("```", start));

    flyway(script).executeInTransaction(inTransaction).load().migrate();

    assertThat(purchases()).containsExactly("1", "2");
    assertThatThrownBy(() -> pool.execute("INSERT INTO customer VALUES (3, NULL)"))
        .hasMessageContaining("NOT NULL");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "BEGIN; %s COMMIT;",
        "-- Why.\nbegin immediate /* now */ transaction; %s end",
        "START TRANSACTION; %s COMMIT WORK; BEGIN; DELETE FROM purchase; ROLLBACK;",
        "BEGIN; %s SAVEPOINT s; DELETE FROM purchase; ROLLBACK TO s;"
      })
  void ownTransactionCommitsWithTheWholeMigration(String form) throws Exception {
    assertRolledBack(flyway(form.formatted(DELETE) + ";" + FAIL), "missing");

    flyway(form.formatted(DELETE)).load().migrate();

    assertThat(purchases()).containsExactly("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"V1__script.sql", "afterBaseline.sql"})
  void failedOwnTransactionIsRolledBackWithoutFlyways(String file) throws Exception {
    Files.writeString(migrations.resolve(file), OFF + "BEGIN;" + DELETE + FAIL + "COMMIT;");

    assertRolledBack(flyway().executeInTransaction(false), "missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {REBUILD, "BEGIN;" + REBUILD + "COMMIT;"})
  void rebuildWithoutThePragmaFailsAndKeepsTheChildren(String script) throws Exception {
    assertRolledBack(flyway(script), "foreign_keys");
  }

  @Test
  void rebuildWithoutATransactionStopsBeforeItsCascade() throws Exception {
    assertRolledBack(flyway(REBUILD).executeInTransaction(false), "foreign_keys");
  }

  @Test
  void mixedMigrationKeepsTheChildrenOfARebuildAfterOn() throws Exception {
    flyway(OFF + REBUILD + ON + REBUILD).mixed(true).load().migrate();

    assertThat(purchases()).containsExactly("1", "2");
  }

  @Test
  void onlyATriggersBodyIsABlock() throws Exception {
    String script =
        """
        BEGIN;
        ALTER TABLE customer ADD COLUMN begin INTEGER;
        ALTER TABLE customer ADD COLUMN end INTEGER;
        CREATE TRIGGER bought AFTER INSERT ON purchase BEGIN
          UPDATE customer SET begin = CASE WHEN id = 1 THEN 5 ELSE 6 END;
          UPDATE customer SET end = 7; -- The last one.
        END;
        INSERT INTO purchase VALUES (1);
        END;
        """;

    flyway(script).load().migrate();

    assertThat(pool.strings("SELECT \"begin\" + \"end\" FROM customer"))
        .containsExactly("12", "13");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        OFF + DELETE,
        OFF + DELETE + "COMMIT;",
        OFF + "DROP TABLE customer;",
        "BEGIN; pragma main.\"foreign_keys\"(0);" + DELETE + "COMMIT;",
        OFF + REBUILD + ON + DELETE,
        OFF + REBUILD + ON + DELETE + "INSERT INTO customer VALUES (1, 'Eve');"
      })
  void migrationThatLeavesOrphansIsRolledBack(String script) throws Exception {
    assertRolledBack(flyway(script), ORPHANS);
  }

  @Test
  void placeholderThatTheErrorNamesAllowsOrphans() throws Exception {
    FluentConfiguration flyway = flyway(OFF + DELETE);
    assertRolledBack(flyway, "flyway.placeholders.lockstep_check_orphans=false");
    assertRolledBack(flyway.placeholders(Map.of("lockstep_check_orphans", "no")), "true or false");

    flyway(OFF + DELETE, "DELETE FROM customer WHERE id = 2")
        .configuration(Map.of("flyway.placeholders.lockstep_check_orphans", "false"))
        .load()
        .migrate();

    assertThat(purchases()).containsExactly("1");
  }

  @Test
  void placeholderMayHaveTheDotsOfSpringBootsEnvironmentVariables() throws Exception {
    flyway(OFF + DELETE).placeholders(Map.of("lockstep.check.orphans", "false")).load().migrate();

    assertThat(purchases()).contains("1");
  }

  @Test
  void ownTransactionWithOrphansIsRolledBackWithoutFlyways() throws Exception {
    assertRolledBack(
        flyway(OFF + "BEGIN;" + DELETE + "COMMIT;").executeInTransaction(false), ORPHANS);
  }

  @Test
  void orphansOfAutocommitStatementsMarkTheMigrationAsFailed() throws Exception {
    Flyway flyway = flyway(OFF + DELETE + ON).executeInTransaction(false).load();

    assertThatThrownBy(flyway::migrate).hasMessageContaining(ORPHANS);

    assertThat(flyway.info().current().getState().isFailed()).isTrue();
  }

  @Test
  void failedRebuildIsRolledBackEvenIfMixed() throws Exception {
    assertRolledBack(flyway(OFF + REBUILD + DELETE + FAIL + ON).mixed(true), "missing");
  }

  @Test
  void nextMigrationCascadesAfterAMissingOn() throws Exception {
    flyway(OFF + REBUILD, DELETE).load().migrate();

    assertThat(purchases()).containsExactly("2");
  }

  @Test
  void mixedMigrationCascadesAfterOn() throws Exception {
    flyway(OFF + REBUILD + ON + DELETE, OFF + REBUILD).mixed(true).load().migrate();

    assertThat(purchases()).containsExactly("2");
  }

  @Test
  void groupThatMustCascadeAfterARebuildNeedsMixed() throws Exception {
    FluentConfiguration group = flyway(OFF + REBUILD, OFF + REBUILD + ON, DELETE).group(true);
    assertRolledBack(group, "set mixed=true");

    group.mixed(true).load().migrate();

    assertThat(purchases()).containsExactly("2");
  }

  @Test
  void groupWithoutCascadesGoesOnAfterARebuild() throws Exception {
    flyway(OFF + REBUILD, "INSERT INTO purchase VALUES (2);").group(true).load().migrate();

    assertThat(purchases()).containsExactly("1", "2", "2");
  }

  @Test
  void javaMigrationIsGuardedToo() throws Exception {
    assertRolledBack(flyway().javaMigrations(new Prepared(OFF + DELETE + ON)), ORPHANS);

    Files.writeString(migrations.resolve("V2__delete.sql"), DELETE);
    flyway().javaMigrations(new Prepared(OFF)).load().migrate();

    assertThat(purchases()).containsExactly("2");
  }

  @Test
  void callbackSwitchesForeignKeysOffForAllMigrations() throws Exception {
    Files.writeString(migrations.resolve("beforeEachMigrate.sql"), OFF);
    assertRolledBack(flyway(DELETE), ORPHANS);

    flyway(REBUILD, REBUILD).load().migrate();

    assertThat(purchases()).containsExactly("1", "2");
  }

  @Test
  void callbackInTheTransactionOfARebuildLeavesNoOrphans() throws Exception {
    Files.writeString(migrations.resolve("afterEachMigrate.sql"), DELETE);

    assertRolledBack(flyway(OFF + REBUILD + ON), ORPHANS);
  }

  @Test
  void oldOrphansSurviveRebuildsAndRenames() throws Exception {
    pool.execute(
        OFF,
        DELETE,
        "CREATE TABLE card (id INTEGER PRIMARY KEY REFERENCES customer) WITHOUT ROWID",
        "INSERT INTO card VALUES (9)",
        ON);
    String rebuildChild =
        """
        CREATE TABLE sale (buyer BIGINT REFERENCES Customer);
        INSERT INTO sale SELECT customer FROM purchase ORDER BY 1 DESC;
        DROP TABLE purchase;
        ALTER TABLE customer RENAME TO client;
        """;
    Flyway flyway =
        flyway(OFF + REBUILD, OFF + rebuildChild, OFF + "INSERT INTO card VALUES (8);").load();

    assertThatThrownBy(flyway::migrate).hasMessageContaining("rows in card");

    assertThat(pool.strings("SELECT buyer FROM sale")).containsExactly("2", "1");
  }

  @Test
  void removedOrphanDoesNotExcuseANewOne() throws Exception {
    pool.execute(OFF, "INSERT INTO purchase VALUES (9)", ON);

    assertRolledBack(flyway(OFF + "DELETE FROM purchase WHERE customer = 9;" + DELETE), ORPHANS);
  }

  @ParameterizedTest
  @CsvSource({"always, true", "never, true", "never, false"})
  void malformedKeyNeitherBlocksMigrationsNorHidesOtherOrphans(
      String autosave, boolean inTransaction) throws Exception {
    pool.close();
    pool = new OneConnectionPool(pool.getJdbcUrl() + "&autosave=" + autosave);
    pool.execute(OFF, "CREATE TABLE letter (name TEXT REFERENCES letter (name))", ON);
    String block = OFF + "BEGIN;\n%sCOMMIT;";
    assertRolledBack(flyway(block.formatted(DELETE)).executeInTransaction(inTransaction), ORPHANS);

    Flyway rebuild = flyway(block.formatted(REBUILD)).executeInTransaction(inTransaction).load();
    rebuild.repair();

    assertThat(rebuild.migrate().migrationsExecuted).isEqualTo(1);
  }

  /** Writes the scripts as versions 1, 2 and so on. */
  private FluentConfiguration flyway(String... scripts) throws IOException {
    for (int i = 0; i < scripts.length; i++) {
      Files.writeString(migrations.resolve("V" + (i + 1) + "__script.sql"), scripts[i]);
    }
    return Flyway.configure()
        .dataSource(pool)
        .locations("filesystem:" + migrations)
        .baselineOnMigrate(true)
        .baselineVersion("0");
  }

  private void assertRolledBack(FluentConfiguration flyway, String error) throws SQLException {
    List<String> before = purchases();

    assertThatThrownBy(flyway.load()::migrate).hasMessageContaining(error);

    assertThat(purchases()).isEqualTo(before);
    assertThat(pool.strings("SELECT name FROM customer")).containsExactly("Ann", "Bob");
    assertThat(pool.strings("SELECT version FROM flyway_schema_history WHERE success"))
        .containsExactly("0");
    assertThat(pool.strings("PRAGMA foreign_keys")).containsExactly("1");
  }

  private List<String> purchases() throws SQLException {
    return pool.strings("SELECT customer FROM purchase ORDER BY 1");
  }

  /** Version 1 as a Java migration that prepares and executes one text. */
  private record Prepared(String sql) implements JavaMigration {
    @Override
    public void migrate(Context context) throws SQLException {
      try (PreparedStatement statement = context.getConnection().prepareStatement(sql)) {
        statement.execute();
      }
    }

    @Override
    public MigrationVersion getVersion() {
      return MigrationVersion.fromVersion("1");
    }

    @Override
    public String getDescription() {
      return "prepared";
    }

    @Override
    public Integer getChecksum() {
      return null;
    }

    @Override
    public boolean canExecuteInTransaction() {
      return true;
    }
  }
}
