package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.transaction.script.StepOutcome.NoRoom;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteConnection;

/** The memory of open transactions: limited together, and given back by every end. */
final class StepMemoryTest {
  private static final String INSERT = "INSERT INTO t(v) VALUES (?)";
  private static final int LARGE = 600_000;

  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    cluster.registry().limitSteps(1_000_000);
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    cluster.execute(alice, "CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
  }

  @AfterEach
  void close() throws Exception {
    assertThat(cluster.registry().count()).isZero();
    assertThat(cluster.counter("heldBytes")).isZero();
    cluster.assertEqual();
    cluster.close();
  }

  private TestTransaction begin(SessionId session) {
    return cluster.begin(session, TransactionMode.OPTIMISTIC);
  }

  @Test
  void aStepThatDoesNotFitBesideOthersIsRefusedAndItsTransactionGoesOn() throws Exception {
    TestTransaction first = begin(alice);
    TestTransaction second = begin(bob);
    assertThat(first.step(INSERT, new byte[LARGE])).isInstanceOf(Executed.class);

    assertThat(second.step(INSERT, new byte[LARGE])).isEqualTo(new NoRoom().result());
    assertThat(second.step(INSERT, "small")).isInstanceOf(Executed.class);

    first.rollback();
    assertThat(second.step(INSERT, new byte[LARGE])).isInstanceOf(Executed.class);
    assertThat(second.commit()).isTrue();
    cluster.deliverAll();
    assertThat(second.committed()).isSameAs(Done.INSTANCE);
    assertThat(cluster.leader.query("SELECT length(v) FROM t"))
        .containsExactly("5", String.valueOf(LARGE));
  }

  @Test
  void oneThatIsAloneGetsWhatItWantsAndItsTimeGivesItBack() throws Exception {
    TestTransaction alone = begin(alice);
    for (int i = 0; i < 4; i++) {
      assertThat(alone.step(INSERT, new byte[LARGE])).isInstanceOf(Executed.class);
    }
    assertThat(cluster.counter("heldBytes")).isGreaterThan(4 * LARGE);

    cluster.registry().expire(TimeUnit.HOURS.toNanos(1));

    assertThat(cluster.counter("heldBytes")).isZero();
  }

  /** Gives whatever is asked for. */
  private static final class Room implements QueryMemory {
    int valueBytesMax = SMALL_BYTES;

    @Override
    public int valueBytesMax() {
      return valueBytesMax;
    }

    @Override
    public boolean widen() {
      valueBytesMax *= 16;
      return true;
    }

    @Override
    public boolean holdSort(long bytes) {
      return true;
    }
  }

  /** The commit shows that the follower, which has no room to ask, has drawn the same. */
  @ParameterizedTest
  @CsvSource({
    "SELECT hex(randomblob(9)) || length(randomblob(30000)), false",
    "SELECT hex(randomblob(9)) || length(randomblob(5000000)), true",
    "SELECT randomblob(300000) FROM sqlite_schema WHERE name = 't' ORDER BY 1, true"
  })
  void readThatTakesMuchAsksForRoom(String query, boolean asks) throws Exception {
    TestTransaction transaction = begin(alice);
    Room room = new Room();
    transaction.provisional.setRoom(room);

    assertThat(transaction.step(query)).isInstanceOf(Executed.class);

    assertThat(room.valueBytesMax > QueryMemory.SMALL_BYTES).isEqualTo(asks);
    assertThat(transaction.step(INSERT, new byte[LARGE])).isInstanceOf(Executed.class);
    assertThat(transaction.commit()).isTrue();
    cluster.deliverAll();
    assertThat(transaction.committed()).isSameAs(Done.INSTANCE);
  }

