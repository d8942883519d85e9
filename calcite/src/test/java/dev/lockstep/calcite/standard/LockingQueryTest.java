package dev.lockstep.calcite.standard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.LockingWrite;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.pipeline.statement.RowLock.WhenTaken;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What SELECT … FOR UPDATE reads, and which rows it locks. */
final class LockingQueryTest {
  @TempDir Path directory;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE job (id INTEGER PRIMARY KEY, state TEXT, owner INT)");
      writer.execute("CREATE TABLE lock (sched TEXT, name TEXT, PRIMARY KEY (sched, name))");
      writer.execute("CREATE TABLE pair (a, b, PRIMARY KEY (a, b)) WITHOUT ROWID");
      writer.execute("CREATE TABLE room (id INTEGER PRIMARY KEY, window INT)");
      writer.execute("CREATE VIEW jobs AS SELECT * FROM job");
    }
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
  }

  private AnalyzedStatement analyze(String sql) throws Exception {
    return analyzer.analyze(sql).statements().get(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "SELECT * FROM lock WHERE name = ? FOR UPDATE"
            + " # SELECT *, `lock`.`rowid` FROM lock WHERE name = ?",
        "select id from job order by id limit 1 for update skip locked"
            + " # select id, `job`.`id` from job order by id limit 1",
        "SELECT j.state FROM job j JOIN lock AS l ON l.name = j.state WHERE j.id < 3 OR l.sched = 1"
            + " ORDER BY 1 FOR UPDATE OF j NOWAIT"
            + " # SELECT j.state, `j`.`id` FROM job j JOIN lock AS l ON l.name = j.state WHERE j.id"
            + " < 3 OR l.sched = 1 ORDER BY 1",
        "SELECT a FROM main.pair, (SELECT 1) x FOR NO KEY UPDATE"
            + " # SELECT a, (quote(`pair`.`a`) || ',' || quote(`pair`.`b`)) FROM main.pair, (SELECT"
            + " 1) x",
        "SELECT id FROM job ORDER BY id FOR UPDATE SKIP LOCKED LIMIT ?"
            + " # SELECT id, `job`.`id` FROM job ORDER BY id LIMIT ?",
        "SELECT (SELECT count(*) FROM pair), max(id, abs(owner)) FROM job FOR UPDATE"
            + " # SELECT (SELECT count(*) FROM pair), max(id, abs(owner)), `job`.`id` FROM job",
        "SELECT owner IS DISTINCT FROM 1 FROM job FOR UPDATE"
            + " # SELECT owner IS DISTINCT FROM 1, `job`.`id` FROM job",
        "SELECT id FROM room WHERE window = 1 FOR UPDATE"
            + " # SELECT id, `room`.`id` FROM room WHERE window = 1",
        "SELECT state FROM job, lock FOR UPDATE OF state"
            + " # SELECT state, `job`.`id` FROM job, lock",
        "SELECT 1 FROM job JOIN (lock JOIN room) FOR UPDATE"
            + " # SELECT 1, `job`.`id`, `lock`.`rowid`, `room`.`id` FROM job JOIN (lock JOIN room)",
        "SELECT 1 FROM job, room, lock FOR UPDATE OF job FOR SHARE OF lock FOR UPDATE OF room"
            + " # SELECT 1, `job`.`id`, `room`.`id` FROM job, room, lock",
        "SELECT 1 FROM jobs, (room) r FOR UPDATE OF r, jobs"
            + " # SELECT 1, (SELECT lockstep_row FROM (SELECT `id` AS lockstep_row, `id` AS"
            + " lockstep_key0 FROM main.`job`) WHERE lockstep_key0 IS `jobs`.`id`), `r`.`id` FROM"
            + " jobs, (room) r",
        "SELECT 1 FROM job, job parent FOR UPDATE OF job"
            + " # SELECT 1, `job`.`id` FROM job, job parent",
        "SELECT id FROM job FETCH FIRST 2 ROWS ONLY FOR UPDATE"
            + " # SELECT `id`, `job`.`id` FROM `job` LIMIT 2",
      })
  void rowsAreFoundByTheirKeys(String sql, String keys) throws Exception {
    AnalyzedStatement query = analyze(sql);
    assertThat(query.writes()).isFalse();
    assertThat(query.lock().withKeys(Map.of()).replaceAll("\\s+", " ")).isEqualTo(keys);
    analyze(query.lock().withKeys(Map.of()));
  }

  @Test
  void takenRowsAreLeftOut() throws Exception {
    RowLock lock =
        analyze("SELECT id FROM job WHERE owner = 1 OR owner = 2 LIMIT 1 FOR UPDATE SKIP LOCKED")
            .lock();
    assertThat(lock.whenTaken()).isEqualTo(WhenTaken.SKIP);
    String query = lock.query(Map.of("job", List.of(5L, 7L), "other", List.of(1L)));
    assertThat(query)
        .isEqualTo(
            "SELECT id FROM job WHERE (owner = 1 OR owner = 2) AND (`job`.`id` IS NULL OR"
                + " `job`.`id` NOT IN (5, 7)) LIMIT 1");
    analyze(query);
    assertThat(analyze("SELECT id FROM job FOR UPDATE").lock().query(Map.of("job", List.of("'x"))))
        .endsWith("WHERE (`job`.`id` IS NULL OR `job`.`id` NOT IN ('''x'))");
  }

  @Test
  void sharedLocksAreWhatEveryReadIs() throws Exception {
    AnalyzedStatement query = analyze("SELECT id FROM job FOR SHARE");
    assertThat(query.sql()).isEqualTo("SELECT id FROM job");
    assertThat(query.lock()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(*) FROM job FOR UPDATE",
        "SELECT max(coalesce(id, 0)) + 1 FROM job FOR UPDATE",
        "SELECT id FROM job FOR UPDATE OF nope",
        "SELECT * FROM job WHERE id = (SELECT id FROM job LIMIT 1 FOR UPDATE SKIP LOCKED)",
        "SELECT DISTINCT state FROM job FOR UPDATE",
        "SELECT state FROM job GROUP BY state FOR UPDATE",
        "SELECT rank() OVER w FROM job WINDOW w AS (ORDER BY id) FOR UPDATE",
        "SELECT id FROM job UNION SELECT 1 FOR UPDATE",
        "SELECT state FROM (SELECT state FROM jobs) FOR UPDATE",
        "SELECT 1 FOR UPDATE",
        "SELECT median(id) FROM job FOR UPDATE SKIP LOCKED",
        "SELECT id FROM job FOR UPDATE OF job, nope",
        "SELECT 1 FROM job, room FOR UPDATE OF job NOWAIT FOR UPDATE OF room",
        "WITH job AS (SELECT id FROM room) SELECT id FROM job FOR UPDATE",
        "UPDATE job SET state = (SELECT id FROM room WHERE id = \"owner\" FOR UPDATE)",
        "WITH job AS (SELECT state FROM jobs) SELECT state FROM job FOR UPDATE",
      })
  void rowsThatAreMadeOfSeveralCannotBeLocked(String sql) {
    assertThatThrownBy(() -> analyze(sql))
        .isInstanceOfSatisfying(
            StatementException.class, e -> assertThat(e.error().sqlState()).isEqualTo("0AL01"));
  }

  @Test
  void syntaxThatOnlySqliteHasCanBeLocked() throws Exception {
    assertThat(analyze("SELECT id [the id] FROM job FOR UPDATE LIMIT 1").lock().withKeys(Map.of()))
        .isEqualToIgnoringWhitespace("SELECT id [the id], `job`.`id` FROM job LIMIT 1");
    assertThat(
            analyze("DELETE FROM job WHERE id = (SELECT id [the id] FROM job FOR UPDATE)")
                .lock()
                .write()
                .use())
        .isEqualTo(LockingWrite.Use.VALUE);
  }

  @Test
  void queryInParenthesesLocksItsRows() throws Exception {
    assertThat(analyze("(SELECT id FROM job FOR NO KEY UPDATE LIMIT 1)").lock().keys()).hasSize(1);
  }

  @Test
  void explainedQueryLocksNothing() throws Exception {
    AnalyzedStatement explain = analyze("EXPLAIN QUERY PLAN SELECT id FROM job FOR UPDATE");

    assertThat(explain.sql()).isEqualTo("EXPLAIN QUERY PLAN SELECT id FROM job");
    assertThat(explain.lock()).isNull();
  }

  @Test
  void errorAfterTheClauseHasItsPlace() {
    assertThatThrownBy(() ->
            analyze("DELETE FROM job WHERE id IN (SELECT id FROM job FOR UPDATE) AND missing"))
        .hasMessageContaining("at \"missing\"");
  }
}
