package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.pipeline.UtcDefinitions;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored forms in this test are those that 0.5.0 gave a connection without a dialect. */
final class MigrationTest {
  private static final String OLD = "LOCKSTEP";
  private static final String DAY =
      "CAST(CAST(substr(sold, 1, 10) AS LOCKSTEP_DATE_TEXT) AS LOCKSTEP_DATE_TEXT)";
  private static final String QUOTIENT =
      "CAST(lockstep_number('d i /', total, parts) AS LOCKSTEP_DECIMAL)";
  private static final String NOW = "replace(datetime('now', 'subsec'), '.000', '')";
  private static final String JOIN = "FROM shelf JOIN part USING (part_no)";

  private Database db;

  @BeforeEach
  void open(@TempDir Path directory) throws Exception {
    db = Database.inStandardMode(directory.resolve("data.db"));
    db.run(
        """
        CREATE TABLE sale (total NUMERIC(10,2), parts INT, sold TIMESTAMPTZ, changed TIMESTAMP);
        CREATE TABLE shelf (weight INT, part_no INT);
        CREATE TABLE part (part_no INT, stock INT);
        CREATE TABLE log (a INT, b INT, c INT);
        INSERT INTO sale VALUES (10, 3, '2026-07-01 23:30:00+00', NULL);
        INSERT INTO shelf VALUES (40, 7);
        INSERT INTO part VALUES (7, 1)
        """);
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(
      strings = {"LOCKSTEP", "POSTGRESQL_0_4", "LOCKSTEP_IN_UPGRADE", "POSTGRESQL_IN_UPGRADE"})
  void viewGetsThePresentTranslation(String dialect) throws Exception {
    plantPortions(dialect);
    int oid = view("portions").oid();
    assertThat(db.query("SELECT q = 3.33333333333333 FROM portions")).containsExactly("1");

    assertThat(migrate()).isEmpty();

    assertThat(db.query("SELECT q FROM portions")).containsExactly("3.3333333333333333");
    assertThat(view("portions").oid()).isEqualTo(oid);
    assertThat(view("portions").comment()).isEqualTo("kept");
    assertThat(view("portions").row().dialect()).isEqualTo("POSTGRESQL");
    assertThat(db.migrations()).isEmpty();
  }

  @Test
  void currentUserOfAViewComesToFollowTheRole() throws Exception {
    String view = "CREATE VIEW %s AS SELECT %s AS who";
    String login = "(lockstep_setting('session_authorization', FALSE))";
    db.plant(view.formatted("me", login), view.formatted("me", "current_user"), "POSTGRESQL");
    db.plant(view.formatted("own", login), view.formatted("own", "session_user"), "POSTGRESQL");
    assertThat(db.migrations()).containsExactly("ALTER VIEW \"me\" MIGRATE");

    assertThat(migrate()).isEmpty();

    assertThat(view("me").stored().sql()).contains("lockstep_setting('role'");
    assertThat(db.migrations()).isEmpty();
  }

  @Test
  void defaultOfADomainIsMigratedOnce() throws Exception {
    db.run("CREATE DOMAIN stamp AS timestamp DEFAULT now()");
    db.plant(
        "CREATE TABLE t (n INT, a TIMESTAMP DEFAULT (" + NOW + "))",
        "CREATE TABLE t (n INT, a stamp)",
        null);

    assertThat(migrate()).isEmpty();

    assertThat(db.text("t"))
        .isEqualTo(
            "CREATE TABLE t (n INT, a stamp DEFAULT (CURRENT_TIMESTAMP AT TIME ZONE 'UTC'))");
    assertThat(db.migrations()).isEmpty();
  }

  @Test
  void objectThatAwaitsNoMigrationIsRefused() {
    assertThatThrownBy(() -> db.run("ALTER VIEW nothing MIGRATE")).hasMessageContaining("42704");
    assertThatThrownBy(() -> db.run("ALTER TABLE sale MIGRATE")).hasMessageContaining("42704");
  }

  @Test
  void newObjectsNeedNoMigration() throws Exception {
    db.run(
        """
        CREATE VIEW daily AS SELECT sold::date FROM sale;
        CREATE MATERIALIZED VIEW kept AS SELECT count(*) FROM sale;
        CREATE TRIGGER noting AFTER INSERT ON part BEGIN DELETE FROM log; END;
        CREATE TABLE t (a TIMESTAMP DEFAULT now(), b TIMESTAMPTZ DEFAULT now(),
          c TIMESTAMP DEFAULT (now() AT TIME ZONE 'UTC'), d DATE DEFAULT CURRENT_DATE)
        """);

    assertThat(db.migrations()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "SELECT count(*), max(weight) AS Most FROM shelf; count(*) Most",
        "SELECT weight IS NULL, *, part_no IS NULL FROM shelf; weight IS NULL weight part_no"
            + " part_no IS NULL",
        "SELECT count(*) FROM shelf UNION SELECT 5; count(*)",
        "SELECT * " + JOIN + "; weight part_no stock",
        "SELECT * FROM shelf NATURAL JOIN part; weight part_no stock"
      })
  void viewKeepsTheNamesAndPositionsOfItsColumns(String query, String names) throws Exception {
    plantAsWritten("CREATE VIEW v AS " + query);
    List<String> rows = db.query("SELECT * FROM v");

    assertThat(migrate()).isEmpty();
    db.run("ALTER TABLE shelf ALTER weight TYPE BIGINT");

    assertThat(String.join(" ", db.queryFile("SELECT name FROM pragma_table_info('v')")))
        .isEqualTo(names);
    assertThat(db.query("SELECT * FROM v")).isEqualTo(rows);
  }

  @Test
  void starOverUsingKeepsItsOrderWhereNoNameShowsIt() throws Exception {
    plantAsWritten("CREATE VIEW named (a, b, c) AS SELECT * " + JOIN);
    plantAsWritten(
        "CREATE TRIGGER copying AFTER DELETE ON sale BEGIN INSERT INTO log SELECT * %s; END"
            .formatted(JOIN));

    assertThat(migrate()).isEmpty();
    db.run("DELETE FROM sale");

    assertThat(db.query("SELECT * FROM named")).containsExactly("40 7 1");
    assertThat(db.query("SELECT * FROM log")).containsExactly("40 7 1");
  }

  @Test
  void objectThatMustStayBlocksNoOther() throws Exception {
    String stays = "CREATE VIEW stays (a, b, c) AS WITH w AS (SELECT * %s) SELECT * FROM w";
    plantAsWritten(stays.formatted(JOIN));
    plantAsWritten("CREATE VIEW broken AS SELECT gone FROM shelf");
    plantPortions(OLD);

    assertThat(migrate())
        .containsExactly("ALTER VIEW \"stays\" MIGRATE", "ALTER VIEW \"broken\" MIGRATE");

    assertThat(view("stays").stored().sql()).isEqualTo(stays.formatted(JOIN));
    assertThat(view("portions").row().hasPresentDialect()).isTrue();
    assertRefused("2BP01", "ALTER TABLE shelf ALTER weight TYPE BIGINT");
  }

  @Test
  void usersOfAViewFollowItsNewTypes() throws Exception {
    plantPortions(OLD);
    db.run("CREATE VIEW passed AS SELECT * FROM portions");
    db.run("CREATE VIEW large AS SELECT count(*) AS n FROM passed WHERE q > 4");

    assertThat(migrate()).isEmpty();

    assertThat(db.query("SELECT n FROM large")).containsExactly("0");
  }

  @Test
  void viewStaysWhileAUserWithoutTextReliesOnItsTypes() throws Exception {
    plantPortions(OLD);
    db.plant("CREATE VIEW large AS SELECT count(*) AS n FROM portions WHERE q > 4", null, null);

    assertThat(migrate()).containsExactly("ALTER VIEW \"portions\" MIGRATE");

    assertThat(db.query("SELECT n FROM large")).containsExactly("0");
  }

  @Test
  void objectIsNotRecompiledBeforeItsMigration() throws Exception {
    plantPortions(OLD);
    String change = "ALTER TABLE sale ALTER total TYPE NUMERIC(12,2)";
    assertRefused("2BP01", change);

    migrate();
    db.run(change);
  }

  @Test
  void viewInUtcIsRefusedInOtherZonesUntilItsMigration() throws Exception {
    db.plant(
        "CREATE VIEW daily AS SELECT " + DAY + " AS d FROM sale",
        "CREATE VIEW daily AS SELECT sold::date AS d FROM sale",
        OLD);
    AnalyzedStatement before = db.analyze("SELECT * FROM daily").statements().getFirst();

    assertThat(UtcDefinitions.checked(before, true).mode().warnings()).isEmpty();
    assertThatThrownBy(() -> UtcDefinitions.checked(before, false))
        .hasMessageContainingAll("the view daily computes in UTC", "55000");

    migrate();

    UtcDefinitions.checked(db.analyze("SELECT * FROM daily").statements().getFirst(), false);
    assertThat(view("daily").stored().sql()).contains("lockstep_local(");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "TIMESTAMP; (" + NOW + "); now(); (now() AT TIME ZONE 'UTC')",
        "TIMESTAMP; (" + NOW + "); LOCALTIMESTAMP; (CURRENT_TIMESTAMP AT TIME ZONE 'UTC')",
        "TIMESTAMP; CURRENT_TIMESTAMP; ; (CURRENT_TIMESTAMP AT TIME ZONE 'UTC')",
        "TIMESTAMP; (datetime('now')); (datetime('now')); ((datetime('now') AT TIME ZONE 'UTC'))",
        "DATE; CURRENT_DATE; CURRENT_DATE; (CAST(now() AT TIME ZONE 'UTC' AS DATE))",
        "TIME; CURRENT_TIME; CURRENT_TIME; (time('now'))"
      })
  void defaultKeepsItsStoredFormAndSaysThatItIsInUtc(
      String type, String stored, String written, String expected) throws Exception {
    String table = "CREATE TABLE t (n INT, a " + type + " DEFAULT %s)";
    db.plant(table.formatted(stored), written == null ? null : table.formatted(written), null);
    UtcDefinitions.checked(
        db.analyze("INSERT INTO t (n) VALUES (1)").statements().getFirst(), false);

    assertThat(migrate()).isEmpty();

    assertThat(db.text("t")).isEqualTo(table.formatted(expected));
    assertThat(view("t").stored().sql()).isEqualTo(table.formatted(stored));
    assertThat(db.migrations()).isEmpty();
  }

