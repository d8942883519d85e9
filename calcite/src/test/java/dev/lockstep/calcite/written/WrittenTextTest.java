package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.file.PlainFile;
import dev.lockstep.sql.file.PlainFileMode;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class WrittenTextTest {
  private static final String SALE =
      "CREATE TABLE sale (id SERIAL PRIMARY KEY, shop VARCHAR(9), amount DECIMAL(10,2))";
  private static final String TAKINGS =
      "CREATE VIEW takings AS SELECT shop, sum(amount) * 1.19 AS gross FROM sale GROUP BY shop";
  private static final String BY_SHOP = "CREATE UNIQUE INDEX by_shop ON sale (lower(shop))";

  @TempDir Path directory;
  private Database db;

  @BeforeEach
  void open() throws Exception {
    db = Database.inStandardMode(directory.resolve("db"));
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          create table if not exists main.x(a date /* it's due */) | CREATE TABLE x(a date /* it's due */)
          CREATE TABLE x AS SELECT amount FROM sale | CREATE TABLE x ("amount" DECIMAL(10,2))
          CREATE OR REPLACE VIEW x (n) AS SELECT amount::int FROM sale | CREATE VIEW x (n) AS SELECT amount::int FROM sale
          CREATE INDEX ON sale USING btree (lower(shop)) | CREATE INDEX `sale_lower_idx` ON sale USING btree (lower(shop))
          create trigger main.x update on sale begin select new.amount * 2; end | CREATE TRIGGER x update on sale begin select new.amount * 2; end
          """)
  void definitionComesBackWithSqlitesBeginning(String create, String text) throws Exception {
    db.run(SALE);
    db.run(create);
    assertThat(db.texts()).containsExactly(SALE, text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          (k SERIAL PRIMARY KEY) | ADD d DATE DEFAULT now() | (k SERIAL PRIMARY KEY, d DATE DEFAULT now())
          (k SERIAL, a INT, PRIMARY KEY (k)) | DROP a | (k SERIAL, PRIMARY KEY (k))
          (k UUID, PRIMARY KEY (k)) | DROP PRIMARY KEY | (k UUID NOT NULL)
          (b BOOL DEFAULT 'yes') | ALTER b SET NOT NULL | (b BOOL DEFAULT 'yes' NOT NULL)
          (b BOOL DEFAULT 'yes') | ALTER b DROP DEFAULT | (b BOOL)
          (b BOOL DEFAULT 'yes') | ALTER b TYPE INT | (b INT DEFAULT 1)
          (d DATE) | ALTER d SET DEFAULT CURRENT_DATE + 7 | (d DATE DEFAULT (CURRENT_DATE + 7))
          (a DEC(5,2)) | ADD CHECK (a * 2 < 9), ADD b INT | (a DEC(5,2), b INT, CHECK (a * 2 < 9))
          (a INT DEFAULT 1.2) | ALTER a SET DEFAULT 1.4 | (a INT DEFAULT 1.4)
          (a, b) | ALTER a TYPE DATE | (a DATE, b)
          (date DATE CHECK (t.date > DATE '2020-01-01')) | RENAME date TO "a b" | ("a b" DATE CONSTRAINT t_date_check CHECK (t."a b" > date '2020-01-01'))
          (a INT UNIQUE, FOREIGN KEY (a) REFERENCES t (a)) | RENAME a TO b | (b INT CONSTRAINT t_a_key UNIQUE, CONSTRAINT t_a_fkey FOREIGN KEY (b) REFERENCES t (b))
          """)
  void textFollowsAlterTable(String before, String action, String after) throws Exception {
    db.run("CREATE TABLE t " + before);
    db.run("ALTER TABLE t " + action);
    assertThat(db.texts()).containsExactly("CREATE TABLE t " + after);
  }

  @Test
  void serialWithoutItsKeyShowsItsSequence() throws Exception {
    db.run("CREATE TABLE t (k SERIAL, PRIMARY KEY (k))");
    db.run("ALTER TABLE t DROP PRIMARY KEY");
    assertThat(db.texts())
        .containsExactly(
            "CREATE TABLE \"t_k_seq\" (next_val BIGINT NOT NULL, increment_by BIGINT NOT NULL)",
            "CREATE TABLE t (k /* OWNS SEQUENCE t_k_seq */ INT NOT NULL DEFAULT"
                + " (nextval('t_k_seq')))");
  }

  /** In the definitions, $T stands for the renamed table and $C for its renamed column. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "VIEW x AS SELECT $T.$C * 2 AS a, u.a AS t FROM main.$T, u ORDER BY a",
        "VIEW x AS SELECT $C AS k, $C * 2, (SELECT -a FROM u), EXISTS (SELECT -$C FROM w) AS c FROM"
            + " $T ORDER BY $C",
        "VIEW x AS SELECT t.a * u.$C AS n FROM u AS t JOIN $T AS u ON u.$C > 0",
        "VIEW x AS WITH t AS (SELECT $C * 2 AS a FROM main.$T) SELECT t.a FROM t",
        "VIEW x AS SELECT $T.b, $C::text AS s FROM $T FETCH FIRST 2 ROWS ONLY",
        "VIEW x AS SELECT $C AS k FROM $T QUALIFY rank() OVER (ORDER BY $C) = 1",
        "VIEW x AS SELECT $C AS k, lpad(sum($C)::text, 9) AS s FROM $T GROUP BY ROLLUP ($C)",
        "INDEX x ON $T (($C * 2)) WHERE $C > 1",
        "TABLE x (a DECIMAL(5,2) REFERENCES $T ($C), t DATE)",
        "TRIGGER x AFTER UPDATE OF b, $C ON $T BEGIN UPDATE u SET a = a + new.$C / 3; END",
        "TRIGGER x AFTER INSERT ON u BEGIN INSERT INTO $T (b, $C) VALUES (1, new.a / 3) ON CONFLICT"
            + " ($C) DO UPDATE SET $C = excluded.$C * 2; DELETE FROM $T WHERE $C < 0; END"
      })
  void renamingReachesOnlyTheNamesThatMeanTheObject(String definition) throws Exception {
    db.run("CREATE TABLE t (a DEC(5,2) UNIQUE, b INT); CREATE TABLE u (a INT); CREATE TABLE w (z)");
    db.run("CREATE " + definition.replace("$T", "t").replace("$C", "a"));
    db.run("ALTER TABLE t RENAME a TO fee; ALTER TABLE t RENAME TO bill");
    assertThat(db.text("x"))
        .isEqualTo("CREATE " + definition.replace("$T", "bill").replace("$C", "fee"));
  }

  @Test
  void viewKeepsTheNamesOfItsColumns() throws Exception {
    db.run(
        "CREATE TABLE t (a INT, b INT); CREATE VIEW x AS SELECT a FROM t; CREATE VIEW y AS SELECT"
            + " t.* FROM t");
    db.run("ALTER TABLE t RENAME a TO fee; ALTER TABLE t RENAME TO bill");

    assertThat(db.text("x")).isEqualTo("CREATE VIEW x AS SELECT fee AS a FROM bill");
    assertThat(db.text("y"))
        .isEqualTo("CREATE VIEW y AS SELECT bill.fee AS \"a\", bill.\"b\" FROM bill");
  }

  @Test
  void upsertOfATriggerStillWorksAfterItsTableIsRenamed() throws Exception {
    db.runWithoutTexts(
        """
        CREATE TABLE t (k INT UNIQUE, v INT); CREATE TABLE u (v INT);
        CREATE TRIGGER latest AFTER INSERT ON u BEGIN
          INSERT INTO t VALUES (1, new.v) ON CONFLICT (k) DO UPDATE SET v = excluded.v;
        END
        """);
    db.run("ALTER TABLE t RENAME TO newest");
    db.run("INSERT INTO u VALUES (1), (2)");
    assertThat(db.query("SELECT v FROM newest")).containsExactly("2");
  }

  @Test
  void triggerKeepsItsTextWhenItsViewIsReplaced() throws Exception {
    String trigger =
        "CREATE TRIGGER put INSTEAD OF INSERT ON takings BEGIN INSERT INTO sale (shop, amount)"
            + " VALUES (upper(new.shop), new.gross / 1.19); END";
    db.run(SALE + ";" + TAKINGS + ";" + trigger);
    db.run(TAKINGS.replace("CREATE", "CREATE OR REPLACE"));
    assertThat(db.texts()).containsExactly(SALE, TAKINGS, trigger);
  }

  @Test
  void commentsAppearInTheText() throws Exception {
    db.run(SALE + "; COMMENT ON TABLE sale IS 'all'; COMMENT ON COLUMN sale.id IS 'key'");
    assertThat(db.text("sale"))
        .isEqualTo(SALE.replace("(id", "( /* COMMENT all */id /* COMMENT key */"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM sqlite_master",
        "SELECT * FROM sqlite_master ORDER BY rowid",
        "SELECT m.*, 1 FROM main.\"SQLITE_SCHEMA\" m WHERE m.rootpage > 0",
        "SELECT sqlite_schema.SQL, rowid FROM sqlite_schema",
        "SELECT (SELECT sql FROM sqlite_schema WHERE name = 'sale')",
        "SELECT sql FROM sqlite_master UNION ALL SELECT sql FROM sqlite_temp_master",
        "SELECT s.sql FROM sqlite_schema s, pragma_table_info(s.name) WHERE sql LIKE '%SERIAL%'"
      })
  void queriesOfTheSchemaSeeTheText(String query) throws Exception {
    db.run(SALE);
    assertThat(db.query(query)).anyMatch(row -> row.contains(SALE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT sql FROM sqlite_schema AS stored_schema",
        "WITH sqlite_schema AS (SELECT 1 AS sql) SELECT sql FROM sqlite_schema"
      })
  void otherQueriesStayAsTheyAre(String query) throws Exception {
    db.run(SALE);
    assertThat(db.analyze(query).statements().get(0).sql()).isEqualTo(query);
  }

  @Test
  void changeWithoutANewTextLeavesNoStaleOne() throws Exception {
    db.run(SALE);
    db.runWithoutTexts("ALTER TABLE sale ADD note TEXT");
    assertThat(db.text("sale")).contains("note TEXT");
  }

  @Test
  void createThatDoesNothingChangesNoText() throws Exception {
    db.run(SALE);
    Analysis late = db.analyze("CREATE INDEX IF NOT EXISTS by_shop ON sale (upper(shop))");
    db.run(BY_SHOP);
    db.apply(late);
    db.run("CREATE TABLE IF NOT EXISTS sale (other DATE)");
    assertThat(db.texts()).containsExactly(SALE, BY_SHOP);
  }

  @Test
  void droppedObjectsLeaveNoTexts() throws Exception {
    db.run(SALE + ";" + BY_SHOP + "; ALTER TABLE sale ADD note TEXT; DROP TABLE sale");
    assertThat(db.queryFile("SELECT * FROM " + WrittenTexts.TABLE)).isEmpty();
  }

  @Test
  void olderTablesLoseTheirTypeChecksWithTheFirstDefinition() throws Exception {
    db.runWithoutTexts("CREATE TABLE old (due DATE NOT NULL, n INT)");
    db.run(SALE);
    assertThat(db.text("old")).isEqualTo("CREATE TABLE old (due DATE NOT NULL, n INT)");
  }

  @Test
  void switchKeepsTheDefinitionsOfSqlitesMode() throws Exception {
    try (Database filled = new Database(directory.resolve("filled"))) {
      filled.run(SALE.replace("SERIAL", "INT") + ";" + TAKINGS + ";" + BY_SHOP);
      filled.run("INSERT INTO sale VALUES (1, 'a', 10)");
      List<String> before = filled.texts();
      filled.run(SqlMode.SWITCH);
      assertThat(filled.texts()).containsExactlyInAnyOrderElementsOf(before);
      filled.run("ALTER TABLE sale ALTER amount TYPE DECIMAL(10,3)");
      assertThat(filled.query("SELECT gross FROM takings")).containsExactly("11.9");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void textsSurviveAPlainFile(boolean unchanged) throws Exception {
    Path file = directory.resolve("exported");
    try (Database exported = Database.inStandardMode(file)) {
      exported.run(SALE + ";" + TAKINGS + ";" + BY_SHOP);
    }
    PlainFile.make(file);
    if (unchanged) {
      PlainFileMode.restoreUnchanged(file);
    } else {
      PlainFileMode.restore(file);
    }
    try (Database restored = new Database(file)) {
      assertThat(restored.texts()).containsExactlyInAnyOrder(SALE, TAKINGS, BY_SHOP);
    }
  }
}
