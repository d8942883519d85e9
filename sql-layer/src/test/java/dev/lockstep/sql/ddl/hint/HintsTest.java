package dev.lockstep.sql.ddl.hint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.runtime.inverted.TermKind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HintsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CREATE UNLOGGED TABLE u WITH (x=1) AS SELECT 1 | CREATE TABLE u AS SELECT 1 | 2
          CREATE TABLE u (a, UNIQUE (a) DEFERRABLE) USING heap | CREATE TABLE u (a, UNIQUE (a)) | 1
          CREATE TABLE u (transaction int) TABLESPACE s | CREATE TABLE u (`transaction` int) | 1
          CREATE INDEX ON t (a text_ops NULLS LAST) INCLUDE (b) | CREATE INDEX ON t (a, b) | 3
          CREATE INDEX ON t USING gin (f(b @@ c)) | CREATE INDEX ON t (`b`) WHERE 0 = 1 | 1
          ALTER TABLE t CLUSTER ON x, DROP b, SET LOGGED | ALTER TABLE t DROP b | 2
          ALTER TABLE t SET LOGGED,ADD ( | ALTER TABLE t ADD ( | 1
          ALTER SEQUENCE t_a_seq SET LOGGED | '' | 1
          VACUUM (VERBOSE, ANALYZE) t (a) | ANALYZE `t` | 1
          """)
  void hintsLeaveTheStatementAndBecomeWarnings(String sql, String remainder, int warnings)
      throws Exception {
    Hints hints = hintsOf(sql);

    assertThat(hints.remainder()).isEqualTo(remainder);
    assertThat(hints.warnings()).hasSize(warnings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE u (tablespace text, include int)",
        "CREATE INDEX i ON t (dev_ops)",
        "ALTER TABLE t ADD CHECK (a > 0) NOT VALID"
      })
  void definitionWithoutHintsKeepsItsTreeForTheNextStage(String sql) throws Exception {
    Hints hints = hintsOf(sql);

    assertThat(hints.remainder()).isEqualTo(sql);
    assertThat(hints.tree()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({
    "VACUUM (FULL, 42601",
    "LOCK t IN ANY MODE, 42601",
    "ALTER TABLE missing SET LOGGED, 42P01"
  })
  void invalidHintIsRefused(String sql, String state) {
    assertThatThrownBy(() -> hintsOf(sql))
        .isInstanceOfSatisfying(
            StatementException.class, e -> assertThat(e.error().sqlState()).isEqualTo(state));
  }

  @Test
  void ginIndexBecomesAnInvertedIndex() throws Exception {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (a, b)");

      String key = new InvertedIndex.Key(TermKind.JSONB, "a").declared();
      AnalyzedStatement declaration =
          AnalyzedStatement.ofDefinition("CREATE INDEX i ON t (" + key + ") WHERE 0 = 1");

      Hints hints =
          Hints.of(
              "CREATE INDEX i ON t USING gin (a)",
              new SchemaReader().catalog(connection, ClientOptions.DEFAULT),
              definition -> List.of(declaration));

      assertThat(hints.remainder()).contains("lockstep_gin");
    }
  }

  private static Hints hintsOf(String sql) throws StatementException, SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (a, b)");
      return Hints.of(sql, SchemaReader.catalogOf(connection), definition -> List.of());
    }
  }
}