  @Test
  void triggerGoesOnWritingTheClockInUtc() throws Exception {
    String trigger =
        "CREATE TRIGGER stamping AFTER INSERT ON part BEGIN UPDATE sale SET changed = %s,"
            + " sold = %1$s; END";
    db.plant(trigger.formatted(NOW), trigger.formatted("now()"), OLD);

    assertThat(migrate()).isEmpty();

    assertThat(db.text("stamping")).contains("changed = (now() AT TIME ZONE 'UTC'), sold = now()");
  }

  @Test
  void triggerGoesOnWritingWholeSecondsIntoATextColumn() throws Exception {
    db.run("CREATE TABLE note (changed TEXT)");
    plantAsWritten(
        "CREATE TRIGGER noting AFTER INSERT ON part BEGIN INSERT INTO note VALUES"
            + " (CURRENT_TIMESTAMP); END");

    assertThat(migrate()).isEmpty();
    db.run("INSERT INTO part VALUES (8, 1)");

    assertThat(db.query("SELECT changed FROM note")).containsExactly("1970-01-01 00:00:00");
    assertThat(db.schema().object(ObjectId.ofTrigger("noting")).stored().sql())
        .doesNotContain("subsec", "lockstep_local");
  }

  @Test
  void switchFromSqlitesKindMigratesAtOnce(@TempDir Path directory) throws Exception {
    try (Database other = new Database(directory.resolve("other.db"))) {
      other.run("CREATE TABLE t (n INT, a TIMESTAMP DEFAULT CURRENT_TIMESTAMP)");
      other.run("CREATE VIEW v AS SELECT max(n) FROM t");

      other.run(SqlMode.SWITCH);

      assertThat(other.migrations()).isEmpty();
      assertThat(other.text("t")).contains("AT TIME ZONE 'UTC'");
      other.run("ALTER TABLE t ALTER n TYPE BIGINT");
      assertThat(other.queryFile("SELECT name FROM pragma_table_info('v')"))
          .containsExactly("max(n)");
    }
  }

  private void plantPortions(String dialect) throws SQLException {
    String view = "CREATE VIEW portions /* COMMENT kept */ AS SELECT %s AS q FROM sale";
    db.plant(view.formatted(QUOTIENT), view.formatted("total / parts"), dialect);
  }

  private void plantAsWritten(String definition) throws SQLException {
    db.plant(definition, definition, OLD);
  }

  /** Does what the leader does, and returns the statements that were refused. */
  private List<String> migrate() throws StatementException, SQLException {
    List<String> refused = new ArrayList<>();
    for (String statement : db.migrations()) {
      try {
        db.run(statement);
      } catch (StatementException e) {
        assertThat(e).hasMessageContaining("stays as it is stored");
        refused.add(statement);
      }
    }
    return refused;
  }

  private SchemaObject view(String name) throws SQLException {
    return db.schema().relation(name);
  }

  private void assertRefused(String sqlState, String sql) {
    assertThatThrownBy(() -> db.run(sql))
        .hasMessageContainingAll(sqlState, "translation of an earlier release");
  }
}
