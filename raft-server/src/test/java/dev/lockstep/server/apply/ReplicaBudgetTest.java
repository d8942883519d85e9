package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.DATABASE;
import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static dev.lockstep.server.apply.TestReplica.open;
import static dev.lockstep.server.apply.TestReplica.statement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.OverBudget;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.legacy.OperationBudget;
import dev.lockstep.server.state.StateConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes that take many of SQLite's operations, or have no end. */
final class ReplicaBudgetTest {
  private static final String ENDLESS =
      "INSERT INTO t SELECT count(*) FROM (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1"
          + " FROM i) SELECT x FROM i)";
  private static final int OTHERS = 40;
  private static final OverBudget OVER = new OverBudget(OperationBudget.LEAST);

  @TempDir private Path directory;
  private TestReplica test;

  @BeforeEach
  void openReplica() {
    test = replica("state");
  }

  @AfterEach
  void close() {
    test.close();
  }

  private TestReplica replica(String name) {
    TestReplica replica = new TestReplica(directory.resolve(name));
    replica.apply(
        new RaiseFormat(DATABASE, 2), open(SESSION), execute(1, "CREATE TABLE t(v INTEGER)"));
    return replica;
  }

  /** Counts up to a number, at about ten operations per increment. */
  private static String counting(long count) {
    return "INSERT INTO t SELECT max(x) FROM (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT"
        + " x + 1 FROM i LIMIT "
        + count
        + ") SELECT x FROM i)";
  }

  @Test
  void writeWithoutAnEndIsUndoneAndTheOthersOfItsBatchTakeEffect() throws Exception {
    List<CommandResult> results =
        test.apply(
            execute(2, "INSERT INTO t VALUES (2)"),
            execute(3, "INSERT INTO t VALUES (3)", ENDLESS),
            execute(3, "INSERT INTO t VALUES (33)"));

    assertThat(results.get(1)).isEqualTo(OVER);
    assertThat(test.query("SELECT v FROM t")).containsExactly("2", "33");
    assertThat(test.replica.sessions().find(SESSION).orElseThrow().lastSequence()).isEqualTo(3);
  }

  @Test
  void definitionsHaveABudgetToo() throws Exception {
    String large = counting(500_000).replace("max(x)", "x");
    assertThat(test.applyOne(execute(2, large).withOperationsMax(100_000_000)))
        .isInstanceOf(Executed.class);

    assertThat(test.applyOne(execute(3, "CREATE INDEX i ON t(v)"))).isEqualTo(OVER);
    assertThat(test.query("SELECT name FROM sqlite_schema WHERE name = 'i'")).isEmpty();

    assertThat(test.applyOne(execute(3, "CREATE INDEX i ON t(v)").withOperationsMax(100_000_000)))
        .isInstanceOf(Executed.class);
    assertThat(test.query("PRAGMA integrity_check")).containsExactly("ok");
  }

  @Test
  void logOfTheFormerFormatKeepsItsResults() throws Exception {
    try (TestReplica former = new TestReplica(directory.resolve("former"))) {
      former.apply(open(SESSION), execute(1, "CREATE TABLE t(v INTEGER)"));

      assertThat(former.applyOne(execute(2, counting(500_000)))).isInstanceOf(Executed.class);
      // The budget applies from the entry that raises the format on, even within the same batch.
      List<CommandResult> results =
          former.apply(
              execute(3, counting(500_000)),
              new RaiseFormat(DATABASE, 2),
              execute(4, counting(500_000)));
      assertThat(results.get(0)).isInstanceOf(Executed.class);
      assertThat(results.get(2)).isEqualTo(OVER);
    }
  }

  @Test
  void batchMayTakeMoreTheMoreRowsItHas() {
    List<Object[]> rows = new ArrayList<>(Collections.nCopies(4_000, new Object[] {20L}));
    StatementCall call =
        new StatementCall(
            "INSERT INTO t SELECT max(x) FROM (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x"
                + " + 1 FROM i LIMIT ?) SELECT x FROM i)",
            rows);

    assertThat(test.applyOne(execute(SESSION, 2, List.of(new StatementCommand(call, Kind.CHANGE)))))
        .isInstanceOf(Executed.class);
  }

  /**
   * The writes are so close to the limit that operations left over from earlier statements would
   * change the outcome.
   */
  @Test
  void replicasDecideAlikeWhateverRanOnThemBefore() throws Exception {
    long limit = countOfTheBudget();
    List<Command> commands = new ArrayList<>();
    for (long distance : new long[] {-400, -300, -200, 200, 300}) {
      commands.add(execute(2 + commands.size(), afterOthers(limit + distance)));
    }
    assertThat(test.apply(commands))
        .extracting(OVER::equals)
        .containsExactly(false, false, false, true, true);

    try (TestReplica other = replica("other")) {
      for (Command command : commands) {
        runInVain(other.replica.access().connection());
        other.applyOne(command);
      }
      assertThat(other.replica.applied()).isEqualTo(test.replica.applied());
    }
  }

  /**
   * Runs statements and rolls them back. SQLite keeps a statement's count of operations between
   * runs, so each may later count for up to 1,000 more.
   */
  private static void runInVain(StateConnection connection) throws Exception {
    connection.begin();
    for (int i = 0; i < OTHERS; i++) {
      for (int times = 0; times < 100; times++) {
        connection.writer().execute(other(i));
      }
    }
    connection.rollback();
  }

  private static String other(int number) {
    return "INSERT INTO t VALUES (" + number + ")";
  }

  private static String[] afterOthers(long count) {
    List<String> statements = new ArrayList<>();
    for (int i = 0; i < OTHERS; i++) {
      statements.addAll(Collections.nCopies(20, other(i)));
    }
    statements.add(counting(count));
    return statements.toArray(String[]::new);
  }

  private long countOfTheBudget() {
    try (TestReplica other = replica("search")) {
      long within = 1;
      long over = OperationBudget.LEAST;
      for (long sequence = 2; over - within > 1; sequence++) {
        long middle = (within + over) / 2;
        if (other.applyOne(execute(sequence, afterOthers(middle))) instanceof OverBudget) {
          over = middle;
        } else {
          within = middle;
        }
      }
      return over;
    }
  }

  @Test
  void statementThatReturnsRowsIsCountedWhileTheyAreRead() {
    String endless =
        "WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM i) SELECT 1 FROM i WHERE x <"
            + " 0";
    assertThat(test.applyOne(execute(SESSION, 2, List.of(statement("SELECT (" + endless + ")")))))
        .isEqualTo(OVER);
  }
}
