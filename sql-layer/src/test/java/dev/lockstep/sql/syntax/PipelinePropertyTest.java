package dev.lockstep.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Takes generated and damaged statements through the whole analysis. For other or more cases, set
 * {@code lockstep.parser.seed} and {@code lockstep.parser.cases}.
 */
final class PipelinePropertyTest {
  private static final long SEED = Long.getLong("lockstep.parser.seed", 1);
  private static final int CASES = Integer.getInteger("lockstep.parser.cases", 2_000);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void statementIsAnalysedOrRefusedWithACause(boolean standard, @TempDir Path directory)
      throws Exception {
    Path file = directory.resolve("db");
    Grammar grammar = new Grammar(Dialect.EXTENDED, new Random(SEED));
    Map<String, String> crashes = new TreeMap<>();
    int accepted = 0;
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE t (id INTEGER PRIMARY KEY, a DECIMAL(9,2), b)");
      writer.execute("CREATE TABLE u (id, c TEXT)");
      if (standard) {
        SqlMode.markStandard(writer.connection());
      }
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        for (int i = 0; i < CASES; i++) {
          String sql = i % 2 == 0 ? grammar.statement() : grammar.damagedStatement();
          try {
            accepted += analyzer.analyze(sql).statements().isEmpty() ? 0 : 1;
          } catch (StatementException e) {
            assertThat(e.error().sqlState()).as(sql).doesNotStartWith("XX");
          } catch (SQLException | RuntimeException e) {
            crashes.putIfAbsent(
                e.getClass() + " at " + Stream.of(e.getStackTrace()).limit(7).toList(), sql);
          }
        }
      }
    }
    assertThat(crashes).as("lockstep.parser.seed=" + SEED).isEmpty();
    assertThat(accepted).isGreaterThan(CASES / 20);
  }
}
