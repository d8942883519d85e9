package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.execute;
import static dev.lockstep.server.apply.TestReplica.open;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.log.CommittedEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many clients write at once, and each wants large rows back. */
final class LargeResultsTest {
  private static final int WRITES = 5;

  @TempDir Path directory;
  private TestReplica test;
  private final List<Long> appliedWhenTold = new ArrayList<>();
  private final List<CommandResult> answers = new ArrayList<>();

  @BeforeEach
  void openReplica() {
    test = new TestReplica(directory);
    test.applyOne(open(TestReplica.SESSION));
    test.applyOne(execute(1, "CREATE TABLE t(id INTEGER PRIMARY KEY, v, n INTEGER DEFAULT 0)"));
    test.applyOne(execute(2, "INSERT INTO t(v) VALUES (zeroblob(5000000))"));
  }

  @AfterEach
  void closeReplica() {
    test.close();
  }

  private CommittedEntry entry(Command command) {
    return new CommittedEntry(
        ++test.index,
        test.term,
        command.encode(),
        new TestReplica.Waiter(command.encode()) {
          @Override
          public void applied(long index, CommandResult result) {
            appliedWhenTold.add(test.replica.appliedIndex() - index);
            answers.add(result);
          }
        });
  }

  /** All of them together would fit the heap of no node, and so stop the cluster. */
  @Test
  void theFirstHaveTheirRowsBeforeTheLastOnesAreMade() throws Exception {
    for (int i = 0; i < WRITES; i++) {
      test.applyOne(open(new SessionId(7, i)));
    }
    List<CommittedEntry> entries = new ArrayList<>();
    for (int i = 0; i < WRITES; i++) {
      entries.add(entry(execute(new SessionId(7, i), 1, "UPDATE t SET n = n + 1 RETURNING v")));
    }

    test.replica.apply(entries.iterator());

    assertThat(answers).hasSize(WRITES).allMatch(Executed.class::isInstance);
    assertThat(appliedWhenTold).containsExactly(1L, 0L, 1L, 0L, 0L);
    assertThat(test.query("SELECT n FROM t")).containsExactly(String.valueOf(WRITES));
  }
}
