package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs as the log stores them. Their texts and results are part of format 4, and never change.
 */
final class GoldenProgramsTest {

  private TestReplica replica;
  private long sequence;

  @BeforeEach
  void open(@TempDir Path directory) {
    replica = new TestReplica(directory);
    replica.apply(
        TestReplica.open(TestReplica.SESSION),
        new RaiseFormat(TestReplica.DATABASE, 4, new RandomKey(new byte[RandomKey.BYTES])),
        TestReplica.execute(
            ++sequence,
            "CREATE TABLE t (v INTEGER UNIQUE)",
            "CREATE TABLE s " + SequenceUpdate.COLUMNS,
            "INSERT INTO s VALUES (10, 5)"));
  }

  @AfterEach
  void close() {
    replica.close();
  }

  @Test
  void repeatedEntryGivesItsRowsAndNoticesAgainAndWritesOnce() throws SQLException {
    String program =
        """
        PROGRAM 1 2 1 a 4 TEXT 1 b 7 INTEGER 2
        ROUTINE 0  4 4
        CALL 0 1 1 0 1 1 2
        NEXT 0 2 1 3 4
        EMIT 0 2 1 3
        JUMP 0 1
        ROUTINE 10 function f 5 15
        CHARGE 1 QUERY 46 SELECT count(*) FROM (SELECT 1 FROM t LIMIT ?) 0
        OPEN 2 CHANGE 47 INSERT INTO t VALUES (?1), (?1 + 1) RETURNING v 1 0 1 2
        EMIT 3 1 2
        NEXT 4 1 1 3 6
        EMIT 5 1 3
        JUMP 6 3
        NULL 7 3
        UNLESS 7 3 9
        RAISE 8 -1 -1 -1 -1
        INTEGER 9 -5 3
        COPY 9 3 2
        EMIT 9 1 2
        TEXT 10 4 done 4
        NOTICE 10 -1 4 -1 -1
        RETURN 11 1 4
        END\
        """;
    ExecuteCommand call = call(program, 7L);
    CommandResult result = replica.applyOne(call);

    assertThat(call.entryFormat()).isEqualTo(4);
    assertThat(rowsOf(result)).containsExactly("[done, 2]", "[done, 7]", "[done, 8]", "[done, -5]");
    assertThat(((Executed) result).warning()).isEqualTo("NOTICE 00000: done");
    assertThat(replica.applyOne(call)).isEqualTo(result);
    assertThat(stored()).containsExactly("7", "8");
  }

  @Test
  void handlerUndoesWritesButNeitherRegistersNorSequences() throws SQLException {
    String program =
        """
        PROGRAM 0 3 1 a 0  1 b 0  1 c 0  1
        ROUTINE 0  3 8
        TRY 1 1 2 23 6 -1 1 -1
        TRY 2 1 2 22 8 -1 -1 -1
        RUN 3 CHANGE 47 INSERT INTO t VALUES (nextval('s')) RETURNING v 0 ONE 1 0 -1
        RUN 4 CHANGE 24 INSERT INTO t VALUES (?) 1 0 ANY 0 -1
        ENDTRY 5
        ENDTRY 5
        RUN 6 CHANGE 47 INSERT INTO t VALUES (nextval('s')) RETURNING v 0 ONE 1 2 -1
        EMIT 7 3 0 1 2
        END\
        """;
    assertThat(rowsOf(replica.applyOne(call(program)))).containsExactly("[10, 23505, 15]");
    assertThat(stored()).containsExactly("15");
  }

  @Test
  void uncaughtErrorUndoesTheCallAndNamesItsOrigin() throws SQLException {
    String program =
        """
        PROGRAM 1 0 2
        ROUTINE 11 procedure p 1 2
        RUN 1 CHANGE 24 INSERT INTO t VALUES (1) 0 ANY 0 -1
        CALL 2 1 1 0 0 -1
        ROUTINE 10 function f 3 4
        TEXT 3 2 no 1
        TRY 3 1 0  3 2 -1 -1
        RAISE 4 0 1 -1 1
        RERAISE 5 2
        END\
        """;
    Failed failed = failureOf(program, "U0001");

    assertThat(failed.sqlState()).isEqualTo("U0001");
    assertThat(failed.message())
        .isEqualTo("no\n  Hint: no\n  Where: function f line 4\nprocedure p line 2");
    assertThat(failureOf(program, "08006").sqlState()).isEqualTo("P0001");
    assertThat(failureOf(program, "wrong").sqlState()).isEqualTo("42704");
    assertThat(stored()).isEmpty();
  }

