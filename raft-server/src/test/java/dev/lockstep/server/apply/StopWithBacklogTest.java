package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StopWithBacklogTest {
  private static final String INSERT = "INSERT INTO t VALUES (1)";

  private long sequence;

  @Test
  void stoppingReplicaLeavesAnEndlessBacklogToTheNextStart(@TempDir Path directory)
      throws Exception {
    try (TestReplica test = new TestReplica(directory)) {
      test.applyOne(TestReplica.open(TestReplica.SESSION));
      test.applyOne(execute(++sequence, "CREATE TABLE t(v)"));

      test.replica.closing();
      Throwable end =
          await()
              .pollInSameThread()
              .atMost(Duration.ofMinutes(5))
              .until(
                  () -> catchThrowable(() -> test.applyOne(execute(++sequence, INSERT))),
                  Objects::nonNull);

      assertThat(end).isInstanceOf(ApplyAbandoned.class);
      assertThat(test.replica.fault()).isEmpty();
      test.replica.opening();
      test.index--;
      test.applyOne(execute(sequence, INSERT));
      assertThat(test.query("SELECT * FROM t")).hasSize((int) sequence - 1);
    }
  }
}