  /** The follower certifies the read without any limit. */
  @Test
  void readSeesALargeLiteralOfTheSchema() throws Exception {
    cluster.execute(alice, "CREATE VIEW literal AS SELECT x'" + "00".repeat(300_000) + "' b");
    TestTransaction transaction = begin(alice);
    transaction.provisional.setRoom(new Room());

    // The first step after a definition reads the schema, which exceeds a low limit by itself.
    assertThat(transaction.step("SELECT 1")).isInstanceOf(Executed.class);
    assertThat(transaction.step("SELECT length(b) FROM literal")).isInstanceOf(Executed.class);

    assertThat(transaction.step(INSERT, 1L)).isInstanceOf(Executed.class);
    assertThat(transaction.commit()).isTrue();
    cluster.deliverAll();
    assertThat(transaction.committed()).isSameAs(Done.INSTANCE);
  }

  @Test
  void manySmallStepsCountAsOneLargeOne() throws Exception {
    TestTransaction first = begin(alice);
    TestTransaction second = begin(bob);
    assertThat(second.step(INSERT, new byte[LARGE])).isInstanceOf(Executed.class);

    int steps = 0;
    while (first.step(INSERT, new byte[10_000]) instanceof Executed) {
      steps++;
    }

    assertThat(steps).isBetween(20, 40);
    first.rollback();
    second.rollback();
  }

  @Test
  void aStepWithoutMemoryEndsItsTransactionAndLeavesNothing() throws Exception {
    TestTransaction transaction = begin(alice);
    transaction.step(INSERT, "before");

    assertStepWithoutMemoryLeavesNothing(transaction);
  }

  @Test
  void norDoesOneThatFindsNoMemoryToBeUndone() throws Exception {
    TestTransaction transaction = begin(alice);
    transaction.step(INSERT, "before");
    WriterAccess access = cluster.leader.replica.access();
    access.lock().lock();
    try {
      ((SQLiteConnection) access.connection().writer().connection())
          .addCommitListener(
              new SQLiteCommitListener() {
                @Override
                public void onCommit() {}

                @Override
                public void onRollback() {
                  throw new OutOfMemoryError("for a test");
                }
              });
    } finally {
      access.lock().unlock();
    }

    assertStepWithoutMemoryLeavesNothing(transaction);
  }

  @Test
  void noMemoryInTheUpdateHookIsNoResultOfTheStatement() throws Exception {
    cluster.execute(bob, "INSERT INTO t(v) VALUES (1), (2)");
    TestTransaction transaction = begin(alice);
    WriterAccess access = cluster.leader.replica.access();
    access.lock().lock();
    try {
      ((SQLiteConnection) access.connection().writer().connection())
          .addUpdateListener((type, database, table, row) -> {
            if (table.equals("t")) {
              throw new OutOfMemoryError("for a test");
            }
          });
    } finally {
      access.lock().unlock();
    }

    assertThatThrownBy(() -> transaction.step("UPDATE t SET v = random()"))
        .isInstanceOfSatisfying(
            TransactionLostException.class, lost -> assertThat(lost.sqlState()).isEqualTo("53200"));
  }

  private void assertStepWithoutMemoryLeavesNothing(TestTransaction transaction) throws Exception {
    StatementCall call = new StatementCall(INSERT, new RowsWithoutMemory());
    transaction.provisional.beginRequest();
    assertThatThrownBy(() ->
            transaction
                .provisional
                .statements()
                .run(StepRequest.of(List.of(new StatementCommand(call, Kind.CHANGE)))))
        .isInstanceOfSatisfying(
            TransactionLostException.class, lost -> assertThat(lost.sqlState()).isEqualTo("53200"));
    transaction.provisional.endRequest();

    assertThat(cluster.leader.replica.fault()).isEmpty();
    cluster.execute(bob, "INSERT INTO t(v) VALUES ('after')");
    assertThat(cluster.leader.query("SELECT v FROM t")).containsExactly("after");
  }

  /** Two rows, of which the second finds no room in the heap when it is to be executed. */
  private static final class RowsWithoutMemory extends AbstractList<Object[]> {
    private int secondAskedFor;

    @Override
    public Object[] get(int row) {
      // Before that their lengths are compared, and their size is found out.
      if (row == 1 && ++secondAskedFor == 3) {
        throw new OutOfMemoryError("for a test");
      }
      return new Object[] {"row " + row};
    }

    @Override
    public int size() {
      return 2;
    }
  }
}
