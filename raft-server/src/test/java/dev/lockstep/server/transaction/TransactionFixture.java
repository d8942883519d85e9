package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.keys.KeyedStep;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.sql.facts.rows.KeyedInsert;
import dev.lockstep.sql.runtime.function.RandomKey;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A leader, a follower and six clients. The clock stands still unless a test lets time pass. */
abstract class TransactionFixture {
  static final String MAKES_LONG = "RELEASE unknown";

  @TempDir Path directory;
  LeaderAndFollower cluster;
  final List<SessionId> sessions = new ArrayList<>();
  SessionId alice;
  SessionId bob;
  SessionId carol;

  @BeforeEach
  final void openCluster() {
    open(directory.resolve("default"), TransactionOptions.DEFAULT);
  }

  final void open(Path place, TransactionOptions options) {
    cluster = new LeaderAndFollower(place, options);
    cluster.registry().context().locks.checkInvariants();
    cluster.apply(
        new RaiseFormat(
            TestReplica.DATABASE,
            Command.FORMAT_VERSION,
            new RandomKey(new byte[RandomKey.BYTES])));
    sessions.clear();
    for (int i = 1; i <= 6; i++) {
      sessions.add(cluster.openSession(i));
    }
    alice = sessions.get(0);
    bob = sessions.get(1);
    carol = sessions.get(2);
  }

  @AfterEach
  final void closeCluster() {
    cluster.close();
  }

  /** Autocommit statements that must succeed. */
  final void given(String... statements) {
    assertThat(cluster.execute(sessions.get(5), statements)).isInstanceOf(Executed.class);
  }

  /** A transaction whose first steps succeed without waiting. */
  final TestTransaction begin(SessionId session, String... steps) throws TransactionLostException {
    return take(cluster.begin(session), steps);
  }

  /** Like {@link #begin}, for a transaction that a failed savepoint statement has made long. */
  final TestTransaction beginLong(SessionId session, String... steps)
      throws TransactionLostException {
    TestTransaction transaction = cluster.begin(session);
    transaction.step(MAKES_LONG);
    assertThat(transaction.provisional.isLong()).isTrue();
    return take(transaction, steps);
  }

  final TestTransaction beginOptimistic(SessionId session, String... steps)
      throws TransactionLostException {
    return take(cluster.begin(session, TransactionMode.OPTIMISTIC), steps);
  }

  private static TestTransaction take(TestTransaction transaction, String... steps)
      throws TransactionLostException {
    for (String sql : steps) {
      assertThat(transaction.step(sql)).as(sql).isInstanceOf(Executed.class);
    }
    return transaction;
  }

  /** Sends an INSERT whose key the leader draws. */
  final KeyedStep sendWithDrawnKey(TestTransaction transaction, String sql, Object value)
      throws Exception {
    KeyedInsert insert =
        cluster.leader.parts.analyzer.rowAccess(cluster.analyze(sql)).keyedInsert();
    KeyedStep step = new KeyedStep(TestReplica.statement(sql, value), insert, 0);
    transaction.send(() ->
        transaction
            .provisional
            .statements()
            .run(StepRequest.of(step.withoutKeys(), new StepRequest.Keyed(step)))
            .result());
    return step;
  }

  /** Commits a transaction that has written, and has both replicas apply it. */
  final void commit(TestTransaction transaction) throws Exception {
    assertThat(transaction.commit()).as("a commit is proposed").isTrue();
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  /**
   * Commits as a node does, which proposes anew what replicas return. Gives the number of entries.
   */
  final int commitUntilDecided(TestTransaction transaction) throws Exception {
    for (int entries = 1; ; entries++) {
      assertThat(transaction.commit()).as("a commit is proposed").isTrue();
      cluster.deliverAll();
      cluster.assertEqual();
      if (!(transaction.committed() instanceof CommandResult.OverBudget)) {
        assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
        return entries;
      }
    }
  }

  final List<String> stored(String query) throws SQLException {
    return cluster.leader.query(query);
  }

  /** The rows of a result, with a bar between their values. */
  static List<String> rowsOf(CommandResult result) {
    StatementResult.RowSet set = resultOf(result).rows();
    List<String> rows = new ArrayList<>();
    for (RowReader row = new RowReader(set.batch(), set.columns().size()); row.next(); ) {
      List<String> values = new ArrayList<>();
      for (int i = 0; i < set.columns().size(); i++) {
        values.add(String.valueOf(row.value(i)));
      }
      rows.add(String.join("|", values));
    }
    return rows;
  }

  static long countOf(CommandResult result) {
    return resultOf(result).updateCounts()[0];
  }

  private static StatementResult resultOf(CommandResult result) {
    assertThat(result).isInstanceOf(CommandResult.Executed.class);
    return ((CommandResult.Executed) result).results().get(0);
  }

  static void assertLost(String sqlState, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            TransactionLostException.class, e -> assertThat(e.sqlState()).isEqualTo(sqlState));
  }
}
