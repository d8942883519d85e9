package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.transaction.state.TransactionLostException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteConnection;

/** A leader whose heap has no room in the middle of applying, and the log goes on. */
final class ApplyMemoryTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    cluster.execute(alice, "CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
  }

  @AfterEach
  void close() throws Exception {
    assertThat(cluster.leader.replica.fault()).isEmpty();
    assertThat(cluster.leader.replica.noMemory()).isEmpty();
    cluster.assertEqual();
    cluster.close();
  }

  private SQLiteConnection connection() {
    WriterAccess access = cluster.leader.replica.access();
    access.lock().lock();
    try {
      return (SQLiteConnection) access.connection().writer().connection();
    } finally {
      access.lock().unlock();
    }
  }

  /** Makes the next use of the database's path run out of memory. */
  private void failNextReopening() throws ReflectiveOperationException {
    Field writerField = Replica.class.getDeclaredField("writer");
    Field fileField = StateWriter.class.getDeclaredField("currentFile");
    writerField.setAccessible(true);
    fileField.setAccessible(true);
    StateWriter writer = (StateWriter) writerField.get(cluster.leader.replica);
    Path file = writer.currentFile();
    InvocationHandler failsOnce =
        (proxy, method, arguments) -> {
          fileField.set(writer, file);
          throw new OutOfMemoryError("for a test");
        };
    fileField.set(writer, Proxy.newProxyInstance(null, new Class<?>[] {Path.class}, failsOnce));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatWasStoredBeforeItWasNotedIsNotAppliedAgain(boolean reopeningFails) throws Exception {
    if (reopeningFails) {
      failNextReopening();
    }
    connection()
        .addCommitListener(
            new SQLiteCommitListener() {
              @Override
              public void onCommit() {
                // SQLite carries the commit out before Java hears of it.
                throw new OutOfMemoryError("for a test");
              }

              @Override
              public void onRollback() {}
            });

    CommandResult result = cluster.execute(alice, "INSERT INTO t(v) VALUES ('once')");

    assertThat(result).isInstanceOf(Executed.class);
    assertThat(cluster.leader.query("SELECT v FROM t")).containsExactly("once");
    assertThat(cluster.execute(alice, "INSERT INTO t(v) VALUES ('next')"))
        .isInstanceOf(Executed.class);
  }

  @Test
  void aStepThatComesNextDoesNotFindWhatIsHalfDone() throws Exception {
    TestTransaction transaction = cluster.begin(bob);
    CompletableFuture<CommandResult> step = new CompletableFuture<>();
    Thread client =
        new Thread(() -> {
          try {
            step.complete(transaction.step("UPDATE t SET v = 0"));
          } catch (TransactionLostException | RuntimeException | Error e) {
            step.completeExceptionally(e);
          }
        });
    connection()
        .addUpdateListener((type, database, table, row) -> {
          if (client.getState() == Thread.State.NEW) {
            client.start();
            await().until(cluster.leader.replica.access().lock()::isWaitedFor);
            throw new OutOfMemoryError("for a test");
          }
        });

    CommandResult result = cluster.execute(alice, "INSERT INTO t(v) VALUES ('once')");

    assertThat(step.get()).isInstanceOf(Executed.class);
    assertThat(result).isInstanceOf(Executed.class);
    transaction.provisional.rollback();
    assertThat(cluster.leader.query("SELECT v FROM t")).containsExactly("once");
  }
}