  @Test
  void callWithoutFuelIsUndoneAndMayComeAgainWithMore() throws SQLException {
    String program =
        """
        PROGRAM 1 0 1
        ROUTINE 0  1 3
        TRY 1 1 0  3 -1 -1 -1
        RUN 2 CHANGE 24 INSERT INTO t VALUES (?) 1 0 ANY 0 -1
        CHARGE 3 QUERY 16 SELECT min(?, ?) 1 0
        END\
        """;
    assertThat(replica.applyOne(call(program, 4_997L))).isInstanceOf(Executed.class);
    ExecuteCommand tooMuch = call(program, 4_998L);

    assertThat(replica.applyOne(tooMuch)).isEqualTo(new CommandResult.OverBudget(5_000));
    assertThat(stored()).containsExactly("4997");
    assertThat(replica.applyOne(tooMuch.withOperationsMax(5_001))).isInstanceOf(Executed.class);
    assertThat(stored()).containsExactly("4997", "4998");
  }

  @Test
  void eachStatementHasItsOwnRandomNumbers() {
    String program =
        """
        PROGRAM 0 2 1 a 0  1 b 0  1
        ROUTINE 0  2 3
        RUN 1 QUERY 15 SELECT random() 0 FIRST 1 0 -1
        RUN 2 QUERY 15 SELECT random() 0 AT_MOST_ONE 1 1 -1
        EMIT 3 2 0 1
        END\
        """;
    assertThat(rowsOf(replica.applyOne(call(program))))
        .containsExactly("[1752579214460423993, -1407097046262240283]");
  }

  @Test
  void clientSeesOnlyItsOwnWrite() throws SQLException {
    reportInserts();
    String program =
        """
        PROGRAM 1 0 2
        ROUTINE 0  1 1
        ANSWER 0 FIRING 1 1 t 6 INSERT 0 1 1 NONE CHANGE 36 INSERT INTO t VALUES (?) RETURNING v 1 0
        ROUTINE 1 f 2 1
        RUN 1 FIRING 1 1 t 6 INSERT 0 0 NONE CHANGE 35 INSERT INTO t VALUES (?1), (?1 + 1) 1 -3 ANY 0 -1
        END\
        """;
    Executed result = (Executed) replica.applyOne(call(program, 3L, 40L));

    assertThat(rowsOf(result)).containsExactly("[3]");
    assertThat(result.results().get(0).updateCounts()).containsExactly(1);
    assertThat(replica.replica.sessions().valuesOf(TestReplica.SESSION).lastInsertRowid())
        .isEqualTo(1);
    assertThat(stored()).containsExactly("3", "40", "41");
  }

  @Test
  void handlerDoesNotRunAfterSqliteHasEndedTheTransaction() throws SQLException {
    String program =
        """
        PROGRAM 0 0 1
        ROUTINE 0  0 3
        TRY 1 1 0  2 -1 -1 -1
        RUN 2 CHANGE 41 INSERT OR ROLLBACK INTO t VALUES (1), (1) 0 ANY 0 -1
        RUN 3 CHANGE 24 INSERT INTO t VALUES (2) 0 ANY 0 -1
        END\
        """;
    assertThat(failureOf(program).sqlState()).isEqualTo("23505");
    assertThat(stored()).isEmpty();
  }

  @Test
  void handlerDoesNotCatchLimitThatNodesMayLower() {
    String program =
        """
        PROGRAM 0 0 1
        ROUTINE 0  0 2
        TRY 1 1 0  2 -1 -1 -1
        RUN 2 QUERY 26 SELECT zeroblob(100000000) 0 ANY 0 -1
        END\
        """;
    assertThat(failureOf(program).message()).contains("too big");
  }

  @Test
  void endlessRecursionFails() {
    String program =
        """
        PROGRAM 0 0 1
        ROUTINE 0  0 1
        CALL 1 0 0 0 -1
        END\
        """;
    assertThat(failureOf(program).sqlState()).isEqualTo("54001");
  }

