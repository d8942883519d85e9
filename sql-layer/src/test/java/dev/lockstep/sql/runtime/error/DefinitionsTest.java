package dev.lockstep.sql.runtime.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Definitions that SQLite has only in several statements, executed as replicas execute them. */
final class DefinitionsTest {
  @TempDir Path directory;

  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.offerSequences();
    writer.execute("CREATE TABLE type (id INTEGER PRIMARY KEY, name TEXT)");
    writer.execute(
        "CREATE TABLE pet (id INTEGER PRIMARY KEY, type_id INT, name TEXT -- the last one\n)");
    writer.execute("CREATE TRIGGER renamed AFTER UPDATE ON pet BEGIN DELETE FROM pet; END");
    writer.execute("INSERT INTO type VALUES (1, 'cat'), (2, 'dog')");
    writer.execute("INSERT INTO pet VALUES (10, 1, 'Leo'), (11, NULL, 'Basil'), (12, 1, 'Rosy')");
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  /** Executes a text as a command: all of it or nothing. */
  private void execute(String text) throws StatementException, SQLException {
    execute(analyzer.analyze(text).statements());
  }

  private void execute(List<AnalyzedStatement> statements) throws SQLException {
    writer.control("BEGIN IMMEDIATE");
    writer.control("SAVEPOINT command");
    try {
      for (AnalyzedStatement statement : statements) {
        writer.execute(statement.sql());
      }
      writer.control("RELEASE command");
    } catch (SQLException e) {
      writer.control("ROLLBACK TO command");
      throw e;
    } finally {
      writer.control("COMMIT");
      writer.forgetSchema();
      analyzer.schemaChanged(writer.schemaVersion());
    }
  }

  private String state(String text) {
    Exception failure = catchThrowableOfType(Exception.class, () -> execute(text));
    return failure instanceof StatementException refused
        ? refused.error().sqlState()
        : SqlErrors.classify((SQLException) failure).error().sqlState();
  }

