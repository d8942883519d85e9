package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static dev.lockstep.server.apply.TestReplica.open;
import static dev.lockstep.server.apply.TestReplica.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The process of {@code NoMemoryIT}, one for each place where SQLite finds no memory: the limit of
 * its address space is lowered to little more than it has. Ends with 0 if all is as it should be.
 */
final class NoMemory {
  private static final String LARGE = "substr(zeroblob(60000000), 2)";
  private static final String INSERT = "INSERT INTO t(v) VALUES (length(" + LARGE + "))";

  /** The memory that is left: enough for the process to go on, but not for a large value. */
  private static final long LEFT_BYTES = 40 << 20;

  private NoMemory() {}

  public static void main(String[] arguments) throws Exception {
    try (TestReplica test = new TestReplica(Path.of(arguments[0]))) {
      test.applyOne(open(SESSION));
      test.applyOne(execute(1, "CREATE TABLE t(id INTEGER PRIMARY KEY, v)"));
      // Start the threads and load the classes that are needed later, while there is still memory.
      assertThat(applyElsewhere(test).get()).isEmpty();
      await().until(() -> test.replica.noMemory().isEmpty());
      switch (arguments[1]) {
        case "read" -> read(test);
        case "step" -> step(test);
        case "apply" -> apply(test);
        case "heap" -> heap(test);
        case "compare" -> compare(test);
        default -> throw new IllegalArgumentException(arguments[1]);
      }
    }
    System.exit(0);
  }

  private static void read(TestReplica test) throws Exception {
    try (SqliteReader reader = SqliteReader.open(test.replica.currentFile())) {
      assertThat(lengthReadBy(reader)).isEqualTo(59_999_999);
      limitMemory();
      SQLException failure = null;
      try {
        lengthReadBy(reader);
      } catch (SQLException e) {
        failure = e;
      }
      endLimit();
      assertThat(SqlErrors.classify(failure).kind()).isEqualTo(SqlFailure.Kind.FAULT);
      assertThat(SqlErrors.classify(failure).error().sqlState()).isEqualTo("53200");
      test.replica.readFailed(failure);
      assertThat(test.replica.fault()).isEmpty();
      assertThat(lengthReadBy(reader)).isEqualTo(59_999_999);
    }
    assertGoesOn(test);
  }

  private static long lengthReadBy(SqliteReader reader) throws SQLException {
    reader.begin();
    try (ResultSet rows = reader.prepare("SELECT length(" + LARGE + ")").executeQuery()) {
      rows.next();
      return rows.getLong(1);
    } finally {
      reader.end();
    }
  }

  private static void step(TestReplica test) throws Exception {
    test.replica.leadershipGained(1);
    ActiveTransaction transaction = test.registry().begin(LogGenerator.start(SESSION, 1_000, 1));
    assertThat(
            LeaderParts.step(transaction, List.of(statement("INSERT INTO t(v) VALUES (1)")))
                .result())
        .isInstanceOf(Executed.class);
    limitMemory();
    TransactionLostException lost = null;
    try {
      LeaderParts.step(transaction, List.of(statement(INSERT)));
    } catch (TransactionLostException e) {
      lost = e;
    }
    endLimit();
    assertThat(lost).isNotNull();
    assertThat(lost.sqlState()).isEqualTo("53200");
    assertThat(test.replica.fault()).isEmpty();
    assertThat(test.query("SELECT v FROM t")).isEmpty();
    assertThat(test.registry().count()).isZero();
    test.index = 2;
    assertApplies(test);
  }

  private static void apply(TestReplica test) throws Exception {
    limitMemory();
    CompletableFuture<List<CommandResult>> applied =
        applyElsewhere(test, execute(2, "INSERT INTO t(v) VALUES ('before')"), execute(3, INSERT));
    assertWaits(test, applied);
    endLimit();
    assertThat(applied.get()).allMatch(Executed.class::isInstance);
    assertThat(test.replica.noMemory()).isEmpty();
    assertThat(test.applyOne(execute(4, "INSERT INTO t(v) VALUES ('after')")))
        .isInstanceOf(Executed.class);
    assertThat(test.query("SELECT v FROM t")).containsExactly("before", "59999999", "after");
  }

