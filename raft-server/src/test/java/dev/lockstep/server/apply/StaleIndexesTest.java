package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static dev.lockstep.server.apply.TestReplica.open;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.Command;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StaleIndexesTest {
  @Test
  void entryFailsAlikeInEveryBatch(@TempDir Path one, @TempDir Path other) throws Exception {
    List<Command> commands =
        List.of(
            open(SESSION),
            execute(1, "CREATE TABLE t (id INTEGER PRIMARY KEY, a TEXT, b INT)"),
            execute(2, "CREATE INDEX i ON t (b) WHERE json_array(a) = '[[1]]'"),
            execute(3, "INSERT INTO t VALUES (1, json('[1]'), 7)"),
            execute(4, "DELETE FROM t WHERE id = 1"),
            execute(5, "INSERT INTO t (a) SELECT a FROM t WHERE json_array(a) = '[[1]]' AND b = 7"),
            execute(6, "INSERT INTO t (id) VALUES (9)"));
    try (TestReplica together = new TestReplica(one);
        TestReplica singly = new TestReplica(other)) {
      assertThat(together.apply(commands).get(5)).hasFieldOrPropertyWithValue("sqlState", "XX001");
      commands.forEach(singly::applyOne);

      assertThat(together.replica.fault()).isEmpty();
      assertThat(together.replica.applied()).isEqualTo(singly.replica.applied());
      assertThat(together.query("SELECT id FROM t")).hasSize(1);
    }
  }
}
