package dev.lockstep.server.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If the stack is too small, this test ends its JVM. With 16 MiB it does. */
@Tag("slow")
final class StackSizesTest {
  private static final int TRIGGERS = 990;

  @Test
  void deepestExpressionFitsBelowTheLongestChainOfTriggers() throws Exception {
    FutureTask<Integer> update = new FutureTask<>(StackSizesTest::update);

    new Thread(null, update, "deep", StackSizes.SQL_BYTES).start();

    assertThat(update.get()).isZero();
  }

  private static int update() throws SQLException {
    StringBuilder query = new StringBuilder("WITH c0 AS (SELECT x FROM t0)");
    for (int i = 1; i <= 25; i++) {
      query.append(", c%d AS (SELECT x%s x FROM c%d)".formatted(i, "+1".repeat(790), i - 1));
    }
    try (Connection connection = Connections.memory();
        Statement statement = connection.createStatement()) {
      for (int i = 0; i <= TRIGGERS; i++) {
        String step =
            i < TRIGGERS ? "UPDATE t" + (i + 1) + " SET x = 1" : query + " SELECT x FROM c25";
        statement.execute("CREATE TABLE t" + i + " (x PRIMARY KEY)");
        statement.execute(
            "CREATE TRIGGER g%d AFTER UPDATE ON t%d BEGIN %s; END".formatted(i, i, step));
      }
      return statement.executeUpdate("UPDATE t0 SET x = 1");
    }
  }
}