  /** A function that is implemented in Java returns a large value while the heap is nearly full. */
  private static void heap(TestReplica test) throws Exception {
    byte[][] others = new byte[2_000][];
    try {
      for (int i = 0; i < others.length; i++) {
        others[i] = new byte[100_000];
      }
    } catch (OutOfMemoryError full) {
      // Free enough of the heap for the process to go on.
      for (int i = 0; i < 200; i++) {
        others[i] = null;
      }
    }
    CompletableFuture<List<CommandResult>> applied =
        applyElsewhere(
            test,
            execute(2, "INSERT INTO t(v) VALUES ('before')"),
            execute(3, "INSERT INTO t(v) VALUES (length(randomblob(40000000)))"));
    assertWaits(test, applied);
    Arrays.fill(others, null);
    assertThat(applied.get()).allMatch(Executed.class::isInstance);
    assertThat(test.query("SELECT v FROM t")).containsExactly("before", "40000000");
  }

  /**
   * The comparison of replicas cannot read a row that exceeds the heap, but later comparisons work.
   */
  private static void compare(TestReplica test) throws Exception {
    Checkpoint checkpoint = new Checkpoint(TestReplica.DATABASE, new byte[0], 1_000, 1 << 20);
    test.applyOne(execute(2, "INSERT INTO t(v) VALUES (hex(zeroblob(30000000)))"));
    test.applyOne(checkpoint);
    test.applyOne(execute(3, "DELETE FROM t"));
    await()
        .until(() -> {
          test.applyOne(checkpoint);
          return !test.replica.contents().reports().isEmpty();
        });
  }

  private static CompletableFuture<List<CommandResult>> applyElsewhere(
      TestReplica test, Command... commands) {
    return CompletableFuture.supplyAsync(() -> test.apply(commands));
  }

  private static void assertWaits(TestReplica test, CompletableFuture<List<CommandResult>> applied)
      throws Exception {
    await().until(() -> applied.isDone() || test.replica.noMemory().isPresent());
    assertThat(applied).isNotDone();
    assertThat(test.replica.fault()).isEmpty();
    assertThat(test.replica.appliedIndex()).isEqualTo(2);
    assertThat(test.query("SELECT v FROM t")).isEmpty();
  }

  /**
   * Reopens the replica's files once memory is available, and asserts that it applies entries
   * again.
   */
  private static void assertGoesOn(TestReplica test) throws SQLException {
    test.reopen();
    assertApplies(test);
  }

  private static void assertApplies(TestReplica test) throws SQLException {
    List<CommandResult> results =
        test.apply(
            execute(2, "INSERT INTO t(v) VALUES ('before')"),
            execute(3, INSERT),
            execute(4, "INSERT INTO t(v) VALUES ('after')"));
    assertThat(results).allMatch(Executed.class::isInstance);
    assertThat(test.query("SELECT v FROM t")).containsExactly("before", "59999999", "after");
  }

  private static void limitMemory() throws Exception {
    long kib =
        Files.readAllLines(Path.of("/proc/self/status")).stream()
            .filter(line -> line.startsWith("VmSize:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
            .findFirst()
            .orElseThrow();
    limit(Long.toString((kib << 10) + LEFT_BYTES));
  }

  private static void endLimit() throws Exception {
    limit("unlimited");
  }

  /** Only the soft limit, so that it can be raised again. */
  private static void limit(String bytes) throws Exception {
    Process process =
        new ProcessBuilder(
                "prlimit",
                "--pid",
                Long.toString(ProcessHandle.current().pid()),
                "--as=" + bytes + ":")
            .inheritIO()
            .start();
    assertThat(process.waitFor()).isZero();
  }
}
