package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.rows.Database.Call;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys and sequence numbers that INSERTs take. */
class RowAccessTest {
  private static final String SCHEMA =
      """
      CREATE TABLE product (id BIGINT PRIMARY KEY, stock INT)
      CREATE TABLE sale (id INTEGER PRIMARY KEY AUTOINCREMENT, note, buyer)
      CREATE TABLE "a `tag'" (size AS (length(name)), name UNIQUE, "the id" INTEGER PRIMARY KEY)
      CREATE TABLE seat (id INTEGER PRIMARY KEY, note, CHECK (id < 1))
      CREATE TABLE refund (id INTEGER PRIMARY KEY, product)
      CREATE TRIGGER back AFTER INSERT ON refund BEGIN UPDATE product SET stock = stock + 1; END
      CREATE TABLE code (id INTEGER PRIMARY KEY ON CONFLICT REPLACE, name)
      CREATE TABLE ticket (id BIGINT PRIMARY KEY DEFAULT (nextval('s')), note)
      INSERT INTO sale VALUES (1, 'x', NULL), (5, 'y', NULL)
      DELETE FROM sale WHERE id = 5
      INSERT INTO "a `tag'" VALUES (2, 3)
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
  @ValueSource(
      strings = {
        "INSERT INTO sale (note, buyer) VALUES (max(?, 0), ?) RETURNING id, ?",
        "INSERT INTO main.sale AS s (note, id, buyer) VALUES (?, NULL, ?)",
        "insert into SALE values (null, ?, ?)",
        "INSERT INTO sale (note, id, buyer) VALUES (?2, NULL, ?1) RETURNING rowid",
        "INSERT INTO sale (note) VALUES ((SELECT note FROM sale WHERE id = ?))",
        "INSERT INTO sale DEFAULT VALUES RETURNING id, ?",
        "INSERT INTO \"a `tag'\" VALUES (?, NULL) RETURNING *",
        "INSERT INTO \"a `tag'\" (name) VALUES (? + 1)",
        "INSERT INTO seat (note) VALUES (1)"
      })
  void insertWithTheNextKeyDoesWhatSqliteDoes(String sql) throws Exception {
    Call own =
        Call.of(
            sql,
            LongStream.rangeClosed(1, sql.chars().filter(c -> c == '?').count()).boxed().toArray());
    KeyedInsert insert = access(sql).keyedInsert();
    long next = Stepping.queryLong(database.writer.prepare(insert.greatestKey())) + 1;

    FlooredInsert.Call atNext = floored(sql).call(own.rows(), next);
    FlooredInsert.Call below = floored(sql).call(own.rows(), next - 1);

    for (Call same :
        List.of(
            new Call(insert.sql(), insert.withKeys(own.rows(), next)),
            new Call(atNext.sql(), atNext.parameterRows()),
            new Call(below.sql(), below.parameterRows()))) {
      assertThat(outcome(same, insert.table())).isEqualTo(outcome(own, insert.table()));
      assertThat(database.ranges(same).reads(same.rows()))
          .isNotEmpty()
          .allMatch(KeyRange::isOneRow);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "REPLACE INTO sale (note) VALUES (1)",
        "REPLACE INTO \"a `tag'\" (name) VALUES (2) RETURNING *",
        "INSERT OR IGNORE INTO \"a `tag'\" (name) VALUES (2) RETURNING *",
        "INSERT INTO sale (note) VALUES (1) ON CONFLICT (id) DO UPDATE SET note = 2",
        "INSERT INTO \"a `tag'\" VALUES (2, NULL) ON CONFLICT DO UPDATE SET name = 77 RETURNING *"
      })
  void upsertTakesAKeyOnlyAsALowerBound(String sql) throws Exception {
    Call own = Call.of(sql);
    FlooredInsert insert = floored(sql);
    long next = insert.table().equals("sale") ? 6 : 4;

    assertThat(access(sql).keyedInsert()).isNull();
    for (long key = 1; key <= next; key++) {
      FlooredInsert.Call call = insert.call(own.rows(), key);
      Call keyed = new Call(call.sql(), call.parameterRows());
      assertThat(outcome(keyed, insert.table())).isEqualTo(outcome(own, insert.table()));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO sale (note) VALUES (1), (2)",
        "INSERT INTO sale (id, note) VALUES (?1, ?1)",
        "INSERT INTO sale (note) SELECT 1",
        "INSERT INTO sale (id) VALUES (7)",
        "INSERT INTO sale (id) VALUES (? + 1)",
        "INSERT INTO sale (rowid) VALUES (7)",
        "INSERT INTO sale (id, id) VALUES (NULL, 7)",
        "INSERT INTO refund (product) VALUES (1)",
        "INSERT INTO code (name) VALUES (1)",
        "INSERT INTO product (stock) VALUES (1)",
        "UPDATE sale SET note = 1"
      })
  void keyIsLeftToSqlite(String sql) throws Exception {
    assertThat(access(sql).keyedInsert()).isNull();
  }

  @Test
  void keyThatIsBoundToNullIsDrawn() throws Exception {
    KeyedInsert insert = access("INSERT INTO sale (note, id) VALUES (?, ?)").keyedInsert();
    Object[] keyless = {"a", null};

    assertThat(insert.withKeys(List.of(keyless, keyless), 8))
        .containsExactly(new Object[] {"a", 8L}, new Object[] {"a", 9L});
    assertThat(insert.lacksKeys(List.of(keyless, keyless))).isTrue();
    assertThat(insert.lacksKeys(List.of(keyless, new Object[] {"b", 7L}))).isFalse();
  }

  @Test
  void numbersAreCountedInValuesAndDefaults() throws Exception {
    assertThat(access("INSERT INTO ticket (note) VALUES (nextval('t')), (1)").numbers())
        .isEqualTo(Map.of("s", 2L, "t", 1L));
    assertThat(access("INSERT INTO ticket VALUES (1, 1)").numbers()).isEmpty();
  }

  private static FlooredInsert floored(String sql) throws Exception {
    return database.analyzer.floored(database.analyzer.analyze(sql).statements().get(0), true);
  }

  @Test
  void insertTakesKeysBeforeTheAnalyzerHearsOfANewSchema(@TempDir Path directory) throws Exception {
    try (Database changing = new Database(directory.resolve("db"), SCHEMA.lines().toList())) {
      var insert =
          changing.analyzer.analyze("INSERT INTO sale (note) VALUES (1)").statements().get(0);
      changing.writer.execute("CREATE TABLE other (a)");
      changing.writer.execute("COMMIT");

      assertThat(changing.analyzer.rowAccess(insert).keyedInsert()).isNotNull();
      assertThat(changing.analyzer.floored(insert, true)).isNotNull();
    }
  }

  private static RowAccess access(String sql) throws Exception {
    return database.analyzer.rowAccess(database.analyzer.analyze(sql).statements().get(0));
  }

  private static String outcome(Call call, String table) throws SQLException {
    database.mark();
    String outcome =
        database.run(call) + database.run(Call.of("SELECT * FROM " + Table.quoted(table)));
    database.undo();
    return outcome;
  }
}
