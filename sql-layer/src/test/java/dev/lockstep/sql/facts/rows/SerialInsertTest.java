package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.rows.Database.Call;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without reserved keys, a rewritten INSERT must do exactly what the original does. */
final class SerialInsertTest {
  private static final String SCHEMA =
      """
      CREATE TABLE "It's" (name UNIQUE, "the id" INTEGER PRIMARY KEY AUTOINCREMENT, v)
      CREATE TABLE source (name TEXT, r REAL)
      INSERT INTO source VALUES ('x', 1), ('007', 2.5), ('a', 3)
      INSERT INTO "It's" VALUES ('a', 1, 0)
      """;

  private static Database database;

  @BeforeAll
  static void open(@TempDir Path directory) throws SQLException {
    database = new Database(directory.resolve("db"), SCHEMA.lines().toList());
    database.writer.offerAllFunctions();
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DEFAULT VALUES",
        "(name) VALUES ('b' -- note\n), ('c') RETURNING *",
        "(rowid, name) VALUES (NULL, 'b'), (7, 'c'), ('9', 'd'), (NULL, 'e')",
        "(name) VALUES ('a') ON CONFLICT (name) DO UPDATE SET v = 1",
        "(name) WITH w AS (SELECT 'b') SELECT * FROM w",
        "(name, v) SELECT * FROM source WHERE 1 ORDER BY r DESC ON CONFLICT DO NOTHING",
        "SELECT name || r, nullif(r, 2.5) + 4, r FROM source ORDER BY name",
        "(v) SELECT name FROM source UNION ALL SELECT r FROM source LIMIT 5",
        "(v) SELECT count(*) FROM \"It's\""
      })
  void rewritingChangesNothingButTheSourceOfKeys(String rest) throws Exception {
    String insert = "INSERT INTO \"It's\" " + rest;

    assertThat(outcomeOf(serial(insert).sql()))
        .doesNotContain(Database.FAILED)
        .isEqualTo(outcomeOf(insert));
  }

  @Test
  void rowsWithReservedKeysReadOnlyTheirOtherUniqueKeys() throws Exception {
    Call insert =
        Call.of(serial("INSERT INTO \"It's\" (name) VALUES ('b'), ('c') RETURNING *").sql());

    assertThat(database.ranges(insert).reads(insert.rows()))
        .map(KeyRange::toString)
        .containsExactly("it's(name=b)", "it's(name=c)");
    assertThat(database.ranges(insert).appendedTables(insert.rows())).isEmpty();
  }

  @Test
  void reservationChangesOnlyTheCounter() throws SQLException {
    StatementRanges ranges = database.analyzer.ranges(CounterUpdate.ofReservation("It's"));

    assertThat(ranges.coarseChanges(List.of())).isEmpty();
    assertThat(ranges.sequences()).singleElement().matches(KeyRange::isCounter);
  }

  private static SerialInsert serial(String sql) throws StatementException, SQLException {
    return database.analyzer.serial(database.analyzer.analyze(sql).statements().get(0));
  }

  private static String outcomeOf(String insert) throws SQLException {
    database.mark();
    try {
      return database.run(Call.of(insert))
          + database.run(Call.of("SELECT quote(name), rowid, quote(v) FROM \"It's\""));
    } finally {
      database.undo();
    }
  }
}