  @Test
  void writeFiresItsTriggersAtItsEndAndCannotSkipThem() throws SQLException {
    reportInserts();
    String program =
        """
        PROGRAM 0 0 2
        ROUTINE 0  0 1
        ANSWER 0 FIRING 1 1 t 6 INSERT 0 1 1 NONE CHANGE 41 INSERT INTO t VALUES (1), (2) RETURNING v 0
        ROUTINE 1 f 2 1
        RUN 1 CHANGE 27 UPDATE t SET v = 10 * v + ? 1 1 ANY 0 -1
        END\
        """;

    assertThat(rowsOf(replica.applyOne(call(program)))).containsExactly("[1]", "[2]");
    assertThat(
            replica.applyOne(TestReplica.execute(++sequence, "INSERT OR IGNORE INTO t VALUES (3)")))
        .isInstanceOfSatisfying(Failed.class, e -> assertThat(e.sqlState()).isEqualTo("0AL01"));
    assertThat(stored()).containsExactly("112", "212");
  }

  @Test
  void statementTriggersSurroundTheWriteAndGetItsRows() throws SQLException {
    reportInserts();
    String program =
        """
        PROGRAM 0 0 3
        ROUTINE 0  0 1
        ANSWER 0 FIRING 3 BEFORE_STATEMENT 1 t 6 INSERT 0 1 1 NONE 1 t 6 INSERT 0 0 NONE \
        AFTER_STATEMENT_WITH_ROWS 1 t 6 INSERT 0 1 2 NONE CHANGE 29 INSERT INTO t VALUES (8), (9) 0
        ROUTINE 1 f 2 1
        RUN 1 FIRING 1 1 t 6 INSERT 0 0 NONE CHANGE 24 INSERT INTO t VALUES (7) 0 ANY 0 -1
        ROUTINE 1 g 3 2
        COUNTCALLS 1 3 1 2 2 2
        RUN 1 CHANGE 56 UPDATE t SET v = v + 10 * (json_array_length(?) * 5 + ?) 2 1 2 ANY 0 -1
        END\
        """;

    replica.applyOne(call(program));

    assertThat(stored()).containsExactly("127", "128", "129");
  }

  @Test
  void deferredEventsFireInOrderAndNoCommitLeavesThem() throws SQLException {
    replica.apply(
        TestReplica.execute(
            ++sequence,
            "CREATE VIEW lockstep_trigger_1_t_x AS SELECT '[] DEFERRABLE' AS after_events, 't' AS"
                + " after_table"));
    String program =
        """
        PROGRAM 2 0 3
        ROUTINE 0  2 6
        CALL 0 1 1 0 0 -1
        CALL 0 1 1 1 0 -1
        SETDEFERRED 0 1 x false
        CALL 0 1 1 0 0 -1
        UNLESS 0 1 6
        FIREDEFERRED 0 1 1 x 1 a 2 true
        ROUTINE 0  1 2
        DEFER 0 1 x 1 a true 1 0
        RUN 0 CHANGE 24 INSERT INTO t VALUES (?) 1 0 ANY 0 -1
        ROUTINE 0  1 1
        RUN 0 CHANGE 27 UPDATE t SET v = 10 * v + ? 1 0 ANY 0 -1
        END\
        """;

    assertThat(failureOf(program, 1L, 0L).sqlState()).isEqualTo("XX000");
    replica.applyOne(call(program, 3L, 4L));

    assertThat(stored()).containsExactly("334");
  }

  /** Stores what replicas read of an AFTER INSERT trigger. */
  private void reportInserts() {
    replica.apply(
        TestReplica.execute(
            ++sequence,
            "CREATE VIEW lockstep_trigger_1_t_x AS SELECT '[INSERT]' AS after_events, 't' AS"
                + " after_table"));
  }

  private ExecuteCommand call(String program, Object... values) {
    assertThat(RoutineProgram.parse(program).text()).isEqualTo(program);
    StatementCall call = new StatementCall(program, List.<Object[]>of(values));
    return TestReplica.execute(
        TestReplica.SESSION,
        ++sequence,
        List.of(new StatementCommand(call, Kind.CHANGE, Rows.RESULT, 0)));
  }

  private Failed failureOf(String program, Object... values) {
    return (Failed) replica.applyOne(call(program, values));
  }

  private List<String> stored() throws SQLException {
    return replica.query("SELECT v FROM t ORDER BY v");
  }

  private static List<String> rowsOf(CommandResult result) {
    assertThat(result).isInstanceOf(Executed.class);
    StatementResult.RowSet rows = ((Executed) result).results().get(0).rows();
    WireReader in = rows.batch().reader();
    return IntStream.range(0, rows.batch().rowCount())
        .mapToObj(row -> Arrays.toString(Values.readRow(in, rows.columns().size())))
        .toList();
  }
}
