package dev.lockstep.sql.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoredNowRulesTest {
  @TempDir Path directory;
  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.execute("CREATE TABLE event(id INTEGER PRIMARY KEY, at TEXT, kind TEXT NOT NULL)");
    writer.execute("CREATE INDEX event_time ON event(time(at))");
    writer.execute("CREATE TABLE checked(day CHECK (date(day) = day))");
    writer.execute("CREATE TABLE plain(a)");
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO event VALUES (1, 'now', 'a')",
        "INSERT INTO event(kind, at) SELECT 'a', 'NOW'",
        "REPLACE INTO event VALUES (?, 'now', 'a')",
        "INSERT INTO checked VALUES ('now')"
      })
  void aRowThatSqliteRefusesIsRefused(String sql) {
    StatementException refused =
        catchThrowableOfType(StatementException.class, () -> analyzer.analyze(sql));

    assertThat(refused).isNotNull();
    assertThat(refused.error().message()).contains("non-deterministic use of");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO event VALUES (1, datetime('now'), 'a')",
        "INSERT INTO event VALUES (1, strftime('%Y-%m-%d', 'now'), 'a')",
        "INSERT INTO event VALUES (1, '2026-01-01', 'now')",
        "INSERT INTO event VALUES (1, ?, 'now')",
        "INSERT INTO plain VALUES ('now')"
      })
  void aRowThatSqliteTakesIsTaken(String sql) throws Exception {
    assertThat(analyzer.analyze(sql).writes()).isTrue();
  }
}
