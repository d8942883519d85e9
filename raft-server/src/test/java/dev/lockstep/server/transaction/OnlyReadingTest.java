package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.transaction.script.StepRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Savepoints, PRAGMAs that read, and queries that do not compile are no writes. */
final class OnlyReadingTest extends TransactionFixture {
  private static final String READ = "SELECT n FROM counter";
  private static final String INCREMENT = "UPDATE counter SET n = n + 1";

  @BeforeEach
  void createCounter() {
    given(
        "CREATE TABLE counter(id TEXT PRIMARY KEY, parent REFERENCES counter, n)",
        "INSERT INTO counter VALUES ('a', 'a', 0)");
  }

  static Stream<String> scripts() {
    return Stream.of(
        "SAVEPOINT a",
        "SAVEPOINT a;SAVEPOINT \"A\";RELEASE SAVEPOINT [a];ROLLBACK TO a;RELEASE 'a'",
        "PRAGMA user_version;PRAGMA application_id",
        "pragma main.Table_Info(counter);PRAGMA table_xinfo(counter);PRAGMA table_list",
        "PRAGMA index_list(counter);PRAGMA index_xinfo(sqlite_autoindex_counter_1)",
        "PRAGMA foreign_key_list(counter);PRAGMA foreign_key_check",
        "EXPLAIN SELECT * FROM absent",
        "EXPLAIN SELECT absent FROM counter");
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void readerKeepsItsSnapshotAndCommits(String script) throws Exception {
    TestTransaction reader = begin(alice);
    for (int i = 0; i < 2; i++) {
      run(reader, script);
      assertThat(rowsOf(reader.step(READ))).containsExactly("0");
      given(INCREMENT, "CREATE TABLE unrelated" + i + "(a)");
    }

    assertThat(reader.commit()).as("is proposed").isFalse();
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void replicasGetTheSameResultsIfItWritesLater(String script) throws Exception {
    TestTransaction transaction = begin(alice);
    run(transaction, script);
    transaction.step("SELECT random()");
    transaction.step(INCREMENT);

    commit(transaction);

    assertThat(stored(READ)).containsExactly("1");
  }

  @Test
  void savepointFromBeforeTheFirstWriteUndoesIt() throws Exception {
    TestTransaction transaction = begin(alice, "SAVEPOINT a", READ, INCREMENT, "ROLLBACK TO a");

    assertThat(rowsOf(transaction.step(READ))).containsExactly("0");
    commit(transaction);
    assertThat(stored(READ)).containsExactly("0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"RELEASE b", "RELEASE a", "ROLLBACK TO a"})
  void savepointThatHasEndedIsUnknown(String end) throws Exception {
    TestTransaction transaction = begin(alice, "SAVEPOINT a", "SAVEPOINT b", end);

    assertThat(transaction.step("ROLLBACK TO b")).isInstanceOf(CommandResult.Failed.class);
  }

  @Test
  void savepointKeepsNobodyFromTheWriter() throws Exception {
    given("CREATE TABLE note(a)");
    TestTransaction first = begin(alice, "SAVEPOINT a", "INSERT INTO note VALUES (1)");
    commit(begin(bob, "SAVEPOINT a", READ, INCREMENT));

    assertThat(rowsOf(first.step(READ))).containsExactly("1");
    commit(first);
  }

  @Test
  void queryAfterAPragmaSeesTheLatestRowsAlthoughItsProfileNeverWrote() throws Exception {
    for (int i = 0; i < 300; i++) {
      TestTransaction reader = begin(alice);
      run(reader, "PRAGMA user_version");
      reader.commit();
    }
    TestTransaction transaction = begin(alice);
    run(transaction, "PRAGMA user_version");
    given(INCREMENT);

    assertThat(rowsOf(transaction.step(READ))).containsExactly("1");
  }

  @Test
  void pragmaSeesTheLatestValueAlthoughItsProfileNeverWrote() throws Exception {
    for (int i = 0; i < 300; i++) {
      begin(alice, "SELECT 1").commit();
    }
    TestTransaction transaction = begin(alice, "SELECT 1");
    given("PRAGMA user_version = 7");
    run(transaction, "PRAGMA user_version");
    assertThat(rowsOf(transaction.answer())).containsExactly("7");
  }

  @Test
  void readerThatCannotWriteAnyMoreReleasesTheWriter() throws Exception {
    TestTransaction reader = begin(alice, "SAVEPOINT a", READ);
    given(INCREMENT);
    reader.step(READ);
    assertThat(begin(bob).send(INCREMENT).waits()).isFalse();
  }

  @Test
  void missingTableMustStillBeMissingAtAWrite() throws Exception {
    TestTransaction transaction = begin(alice);
    run(transaction, "EXPLAIN SELECT * FROM absent");
    given("CREATE TABLE absent(a)");

    assertLost("40001", () -> transaction.step(INCREMENT));
  }

  @ParameterizedTest
  @ValueSource(strings = {READ, READ + " WHERE id = ?"})
  void readerDoesNotMissATableThatItsSnapshotHas(String query) throws Exception {
    TestTransaction reader = begin(alice, READ);
    given("DROP TABLE counter");

    assertLost("40001", () -> run(reader, "EXPLAIN " + query));
  }

  private static void run(TestTransaction transaction, String script) throws Exception {
    for (String sql : Splitter.on(';').split(script)) {
      List<StatementCommand> query =
          List.of(new StatementCommand(new StatementCall(sql), Kind.QUERY, Rows.RESULT, 0));
      if (TestReplica.statement(sql).kind() == Kind.SAVEPOINT) {
        transaction.send(sql);
      } else if (sql.startsWith("EXPLAIN")) {
        transaction.provisional.refresh(query, () -> false);
        transaction.send(() ->
            transaction
                .provisional
                .statements()
                .run(StepRequest.of(query, new StepRequest.IfFailing()))
                .result());
      } else {
        transaction.send(() -> transaction.take(query));
      }
      assertThat(transaction.answer() instanceof CommandResult.Failed)
          .as(sql)
          .isEqualTo(sql.startsWith("EXPLAIN"));
    }
  }
}