  private List<String> query(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  @Test
  void addedForeignKeyIsEnforcedFromThenOn() throws Exception {
    execute(
        "ALTER TABLE Pet ADD CONSTRAINT fk_type FOREIGN KEY (\"type_id\") REFERENCES type (id)"
            + " ON DELETE SET NULL");

    assertThat(
            query("SELECT \"table\" || \"from\" || on_delete FROM pragma_foreign_key_list('pet')"))
        .containsExactly("typetype_idSET NULL");
    assertThat(query("SELECT name FROM pet")).containsExactly("Leo", "Basil", "Rosy");
    assertThat(
            query("SELECT name FROM sqlite_schema WHERE type = 'table' AND sql LIKE '%foreign%'"))
        .containsExactly("pet");
    assertThat(state("INSERT INTO pet VALUES (13, 3, 'Jewel')")).isEqualTo("23503");
    assertThat(query("PRAGMA writable_schema")).containsExactly("0");
    assertThat(query("PRAGMA integrity_check")).containsExactly("ok");
  }

  @Test
  void secondForeignKeyIsAddedInTheSameTextAndEnforcedInIt() throws Exception {
    String text =
        "CREATE TABLE owner (id INTEGER PRIMARY KEY);"
            + "CREATE TABLE visit (id INT, pet INT, owner INT);"
            + "ALTER TABLE visit ADD FOREIGN KEY (pet) REFERENCES pet;"
            + "ALTER TABLE visit ADD FOREIGN KEY (owner) REFERENCES owner (id) DEFERRABLE INITIALLY"
            + " DEFERRED;";
    assertThat(state(text + "INSERT INTO visit VALUES (1, 99, NULL)")).isEqualTo("23503");
    assertThat(query("SELECT name FROM sqlite_schema WHERE name = 'visit'")).isEmpty();

    execute(text + "INSERT INTO visit VALUES (1, 10, NULL)");
    assertThat(query("SELECT \"table\" FROM pragma_foreign_key_list('visit')"))
        .containsExactlyInAnyOrder("pet", "owner");
  }

  @Test
  void emptyTableGetsAPrimaryKeyAndKeepsWhatBelongsToIt() throws Exception {
    execute(
        "CREATE TABLE fired (id VARCHAR (95) NOT NULL, at BIGINT);"
            + "CREATE INDEX by_time ON fired (at);"
            + "CREATE TABLE note (fired_id REFERENCES fired);"
            + "ALTER TABLE fired ADD CONSTRAINT pk_fired PRIMARY KEY (id)");
    execute("INSERT INTO fired VALUES ('a', 1)");
    execute("INSERT INTO note VALUES ('a')");
    assertThatThrownBy(() -> execute("INSERT INTO fired VALUES ('a', 2)"))
        .hasMessageContaining("UNIQUE constraint failed: fired.id");
    assertThatThrownBy(() -> execute("INSERT INTO note VALUES ('b')"))
        .hasMessageContaining("FOREIGN KEY constraint failed");
    assertThat(query("SELECT name FROM sqlite_schema WHERE tbl_name = 'fired' AND sql NOT NULL"))
        .containsExactly("fired", "by_time");
  }

  /** Rows that are older than a column have its default without having it stored. */
  @Test
  void changedDefaultIsThatOfLaterRowsOnly() throws Exception {
    execute("ALTER TABLE pet ADD COLUMN state TEXT DEFAULT 'old' NOT NULL");
    execute("ALTER TABLE pet ALTER COLUMN state SET DEFAULT upper('new')");
    execute("INSERT INTO pet (id) VALUES (20)");
    execute("ALTER TABLE pet ALTER state DROP DEFAULT; ALTER TABLE pet ALTER name SET DEFAULT -1");
    execute("INSERT INTO pet (id, state) VALUES (21, 'x')");
    execute("ALTER TABLE pet ALTER COLUMN name DROP DEFAULT");
    execute("ALTER TABLE pet ALTER COLUMN name DROP DEFAULT");

    assertThat(query("SELECT name || ' ' || state FROM pet ORDER BY id"))
        .containsExactly("Leo old", "Basil old", "Rosy old", null, "-1 x");
    assertThat(state("INSERT INTO pet (id) VALUES (22)")).isEqualTo("23502");
    assertThat(query("SELECT sql FROM sqlite_schema WHERE name = 'pet'"))
        .containsExactly(
            "CREATE TABLE pet (id INTEGER PRIMARY KEY, type_id INT, name TEXT -- the last one\n"
                + ", state TEXT NOT NULL)");
    assertThat(query("SELECT name FROM sqlite_schema WHERE type = 'trigger'"))
        .containsExactly("renamed");
    assertThat(query("PRAGMA integrity_check")).containsExactly("ok");
  }

  @Test
  void defaultIsNotTakenForWhatAForeignKeyDoes() throws Exception {
    execute("CREATE TABLE n (a INT REFERENCES type ON DELETE SET DEFAULT, b INT DEFAULT (1 + 1))");
    execute("ALTER TABLE n ALTER a SET DEFAULT 2; ALTER TABLE n ALTER b SET DEFAULT 3");
    execute("INSERT INTO n DEFAULT VALUES");
    assertThat(query("SELECT a || b || on_delete FROM n, pragma_foreign_key_list('n')"))
        .containsExactly("23SET DEFAULT");
  }

  @Test
  void tableWithDuplicatesGetsNoPrimaryKey() throws Exception {
    execute("CREATE TABLE t (id INT); INSERT INTO t VALUES (1), (1)");

    assertThat(state("ALTER TABLE t ADD PRIMARY KEY (id)")).isEqualTo("23505");
    assertThat(query("SELECT id FROM t")).containsExactly("1", "1");
    assertThatThrownBy(() -> execute("ALTER TABLE type ADD PRIMARY KEY (id)"))
        .hasMessageContaining("more than one primary key");
  }

  @Test
  void foreignKeyThatRowsViolateIsNotAdded() throws Exception {
    writer.execute("INSERT INTO pet VALUES (13, 3, 'Jewel')");
    assertThat(state("ALTER TABLE pet ADD FOREIGN KEY (type_id) REFERENCES type"))
        .isEqualTo("23503");
    assertThat(query("SELECT 1 FROM pragma_foreign_key_list('pet')")).isEmpty();
    assertThat(query("SELECT name FROM sqlite_schema WHERE name LIKE '%foreign%'")).isEmpty();
    assertThat(query("PRAGMA writable_schema")).containsExactly("0");
  }

  @Test
  void wrongForeignKeysAreErrorsOfTheStatement() throws Exception {
    assertThat(state("ALTER TABLE pet ADD FOREIGN KEY (\"nope\") REFERENCES type"))
        .isEqualTo("42703");
    assertThat(state("ALTER TABLE pet ADD FOREIGN KEY (type_id) REFERENCES nope"))
        .isEqualTo("42P01");
    assertThat(state("ALTER TABLE pet ADD FOREIGN KEY (type_id) REFERENCES type (name)"))
        .isEqualTo("42830");
    assertThat(query("PRAGMA integrity_check")).containsExactly("ok");
  }

  @Test
  void foreignKeyThatSqliteCouldNotReadAgainIsNotWritten() throws Exception {
    writer.execute("DELETE FROM pet");
    assertThat(state("ALTER TABLE pet ADD CONSTRAINT group FOREIGN KEY (type_id) REFERENCES type"))
        .isEqualTo("42601");
    assertThat(state("ALTER TABLE pet ADD CONSTRAINT 5 FOREIGN KEY (type_id) REFERENCES type"))
        .isEqualTo("42601");
    assertThat(state("ALTER TABLE pet ADD FOREIGN KEY (rowid) REFERENCES type")).isEqualTo("42703");
    assertThat(query("SELECT name FROM pet")).isEmpty();
    execute("ALTER TABLE pet ADD CONSTRAINT \"group\" FOREIGN KEY (type_id) REFERENCES type");
    assertThat(query("SELECT \"table\" FROM pragma_foreign_key_list('pet')"))
        .containsExactly("type");
  }

  @Test
  void tableThatWasAlteredAfterTheAnalysisStaysAsItIs() throws Exception {
    List<AnalyzedStatement> statements =
        analyzer.analyze("ALTER TABLE pet ADD FOREIGN KEY (type_id) REFERENCES type").statements();
    writer.execute("ALTER TABLE pet ADD COLUMN owner INT");
    SQLException failure =
        catchThrowableOfType(
            SQLException.class,
            () -> {
              for (AnalyzedStatement statement : statements) {
                writer.execute(statement.sql());
              }
            });
    assertThat(failure.getMessage()).contains("was altered meanwhile");
    assertThat(query("SELECT name FROM pragma_table_info('pet')")).contains("owner");
  }

  @Test
  void identityColumnGivesIdsFromItsStartOn() throws Exception {
    execute(
        "CREATE TABLE n (id BIGINT GENERATED BY DEFAULT AS IDENTITY (START WITH 100), x TEXT);"
            + "INSERT INTO n (x) VALUES ('a'), ('b')");
    assertThat(query("SELECT id FROM n")).containsExactly("100", "101");

    execute("CREATE TABLE IF NOT EXISTS type (id INT GENERATED ALWAYS AS IDENTITY (START 50))");
    assertThat(query("SELECT name FROM sqlite_sequence")).containsExactly("n");
  }

  @Test
  void identityColumnMayBeginBelowOne() throws Exception {
    execute(
        "CREATE TABLE n (id INTEGER GENERATED BY DEFAULT AS IDENTITY (START WITH 0) PRIMARY KEY,"
            + " x);INSERT INTO n (x) VALUES ('a'), ('b')");
    execute(
        "CREATE TABLE \"m m\" (x, id INT NOT NULL GENERATED ALWAYS AS IDENTITY (START WITH -5))");
    execute("INSERT INTO \"m m\" (x) VALUES ('a'), ('b')");

    assertThat(query("SELECT id FROM n ORDER BY x")).containsExactly("0", "1");
    assertThat(query("SELECT id FROM \"m m\" ORDER BY x")).containsExactly("-5", "-4");
    assertThat(state("INSERT INTO \"m m\" VALUES ('c', -5)")).isEqualTo("23505");
  }

  @Test
  void addedUniqueKeyIsDroppedByItsName() throws Exception {
    execute("ALTER TABLE type ADD CONSTRAINT one_name UNIQUE (name)");
    assertThat(state("ALTER TABLE pet DROP CONSTRAINT one_name")).isEqualTo("42000");
    execute("ALTER TABLE pet DROP CONSTRAINT IF EXISTS one_name");
    assertThat(state("INSERT INTO type VALUES (3, 'cat')")).isEqualTo("23505");

    execute("ALTER TABLE type DROP CONSTRAINT \"One_Name\"");
    execute(
        "ALTER TABLE type ADD UNIQUE (name);"
            + "ALTER TABLE IF EXISTS type DROP CONSTRAINT IF EXISTS type_name_key");

    execute("INSERT INTO type VALUES (3, 'cat')");
  }

  @Test
  void constraintOfTheDefinitionGoesBeforeAnIndexOfItsName() throws Exception {
    execute("CREATE TABLE n (x, CONSTRAINT c CHECK (x > 0)); CREATE UNIQUE INDEX c ON n (x)");

    execute("ALTER TABLE n DROP CONSTRAINT IF EXISTS c");

    execute("INSERT INTO n VALUES (0)");
    assertThat(state("INSERT INTO n VALUES (0)")).isEqualTo("23505");
  }

  @Test
  void sequenceCounts() throws Exception {
    execute(
        "CREATE SEQUENCE IF NOT EXISTS seq START WITH 10 INCREMENT BY 5 MAXVALUE"
            + " 9223372036854775807 NO CYCLE");
    String next = analyzer.analyze("VALUES NEXT VALUE FOR seq").statements().get(0).sql();
    assertThat(query(next)).containsExactly("10");
    assertThat(query(next)).containsExactly("15");
    execute("CREATE SEQUENCE IF NOT EXISTS seq START WITH 10");
    assertThat(query(next)).containsExactly("20");
    execute("ALTER SEQUENCE seq RESTART WITH 1");
    assertThat(query(next)).containsExactly("1");
    execute("DROP SEQUENCE seq");
    assertThat(query("SELECT name FROM sqlite_schema WHERE name = 'seq'")).isEmpty();
    execute("DROP SEQUENCE IF EXISTS seq");
  }

  @Test
  void sequenceIsAlteredOnlyToWhatGivesEachNumberOnce() throws Exception {
    execute("CREATE SEQUENCE seq");
    assertThat(state("ALTER SEQUENCE seq INCREMENT BY 0")).isEqualTo("22023");
    assertThat(state("ALTER SEQUENCE seq INCREMENT BY 1.5")).isEqualTo("22023");
    assertThat(state("ALTER SEQUENCE seq RESTART WITH 9223372036854775808")).isEqualTo("22023");
    assertThatThrownBy(() -> execute("CREATE SEQUENCE down INCREMENT BY -1 MINVALUE 1 MAXVALUE 9"))
        .hasMessageContaining("a sequence that ends before");

    execute("ALTER SEQUENCE IF EXISTS seq RESTART WITH 100 INCREMENT BY -2");
    assertThat(query("SELECT next_val || ' ' || increment_by FROM seq")).containsExactly("100 -2");
  }

  @Test
  void defaultsOfOtherDatabasesGiveThePresentAndTexts() throws Exception {
    execute(
        "CREATE TABLE n (id INT GENERATED ALWAYS AS IDENTITY, a TIMESTAMP(6) WITH TIME ZONE DEFAULT"
            + " now() NOT NULL, b TIMESTAMP DEFAULT CURRENT_TIMESTAMP(6), c TIMESTAMP DEFAULT"
            + " LOCALTIMESTAMP, d TEXT DEFAULT 'x::y'::character varying NOT NULL, e TIMESTAMP)");
    execute("ALTER TABLE n ALTER e SET DEFAULT now()");
    execute("INSERT INTO n DEFAULT VALUES");

    assertThat(query("SELECT concat_ws(' ', length(a), length(b), length(c), d, length(e)) FROM n"))
        .containsExactly("19 23 19 x::y 19");
    assertThat(state("CREATE TABLE m (ok BOOLEAN DEFAULT 'f'::boolean)")).isEqualTo("42601");
  }

  @Test
  void conditionsOfAlterAreDecidedByTheSchema() throws Exception {
    execute("ALTER TABLE IF EXISTS nope ADD FOREIGN KEY (x) REFERENCES type");
    execute("ALTER TABLE IF EXISTS pet ADD CONSTRAINT fk FOREIGN KEY (type_id) REFERENCES type");
    for (int i = 0; i < 2; i++) {
      execute("ALTER TABLE IF EXISTS type ADD COLUMN IF NOT EXISTS legs DECIMAL(3, 1)");
      execute("ALTER TABLE type DROP COLUMN IF EXISTS name");
    }

    assertThat(query("SELECT name FROM pragma_table_info('type')")).containsExactly("id", "legs");
    assertThat(state("INSERT INTO pet VALUES (13, 3, 'Jewel')")).isEqualTo("23503");
    assertThat(state("ALTER TABLE nope DROP COLUMN IF EXISTS name")).isEqualTo("42P01");
    execute("ALTER TABLE type ADD IF NOT EXISTS legs INT, ADD tail INT");
    assertThat(query("SELECT name FROM pragma_table_info('type')"))
        .containsExactly("id", "legs", "tail");
  }

  @Test
  void cascadeDropsATableThatNothingRefersToAndDeletesNoOtherRows() throws Exception {
    execute("ALTER TABLE pet ADD FOREIGN KEY (type_id) REFERENCES type ON DELETE CASCADE");
    execute("CREATE VIEW pets AS SELECT * FROM pet");
    assertThatThrownBy(() -> execute("DROP TABLE type CASCADE"))
        .hasMessageContaining("drop pet first");
    assertThatThrownBy(() -> execute("DROP TABLE pet CASCADE"))
        .hasMessageContaining("drop pets first");

    execute(
        "DROP VIEW pets; DROP TABLE IF EXISTS pet CASCADE; DROP TABLE type IF EXISTS CASCADE;"
            + "DROP TABLE IF EXISTS nope CASCADE");
    assertThat(query("SELECT name FROM sqlite_schema WHERE name IN ('pet', 'type')")).isEmpty();
  }

  @Test
  void dropOfAMissingSequenceSparesATableThatCameAfterItsTranslation() throws Exception {
    List<AnalyzedStatement> drop = analyzer.analyze("DROP SEQUENCE IF EXISTS late").statements();
    execute("CREATE TABLE late (id INTEGER PRIMARY KEY); INSERT INTO late VALUES (1)");

    execute(drop);

    assertThat(query("SELECT id FROM late")).containsExactly("1");
  }

  @Test
  void cascadeNoticesATableAndItsChildThatCameAfterItsTranslation() throws Exception {
    List<AnalyzedStatement> drop =
        analyzer.analyze("DROP TABLE IF EXISTS owner CASCADE").statements();
    execute("CREATE TABLE owner (id INTEGER PRIMARY KEY); INSERT INTO owner VALUES (1)");
    execute(
        "CREATE TABLE visit (id REFERENCES Owner ON DELETE CASCADE); INSERT INTO visit VALUES (1)");

    assertThatThrownBy(() -> execute(drop)).hasMessageContaining("a new foreign key refers to");
    assertThat(query("SELECT id FROM visit")).containsExactly("1");
  }

  /**
   * SQLite 3.55 refuses the orphan, so with it a replay would lose a write that was acknowledged.
   */
  @Test
  void sqliteStillAcceptsTheOrphansThatALogMayHold() throws Exception {
    execute(
        "CREATE TABLE tree (id INTEGER PRIMARY KEY, parent REFERENCES tree ON DELETE SET NULL)");
    execute("REPLACE INTO tree VALUES (1, 99)");
    assertThat(query("SELECT parent FROM tree")).containsExactly("99");
  }

  @Test
  void numbersAreTakenInValuesDefaultsAndTriggers() throws Exception {
    execute(
        "CREATE SEQUENCE seq;CREATE TABLE message (id BIGINT NOT NULL DEFAULT nextval('SEQ'), x"
            + " TEXT PRIMARY KEY);CREATE TABLE log (id INT DEFAULT (nextval('seq')), x TEXT)");
    execute("INSERT INTO message (x) VALUES ('a'), ('b')");
    execute("INSERT INTO message VALUES (NEXT VALUE FOR seq, 'c')");
    execute("INSERT INTO log (x) SELECT x FROM message");
    execute("UPDATE message SET id = nextval('public.\"seq\"'::regclass) WHERE x = 'a'");
    assertThat(query("SELECT id FROM message ORDER BY x")).containsExactly("7", "2", "3");
    assertThat(query("SELECT id FROM log ORDER BY x")).containsExactly("4", "5", "6");

    assertThat(state("INSERT INTO message (x) VALUES ('d'), ('c')")).isEqualTo("23505");
    assertThat(query("SELECT next_val FROM seq")).containsExactly("8");
  }

  @Test
  void queriesThatDoMoreTakeNoNumbers() throws Exception {
    execute("CREATE SEQUENCE seq");
    StatementException refused =
        catchThrowableOfType(
            StatementException.class,
            () -> analyzer.analyze("SELECT nextval('seq'), name FROM pet"));
    assertThat(refused.error().sqlState()).isEqualTo(Refusal.UNSUPPORTED);
    AnalyzedStatement next = analyzer.analyze("SELECT nextval('seq') AS id").statements().get(0);
    assertThat(next.writes()).isTrue();
    assertThat(next.columns().get(0).label()).isEqualTo("id");
  }

  @Test
  void sequenceIsMeantByItsWholeName() throws Exception {
    execute("CREATE SEQUENCE seq;CREATE SEQUENCE \"my seq\" START WITH 7;CREATE TABLE n (id INT)");
    execute("INSERT INTO n VALUES (nextval('my seq'))");
    assertThat(query("SELECT id FROM n")).containsExactly("7");
  }

  @Test
  void nobodyCallsNextvalWhileItTakesANumber() throws Exception {
    execute("CREATE SEQUENCE seq");
    execute(
        "CREATE TRIGGER again AFTER UPDATE ON seq BEGIN SELECT nextval('seq') FROM type; END;"
            + "CREATE TABLE message (id BIGINT DEFAULT nextval('seq'), x TEXT)");
    SQLException failure =
        catchThrowableOfType(
            SQLException.class, () -> execute("INSERT INTO message (x) VALUES ('a')"));
    assertThat(failure.getMessage()).contains("nextval() was called by a trigger of a sequence");
    execute("DROP TRIGGER again");
    execute("INSERT INTO message (x) VALUES ('a')");
    assertThat(query("SELECT id FROM message")).containsExactly("1");
  }
}
