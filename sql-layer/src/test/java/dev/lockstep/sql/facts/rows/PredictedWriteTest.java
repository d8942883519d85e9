package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.rows.ChangeCapture.Effects;
import dev.lockstep.sql.facts.rows.Database.Call;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.ProgressHandler;

/** Writes that SQLite's update hook does not report. */
class PredictedWriteTest {
  private static final String COLUMNS =
      "(id INTEGER PRIMARY KEY, mail TEXT UNIQUE, team INT, v INT)";

  private Database database;

  @BeforeEach
  void open(@TempDir Path directory) throws SQLException {
    database =
        new Database(
            directory.resolve("test.db"),
            List.of(
                "CREATE TABLE heap " + COLUMNS,
                "CREATE TABLE clustered " + COLUMNS + " WITHOUT ROWID",
                "CREATE INDEX heap_team ON heap (team)",
                "CREATE INDEX clustered_team ON clustered (team)",
                "INSERT INTO heap VALUES (1, 'm1', 1, 0), (2, 'm2', 2, 0)",
                "INSERT INTO clustered SELECT * FROM heap"));
  }

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "REPLACE INTO heap VALUES (#, 'm#', 1#, 9)",
        "REPLACE INTO heap VALUES (1#, 'm#', 1#, 9)",
        "UPDATE heap SET id = #, v = 9 WHERE id = #",
        "UPDATE heap SET id = 1# WHERE mail = 'm#'",
        "REPLACE INTO clustered VALUES (#, 'n#', 1#, 9)",
        "UPDATE clustered SET v = 9 WHERE id = #",
        "UPDATE clustered SET id = #, v = 9 WHERE id = #",
        "UPDATE clustered SET mail = upper(mail), team = 1# WHERE id = #",
        "UPDATE clustered SET v = 9 WHERE team = #",
        "DELETE FROM clustered WHERE team = #",
        "INSERT INTO clustered VALUES (#, 'm#', #, 9) ON CONFLICT (id) DO UPDATE SET v = 9"
      })
  void writeConflictsOnlyWithUsesOfItsOwnRow(String write) throws SQLException {
    Effects first = database.effects(Call.of(write.replace('#', '1')), true);
    Effects second = database.effects(Call.of(write.replace('#', '2')), true);

    assertThat(Database.overlap(second.reads(), first.changes()))
        .as("%s %s", first, second)
        .isFalse();
    for (String key : List.of("id = #", "mail = 'm#'", "team = #")) {
      assertThat(affects(first, key.replace('#', '1'))).as(key).isTrue();
      assertThat(affects(first, key.replace('#', '2'))).as(key).isFalse();
    }
  }

  @Test
  void updateChangesTheRangeThatItsRowEnters() throws SQLException {
    Effects moved = database.effects(Call.of("UPDATE clustered SET team = 7 WHERE id = 1"), true);

    assertThat(affects(moved, "team = 7")).isTrue();
  }

  @Test
  void rangeWithTooManyRowsStaysWhole() throws SQLException {
    for (int id = 3; id < 20; id++) {
      database.run(Call.of("INSERT INTO clustered (id, team) VALUES (?, 1)", id));
    }

    Effects purge = database.effects(Call.of("DELETE FROM clustered WHERE team = 1"), true);

    assertThat(purge.changes()).singleElement().hasToString("clustered(team=1)");
  }

  @Test
  void lookupOfTheLeastKeysScansNoOtherRows() throws SQLException {
    for (int id = 3; id < 2_000; id++) {
      database.run(Call.of("INSERT INTO clustered (id) VALUES (?)", id));
    }
    Call purge = Call.of("DELETE FROM clustered WHERE id < 2");
    ProgressHandler.setHandler(
        database.writer.connection(),
        1_000,
        new ProgressHandler() {
          @Override
          protected int progress() {
            return 1;
          }
        });

    assertThat(database.effects(purge, true).changes()).singleElement().matches(KeyRange::isOneRow);
  }

  @Test
  void settingSessionValuesChangesNoRow() throws SQLException {
    Call ignored = Call.of("INSERT OR IGNORE INTO heap VALUES (1, 'm1', 1, 0)");
    database.capture.begin(database.ranges(ignored), ignored.rows());
    database.writer.primeLastInsertRowid(7);
    database.run(ignored);
    database.capture.afterRun();

    assertThat(database.capture.finish(false).changes()).isEmpty();
  }

  private boolean affects(Effects write, String condition) throws SQLException {
    Call query = Call.of("SELECT * FROM " + write.changes().get(0).table() + " WHERE " + condition);
    return Database.overlap(database.ranges(query).reads(query.rows()), write.changes());
  }
}
