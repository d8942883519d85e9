package dev.lockstep.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.benchmarks.queries.Comparison;
import dev.lockstep.benchmarks.queries.Query;
import dev.lockstep.benchmarks.queries.Suite;
import dev.lockstep.testkit.junit.LockstepExtension;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The suites of single statements with tiny tables. One node stands for both databases. */
@Tag("slow")
final class QuerySuitesIT {
  /**
   * TPC-H's generator repeats keys of partsupp for most small numbers of suppliers, but not for 31.
   */
  private static final double TPCH_SCALE = 0.0315;

  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @ParameterizedTest
  @EnumSource
  void allStatementsRun(Suite suite) throws Exception {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl())) {
      suite.load(connection, suite == Suite.TPCH ? TPCH_SCALE : 0.002);

      assertThat(compare(connection, suite.queries())).as(output.toString(UTF_8)).isTrue();
    }
  }

  @Test
  void differencesAndFailuresAreReported() throws Exception {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl())) {
      List<Query> queries =
          Query.parseAll(
              """
              same | SELECT ? + 1 | i:7
              chance | SELECT gen_random_uuid()
              wrong | SELECT 1 / 0
              """);

      assertThat(compare(connection, queries)).isFalse();
      assertThat(output.toString(UTF_8))
          .contains("| chance | differs", "| wrong | fails with 22012", "1 of 3 results are equal");
    }
  }

  private boolean compare(Connection connection, List<Query> queries) {
    PrintStream out = new PrintStream(output, true, UTF_8);
    return new Comparison(connection, connection, Duration.ZERO, out).run(queries);
  }
}
