package dev.lockstep.calcite.standard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RewriterTest {
  /** The stack that the start script gives each thread. */
  private static final long STACK_BYTES = 16 << 20;

  @TempDir Path directory;

  @Test
  void deepExpressionIsRefusedAlthoughItFitsTheStack() throws Exception {
    assertTooComplex("SELECT a" + "::int".repeat(2_100) + " FROM t");
  }

  @Test
  void nestedCallsThatRepeatTheirOperandAreRefused() throws Exception {
    assertTooComplex("SELECT " + "lpad(".repeat(14) + "a" + ", 3)".repeat(14) + " FROM t");
  }

  @Test
  void aLongTextThatIsRepeatedOftenIsRefused() throws Exception {
    assertTooComplex(
        "SELECT " + "lpad(".repeat(7) + "'" + "x".repeat(100_000) + "'" + ", 3)".repeat(7));
  }

  @Test
  void translatedChainIsCheckedForInlining() throws Exception {
    StringBuilder chain = new StringBuilder("WITH c0 AS (SELECT a::int AS a FROM t)");
    for (int i = 1; i <= 13; i++) {
      chain.append(", c%d AS (SELECT a + a * a AS a FROM c%d)".formatted(i, i - 1));
    }

    assertTooComplex(chain + " SELECT a FROM c13");
  }

  private void assertTooComplex(String sql) throws Exception {
    Path file = directory.resolve("data.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE t (a)");
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        var analysis = new FutureTask<>(() -> analyzer.analyze(sql));
        Thread thread = new Thread(null, analysis, "analysis", STACK_BYTES);
        thread.start();
        thread.join();

        assertThatThrownBy(analysis::get)
            .cause()
            .isInstanceOfSatisfying(
                StatementException.class, e -> assertThat(e.error().sqlState()).isEqualTo("54001"));
      }
    }
  }
}
