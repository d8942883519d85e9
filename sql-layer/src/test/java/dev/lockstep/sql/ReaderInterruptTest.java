package dev.lockstep.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An interruption comes while no statement runs, which SQLite by itself forgets. */
final class ReaderInterruptTest {
  private static final String LONG =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000)"
          + " SELECT count(*) FROM n";

  @TempDir Path directory;
  private SqliteWriter writer;
  private SqliteReader reader;

  @BeforeEach
  void open() throws Exception {
    writer = SqliteWriter.open(directory.resolve("data.db"));
    reader = SqliteReader.open(directory.resolve("data.db"));
  }

  @AfterEach
  void close() throws Exception {
    reader.close();
    writer.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {LONG, "SELECT length(randomblob(9))"})
  void interruptBeforeAStatementEndsIt(String sql) throws Exception {
    reader.interrupt();
    reader.begin();

    assertThatThrownBy(() -> Stepping.queryLong(reader.prepare(sql)))
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(SqlErrors.classify(e).kind()).isEqualTo(SqlFailure.Kind.INTERRUPTED));
  }

  @Test
  void interruptDoesNotHitTheNextUser() throws Exception {
    reader.begin();
    reader.interrupt();
    reader.resume();
    assertThat(Stepping.queryLong(reader.prepare(LONG))).isEqualTo(20_000);

    reader.interrupt();
    reader.end();

    assertThat(Stepping.queryLong(reader.prepare(LONG))).isEqualTo(20_000);
  }
}
