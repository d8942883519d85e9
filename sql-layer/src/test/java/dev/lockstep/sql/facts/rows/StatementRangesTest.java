package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.rows.ChangeCapture.Effects;
import dev.lockstep.sql.facts.rows.Database.Call;
import dev.lockstep.sql.pipeline.statement.RowLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Examples of ranges, written as {@link KeyRange#toString} does: an open range ends with a question
 * mark. The parameters of a statement are 1, 2, 3 and so on.
 */
class StatementRangesTest {
  private static final String SCHEMA =
      """
      CREATE TABLE store (id INT PRIMARY KEY, tax, total)
      CREATE TABLE person (id INTEGER PRIMARY KEY AUTOINCREMENT, mail TEXT COLLATE NOCASE UNIQUE, name)
      CREATE TABLE sale (store INT REFERENCES store, id INT, buyer INT REFERENCES person, note, PRIMARY KEY (store, id))
      CREATE INDEX sale_buyer ON sale (buyer DESC)
      CREATE TABLE line (store INT, sale INT, n INT, amount, PRIMARY KEY (store, sale, n), FOREIGN KEY (store, sale) REFERENCES sale ON DELETE CASCADE)
      CREATE TABLE setting (value, name TEXT PRIMARY KEY) WITHOUT ROWID
      CREATE TABLE job (id INTEGER PRIMARY KEY, state INT, worker)
      CREATE TABLE period (id INTEGER PRIMARY KEY, first, last, CHECK (first <= last))
      INSERT INTO period VALUES (1, 1, 9)
      CREATE INDEX job_state ON job (state)
      CREATE TABLE journal (store INT, note)
      CREATE TRIGGER counted AFTER INSERT ON journal BEGIN UPDATE store SET total = total + 1 WHERE id = new.store; END
      CREATE VIEW purchase AS SELECT store, sale.id, name FROM sale JOIN person ON person.id = buyer
      CREATE VIRTUAL TABLE words USING fts5 (word)
      CREATE TABLE post (id INTEGER PRIMARY KEY, topic INT, UNIQUE (topic, id))
      CREATE TRIGGER posted AFTER INSERT ON post WHEN new.topic = 0 BEGIN INSERT INTO job (id) VALUES (new.id); END
      CREATE TABLE label (a, b, c, d, PRIMARY KEY (d, c, b, a)) WITHOUT ROWID
      INSERT INTO label VALUES (-1, 2.5, 'it''s, x', X'0A')
      INSERT INTO store VALUES (1, 0, 0), (2, 0, 0)
      INSERT INTO person VALUES (7, 'Ann', 'a'), (8, 'Bob', 'b')
      INSERT INTO sale VALUES (1, 2, 7, ''), (1, 3, 8, '')
      INSERT INTO line VALUES (1, 2, 1, 5)
      INSERT INTO setting VALUES (0, 'a')
      INSERT INTO job VALUES (4, 1, NULL), (5, 1, NULL)
      """;

  private static Database database;

  @BeforeAll
  static void open(@TempDir Path directory) throws SQLException {
    database = new Database(directory.resolve("db"), SCHEMA.lines().toList());
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT * FROM person WHERE id = ?                           | person(id=1)
          SELECT * FROM person WHERE id = '12'                        | person(id=12)
          SELECT * FROM person WHERE id = -5000000000                 | person(id=-5000000000)
          SELECT * FROM person WHERE id > 1.5 AND id <= ? + 8         | person(id=(1.5..9])
          SELECT * FROM person WHERE id < ? ORDER BY id DESC          | person(id=[..1))
          SELECT * FROM person WHERE id IN (?, ?, 9)                  | person(id=1) person(id=2) person(id=9)
          SELECT * FROM person WHERE mail = 'ANN' OR id = ?           | person(id=1) person(mail=ann)
          SELECT * FROM person WHERE mail = ?                         | person(mail=1)
          SELECT * FROM person WHERE name = ?                         | person()
          SELECT * FROM person WHERE id = abs(?)                      | person()?
          SELECT max(id) FROM sale WHERE store = ?                    | sale(store=1)
          SELECT * FROM sale WHERE store = ? AND id BETWEEN ? AND ?   | sale(store=1 id=[2..3])
          SELECT * FROM sale WHERE buyer >= ? AND buyer < ?           | sale(buyer=[1..2))
          SELECT value FROM setting WHERE name = 'a'                  | setting(name=a)
          SELECT * FROM purchase WHERE store = ? AND id = ?           | person()? sale(store=1 id=2)
          SELECT tax FROM store WHERE id = ? UNION SELECT worker FROM job WHERE id = ? | job(id=2) store(id=1)
          SELECT * FROM json_each(?)                                  | ""
          INSERT INTO sale VALUES (?, ?, ?, ?)                        | person(id=3) sale(store=1 id=2) store(id=1)
          INSERT INTO person (mail) VALUES (NULL)                     | ""
          INSERT INTO journal VALUES (?, ?)                           | store(id=1)
          INSERT INTO post (topic) VALUES (?)                         | job()?
          DELETE FROM sale WHERE store = ? AND id = ?                 | line(store=1 sale=2) sale(store=1 id=2)
          DELETE FROM sale WHERE buyer = ?                            | line()? sale(buyer=1)
          """)
  void readsFollowFromTheParameters(String sql, String reads) throws SQLException {
    assertThat(shown(reads(sql))).isEqualTo(reads);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT * FROM purchase WHERE store = ?      | person(id=7) person(id=8) sale(store=1)
          SELECT * FROM purchase WHERE store = 2      | sale(store=2)
          SELECT (SELECT sum(amount) FROM line WHERE store = s.store AND sale = s.id) FROM sale s WHERE buyer = 7 | line(store=1 sale=2) sale(buyer=7)
          DELETE FROM sale WHERE buyer = 7           | line(store=1 sale=2) sale(buyer=7)
          SELECT * FROM sale WHERE store = ? ORDER BY id LIMIT 1      | sale(store=1 id=[..2])
          SELECT * FROM sale WHERE store = ? ORDER BY id DESC LIMIT ? | sale(store=1 id=[2..])
          SELECT * FROM sale WHERE store = ? ORDER BY id LIMIT 3      | sale(store=1)
          SELECT * FROM sale WHERE store = ? ORDER BY id NULLS LAST LIMIT 1 | sale(store=1)
          SELECT * FROM sale WHERE store = ? ORDER BY id DESC NULLS FIRST | sale(store=1)
          SELECT * FROM sale WHERE store = ? AND note = 1 ORDER BY id LIMIT 1 | sale(store=1)
          SELECT * FROM job WHERE state = ? ORDER BY id LIMIT 1       | job(id=[..4] state=1)
          SELECT * FROM job WHERE state = ? LIMIT 1                   | job(state=1)
          SELECT * FROM job ORDER BY id LIMIT 1 OFFSET ?              | job(id=[..5])
          SELECT * FROM job ORDER BY id LIMIT 2 OFFSET -1             | job()
          SELECT * FROM sale WHERE store = ? ORDER BY id LIMIT 1 OFFSET 0 | sale(store=1 id=[..2])
          SELECT * FROM job WHERE id > ? AND id < 9 ORDER BY id LIMIT 1 | job(id=(1..4])
          SELECT count(worker) FROM (SELECT * FROM job ORDER BY id LIMIT ?) | job(id=[..4])
          UPDATE job SET state = 2 WHERE id = (SELECT id FROM job WHERE state = ? ORDER BY id LIMIT 1) | job(id=[..4] state=1)
          DELETE FROM job WHERE id IN (SELECT id FROM job ORDER BY id LIMIT ?) | job(id=[..4])
          UPDATE store SET tax = (SELECT max(id) FROM job) WHERE id = ? | job(id=[5..]) store(id=1)
          SELECT max(id) FROM job                                     | job(id=[5..])
          """)
  void lookupsResolveOpenRanges(String sql, String reads) throws SQLException {
    Call call = call(sql);
    assertThat(shown(database.ranges(call).reads(call.rows(), database.writer))).isEqualTo(reads);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT * FROM store                                  | ""                         | ""
          INSERT INTO sale VALUES (?, 9, 7, '')                | sale(store=1 id=9 buyer=7) | sale(rowid=[3..] store=1 id=9 buyer=7)
          INSERT INTO job VALUES (?, ?, ?)                     | job(id=1 state=2)          | job(id=1 state=2)
          INSERT INTO job (state) VALUES (?)                   | job(state=1)               | job(id=[6..] state=1)
          UPDATE store SET total = 1 WHERE id = ?              | store(id=1)                | store(id=1)
          UPDATE store SET total = 1 WHERE id = 9              | store(id=9)                | ""
          UPDATE sale SET note = 1 WHERE buyer = 8             | sale(buyer=8)              | sale(rowid=2 store=1 id=3 buyer=8)
          UPDATE job SET state = 2 WHERE id = (SELECT min(id) FROM job WHERE state = ?) | job() | job(id=4 state=1) job(id=4 state=2)
          UPDATE job SET id = ? WHERE id = 4                   | job(id=1) job(id=4)        | job(id=1 state=1) job(id=4 state=1)
          REPLACE INTO setting VALUES (?, 'a')                 | setting(name=a)            | setting(name=a)
          INSERT INTO store VALUES (?, 0, 0) ON CONFLICT DO UPDATE SET tax = 1 | store(id=1) | store(rowid=1 id=1)
          DELETE FROM sale WHERE store = ? AND id = ?          | line(store=1 sale=2) sale(store=1 id=2) | line(rowid=1 store=1 sale=2 n=1) sale(rowid=1 store=1 id=2 buyer=7)
          DELETE FROM job                                      | job()                      | job()
          """)
  void changesAreCoarseWithoutExecutionAndExactWithIt(String sql, String coarse, String exact)
      throws SQLException {
    Call call = call(sql);
    assertThat(shown(database.ranges(call).coarseChanges(call.rows()))).isEqualTo(coarse);
    assertThat(shown(database.effects(call, true).changes())).isEqualTo(exact);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT tax FROM store WHERE id = 1        | UPDATE store SET total = total + 1 WHERE id = 1 | false
          SELECT total FROM store WHERE id = 1      | UPDATE store SET total = total + 1 WHERE id = 1 | true
          UPDATE store SET tax = 1 WHERE id = 1     | UPDATE store SET total = 1 WHERE id = 1         | false
          UPDATE store SET total = 2 WHERE id = 1   | UPDATE store SET total = 1 WHERE id = 1         | true
          UPDATE store SET tax = tax WHERE id = 1   | UPDATE store SET tax = tax WHERE id = 1         | true
          INSERT INTO sale VALUES (1, 8, 7, 0)      | UPDATE store SET total = 1 WHERE id = 1         | false
          INSERT INTO sale VALUES (1, 8, 7, 0)      | UPDATE person SET mail = 1 WHERE id = 7         | false
          INSERT INTO sale VALUES (2, 8, 7, 0)      | DELETE FROM store WHERE id = 2                  | true
          INSERT INTO sale VALUES (1, 8, 7, 0)      | INSERT INTO sale VALUES (1, 9, 7, 0)            | false
          INSERT INTO sale VALUES (1, 8, 7, 0)      | INSERT INTO sale VALUES (1, 8.0, 8, 0)          | true
          INSERT INTO job (state) VALUES (1)        | INSERT INTO job (state) VALUES (1)              | false
          REPLACE INTO setting VALUES (1, 2)        | REPLACE INTO setting VALUES (2, 2)              | true
          INSERT INTO store VALUES (random(), 0, 0) | INSERT INTO store VALUES (3, 0, 0)              | false
          UPDATE period SET first = 5 WHERE id = 1  | UPDATE period SET last = 3 WHERE id = 1         | true
          SELECT count(*) FROM job                  | UPDATE job SET worker = 1 WHERE id = 4          | false
          """)
  void statementDependsOnAWriteOfItsRowsAndColumns(String sql, String write, boolean depends)
      throws SQLException {
    List<KeyRange> reads = database.effects(call(sql), true).reads();
    List<KeyRange> changes = database.effects(call(write), true).changes();
    assertThat(Database.overlap(reads, changes)).isEqualTo(depends);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE other (x)",
        "PRAGMA user_version",
        "SAVEPOINT a",
        "SELECT * FROM words",
        "INSERT INTO words VALUES (1)",
        "SELECT * FROM pragma_table_info('job')",
        "SELECT * FROM sqlite_schema",
        "SELECT * FROM sqlite_sequence",
        "INSERT INTO person (name) SELECT seq FROM sqlite_sequence",
        "DELETE FROM sqlite_sequence",
        "SELECT last_insert_rowid()",
        "SELECT * FROM missing"
      })
  void statementBeyondRowsIsOpaque(String sql) throws SQLException {
    assertThat(database.analyzer.ranges(sql).isOpaque()).isTrue();
    assertThat(reads(sql)).containsExactly(KeyRange.EVERYTHING);
  }

  @ParameterizedTest
  @CsvSource({
    "person, mail, LIKE 'Ca%'",
    "person, mail, LIKE 'ca_%' ORDER BY mail DESC",
    "setting, name, GLOB 'ca*'"
  })
  void literalPrefixReadsItsTextsAndBlobs(String table, String column, String condition)
      throws SQLException {
    List<KeyRange> reads =
        reads("SELECT * FROM %s WHERE %s %s".formatted(table, column, condition));

    for (String text : List.of("cat", "Bat", "cb", "z")) {
      for (Object value : List.of(text, text.getBytes(StandardCharsets.UTF_8))) {
        Call insert = Call.of("INSERT INTO %s (%s) VALUES (?)".formatted(table, column), value);
        assertThat(Database.overlap(reads, database.effects(insert, true).changes()))
            .as("%s", insert)
            .isEqualTo(text.equals("cat"));
      }
    }
  }

  @Test
  void skippedNullsDoNotCountTowardsALimit() throws SQLException {
    Call call = call("SELECT id FROM job WHERE state IS NOT NULL ORDER BY state LIMIT 1");
    database.mark();
    database.run(call("INSERT INTO job (state) VALUES (NULL)"));
    List<KeyRange> reads = database.ranges(call).reads(call.rows(), database.writer);
    database.undo();

    assertThat(shown(reads)).isEqualTo("job(state=(..1])");
  }

  @Test
  void batchReadsBeyondTheLimitOfItsFirstExecution() throws SQLException {
    String sql = "DELETE FROM job WHERE id IN (SELECT id FROM job ORDER BY id LIMIT ?)";
    Call batch = new Call(sql, List.of(new Object[] {1L}, new Object[] {1L}));

    assertThat(shown(database.ranges(batch).reads(batch.rows(), database.writer)))
        .isEqualTo("job()");
  }

  @Test
  void drawnKeyIsAPoint() throws Exception {
    for (String table : List.of("job", "person")) {
      String sql = "INSERT INTO " + table + " DEFAULT VALUES";
      KeyedInsert insert =
          database
              .analyzer
              .rowAccess(database.analyzer.analyze(sql).statements().get(0))
              .keyedInsert();
      Call exact = Call.of(insert.sql(), 20);
      FlooredInsert floored =
          database.analyzer.floored(database.analyzer.analyze(sql).statements().get(0), true);
      Call atLeast = Call.of(floored.call(Call.of(sql).rows(), 20).sql(), 20);

      assertThat(shown(database.ranges(exact).reads(exact.rows()))).isEqualTo(table + "(id=20)");
      assertThat(shown(database.ranges(atLeast).reads(exact.rows()))).isEqualTo(table + "(id=20)");
      assertThat(shown(database.ranges(exact).coarseChanges(exact.rows()))).contains("(id=20 ");
      assertThat(shown(database.ranges(atLeast).coarseChanges(exact.rows())))
          .contains("(id=[20..] ");
      assertThat(shown(database.effects(atLeast, true).changes())).contains("(id=20 ");
      assertThat(database.ranges(exact).appendedTables(exact.rows())).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"(?, ?)", "(?, (SELECT tax FROM store WHERE id = ?))"})
  void aLongerInsertDoesNotDecodeItsParametersMoreOften(String row) throws SQLException {
    assertThat(decodings(row, 100)).isEqualTo(decodings(row, 10));
  }

  private static int decodings(String row, int count) throws SQLException {
    AtomicInteger decodings = new AtomicInteger();
    List<Object[]> encoded =
        new AbstractList<>() {
          @Override
          public Object[] get(int index) {
            decodings.incrementAndGet();
            return LongStream.range(100, 100 + 2L * count).boxed().toArray();
          }

          @Override
          public int size() {
            return 1;
          }
        };
    Call insert =
        new Call(
            "INSERT INTO job (id, state) VALUES " + row + (", " + row).repeat(count - 1), encoded);
    StatementRanges ranges = database.ranges(insert);

    assertThat(ranges.reads(encoded)).isNotEmpty();
    assertThat(ranges.appendedTables(encoded)).isEmpty();
    assertThat(database.effects(insert, true).rowCount()).isEqualTo(count);
    return decodings.get();
  }

  @Test
  void chosenRowidDependsOnTheEndOfItsTable() throws SQLException {
    Call insert = Call.of("INSERT INTO job VALUES (?, 1, 1)", (Object) null);
    Effects effects = database.effects(insert, true);

    assertThat(database.ranges(insert).appendedTables()).containsExactly("job");
    assertThat(shown(effects.tableEnds())).isEqualTo("job(id=[6..])");
    assertThat(effects.reads()).isEmpty();
    assertThat(effects.rowCount()).isEqualTo(1);
  }

  @Test
  void ignoredRowWithAGivenKeyRaisesTheCounter() throws SQLException {
    Call insert = call("INSERT INTO person VALUES (100, 'Ann', '') ON CONFLICT (mail) DO NOTHING");

    assertThat(database.effects(insert, true).changes())
        .singleElement()
        .matches(KeyRange::isCounter);
  }

  @Test
  void largeBatchIsItsHull() throws SQLException {
    List<Object[]> rows = LongStream.range(100, 300).mapToObj(id -> new Object[] {id}).toList();
    Effects effects = database.effects(new Call("INSERT INTO job VALUES (?, 3, 0)", rows), true);

    assertThat(shown(effects.reads())).isEqualTo("job(id=[100..299])");
    assertThat(shown(effects.changes())).isEqualTo("job(id=[100..299] state=3)");
  }

  @Test
  void manyRowsInOneTextAreTheirHull() throws SQLException {
    String rows =
        LongStream.range(10, 2_010)
            .mapToObj(id -> "(" + id + ", 3, 0)")
            .collect(Collectors.joining(", "));
    Effects effects = database.effects(call("INSERT INTO job VALUES " + rows), true);

    assertThat(shown(effects.changes())).isEqualTo("job(id=[10..2009] state=3)");
    assertThat(effects.rowCount()).isEqualTo(2_000);
  }

  @Test
  void captureLeavesTheCountersOfTheSessionAlone() throws SQLException {
    Call insert = call("INSERT INTO job (state) VALUES (abs(1)), (abs(2))");
    ChangeCapture capture = database.capture;
    database.mark();

    capture.begin(database.ranges(insert), insert.rows());
    database.run(insert);
    capture.afterRun();
    capture.finish(false);

    assertThat(database.writer.changes()).isEqualTo(2);
    assertThat(database.writer.lastInsertRowid()).isEqualTo(7);
    database.undo();
  }

  @Test
  void statementTouchesTheTablesOfItsTriggers() throws SQLException {
    StatementRanges insert = database.analyzer.ranges("INSERT INTO journal VALUES (1, 1)");

    assertThat(Stream.of("journal", "store", "job").filter(insert::touches))
        .containsExactly("journal", "store");
  }

  @Test
  void longListIsItsHull() throws SQLException {
    assertThat(shown(reads("SELECT * FROM job WHERE id IN (?" + ", ?".repeat(2_999) + ")")))
        .isEqualTo("job(id=[1..3000])");
  }

  @Test
  void rowsAreFoundByTheirKeys() throws SQLException {
    List<KeyRange> sales =
        database.analyzer.rowRanges(
            "Sale", List.of(new Object[] {2L}, new Object[] {9L}), database.writer);
    List<KeyRange> settings =
        database.analyzer.rowRanges("setting", Call.of("", "a").rows(), database.writer);

    assertThat(shown(sales)).isEqualTo("sale(rowid=2 store=1 id=3 buyer=8)");
    assertThat(shown(settings)).isEqualTo("setting(name=a)");
  }

  @Test
  void rowsAreFoundByTheKeysOfForUpdate() throws Exception {
    for (String table : List.of("label", "line")) {
      String sql = "SELECT * FROM " + table + " FOR UPDATE";
      RowLock.Key key = database.analyzer.analyze(sql).statements().get(0).lock().keys().get(0);
      Object value;
      try (ResultSet row =
          database
              .writer
              .prepare("SELECT " + key.unqualified() + " FROM " + table)
              .executeQuery()) {
        value = row.getObject(1);
      }

      assertThat(database.analyzer.rowRanges(key, List.of(value), database.writer))
          .singleElement()
          .matches(KeyRange::isOneRow);
    }
  }

  @Test
  void descriptionNamesTheKeyOfOneRow() throws SQLException {
    KeyRange row = reads("SELECT * FROM sale WHERE store = 1 AND id = 2").get(0);

    assertThat(row.describe()).isEqualTo("sale (store, id) [1, 2]");
    assertThat(reads("SELECT * FROM sale WHERE store = 1").get(0).describe()).isEqualTo("sale");
    assertThat(row.toTable().describe()).isEqualTo("sale");
    assertThat(KeyRange.EVERYTHING.describe()).isEqualTo("the database");
  }

  private static Call call(String sql) {
    return Call.of(
        sql,
        LongStream.rangeClosed(1, sql.chars().filter(c -> c == '?').count()).boxed().toArray());
  }

  private static List<KeyRange> reads(String sql) throws SQLException {
    return database.analyzer.ranges(sql).reads(call(sql).rows());
  }

  private static String shown(List<KeyRange> ranges) {
    return ranges.stream()
        .map(KeyRange::toString)
        .distinct()
        .sorted()
        .collect(Collectors.joining(" "));
  }
}
