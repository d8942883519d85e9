package dev.lockstep.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Cancel;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Done;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.TestNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client is told of a write is so, whatever ends the request and however often it comes. */
@Tag("slow")
final class OneOutcomeIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** Takes SQLite some tenths of a second at least. */
  private static final String SLOW =
      "SELECT count(*) AS n FROM (WITH RECURSIVE i(x) AS"
          + " (SELECT 1 UNION ALL SELECT x + 1 FROM i WHERE x < 3000000) SELECT x FROM i)";

  private static final String ENDLESS = SLOW.replace("x < 3000000", "x > 0");

  @TempDir static Path data;

  private static LockstepNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LockstepNode.start(TestNodes.single(data));
    TestNodes.awaitLead(node);
  }

  @AfterAll
  static void stop() {
    node.stop();
  }

  private static ProtocolClient connect() throws Exception {
    ProtocolClient client = ProtocolClient.connect(node.clientPort(), TestNodes.DATABASE);
    client.openSession();
    return client;
  }

  private static void failed(ServerMessage answer, String sqlState) {
    assertThat(answer).isInstanceOf(Failure.class);
    assertThat(((Failure) answer).sqlState()).as(answer.toString()).isEqualTo(sqlState);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE made(b)",
        "ALTER TABLE changed ADD COLUMN b",
        "ALTER TABLE changed RENAME COLUMN a TO c",
        "DROP TABLE changed"
      })
  void aDefinitionThatIsSentAgainIsAnsweredByItsResult(String definition) throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      client.execute("DROP TABLE IF EXISTS made");
      client.execute("DROP TABLE IF EXISTS changed");
      client.execute("CREATE TABLE changed(a)");
      long sequence = client.sequence() + 1;
      Execute request = client.call(definition).sequence(sequence).build();
      ServerMessage first = client.ask(request);

      assertThat(first).isInstanceOf(Executed.class);
      assertThat(other.ask(request)).isEqualTo(first);
      // Another write with the same text is judged by what it says.
      assertThat(client.ask(client.call(definition).sequence(sequence + 1).build()))
          .isInstanceOf(Failure.class);
    }
  }

  @Test
  void aWriteThatIsOnItsWayIsNotTimedOutByBeingSentAgain() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      client.execute("DROP TABLE IF EXISTS slow");
      String text = "CREATE TABLE slow AS " + SLOW;
      long sequence = client.sequence() + 1;
      client.send(77, client.call(text).sequence(sequence).build());
      await()
          .atMost(PATIENCE)
          .until(() -> !node.status().values().get("writes.inFlight").equals("0"));
      Execute again = client.call(text).sequence(sequence).timeoutMillis(1).build();

      ServerMessage answer;
      do {
        // As the driver does, if the write keeps a busy machine from answering for seconds.
        answer = other.ask(again);
      } while (answer instanceof Failure failure && failure.kind() == FailureKind.BUSY);

      assertThat(answer).isInstanceOf(Executed.class);
      assertThat(client.answerTo(77)).isInstanceOf(Executed.class);
      assertThat(client.query("SELECT count(*) FROM slow")).hasToString("[[1]]");
    }
  }

  /** The first connection may be dead, though nobody has noticed. */
  @Test
  void whoCancelsAWriteThatWasSentAgainEndsItsFirstAttempt() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = new ProtocolClient(node.clientPort());
        ProtocolClient canceller = ProtocolClient.connect(node.clientPort(), "")) {
      ServerMessage.Welcome welcome = other.hello(TestNodes.DATABASE);
      client.execute("DROP TABLE IF EXISTS endless");
      Execute write =
          client.call("CREATE TABLE endless AS " + ENDLESS).sequence(client.sequence() + 1).build();
      client.send(77, write);
      await().atMost(PATIENCE).until(OneOutcomeIT::isTried);
      other.send(78, write);
      ExecutorService reader = Executors.newSingleThreadExecutor();
      try {
        Future<ServerMessage> told = reader.submit(() -> other.answerTo(78));
        await()
            .atMost(PATIENCE)
            .until(() -> {
              canceller.ask(new Cancel(welcome.connection(), welcome.cancelKey()));
              return told.isDone();
            });

        failed(told.get(), "57014");
        failed(client.answerTo(77), "57014");
      } finally {
        reader.shutdownNow();
      }
    }
  }

  /** Whether a write that takes long runs before the log gets it. */
  private static boolean isTried() {
    return runsStatement("lockstep-long-write");
  }

  private static boolean runsStatement(String threadName) {
    return Thread.getAllStackTraces().entrySet().stream()
        .anyMatch(thread ->
            thread.getKey().getName().startsWith(threadName)
                && Arrays.stream(thread.getValue())
                    .anyMatch(frame -> frame.getClassName().endsWith(".StatementRunner")));
  }

  /** Nobody but transactions may write, and they do not come to the log before their turn. */
  @Test
  void transactionsDoNotWaitForeverForAWriteWithoutAnEnd() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      client.execute("DROP TABLE IF EXISTS number");
      client.execute("CREATE TABLE number(n)");
      client.send(
          77, client.call("INSERT INTO number " + ENDLESS).sequence(client.sequence() + 1).build());
      await().atMost(PATIENCE).until(OneOutcomeIT::isTried);

      assertThat(other.inTransaction(1, "INSERT INTO number VALUES (2)"))
          .isInstanceOf(Stepped.class);

      failed(client.answerTo(77), "57014");
      assertThat(other.commit(1)).isInstanceOf(Done.class);
    }
  }

  @Test
  void aCommitThatIsCancelledWhileItWaitsIsRolledBack() throws Exception {
    try (ProtocolClient client = new ProtocolClient(node.clientPort());
        ProtocolClient busy = connect();
        ProtocolClient canceller = ProtocolClient.connect(node.clientPort(), "")) {
      ServerMessage.Welcome welcome = client.hello(TestNodes.DATABASE);
      client.openSession();
      client.execute("DROP TABLE IF EXISTS payment");
      client.execute("CREATE TABLE payment(id)");
      client.inTransaction(1, "INSERT INTO payment VALUES (1)");
      // This reads the whole table, so the commit of the first one has to wait for it.
      busy.inTransaction(1, "INSERT INTO payment SELECT count(*) + 2 FROM payment");
      busy.send(77, busy.call("INSERT INTO payment " + SLOW).transaction(1).build());
      // Else the commit could come first, and would not wait.
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> runsStatement("lockstep-worker"));
      client.send(78, new Commit(client.session(), client.sequence() + 1, 1));
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> node.status().values().get("transactions.waiting").equals("1"));

      canceller.ask(new Cancel(welcome.connection(), welcome.cancelKey()));
      failed(client.answerTo(78), "57014");
      assertThat(node.status().values()).containsEntry("transactions.waiting", "0");
      assertThat(busy.answerTo(77)).isInstanceOf(Stepped.class);
      assertThat(busy.commit(1)).isInstanceOf(Done.class);
      assertThat(client.query("SELECT count(*) FROM payment WHERE id = 1")).hasToString("[[0]]");
      failed(client.inTransaction(1, "SELECT 1"), "40001");
    }
  }

  @Test
  void whatWasToldToBeCancelledWasNotDone() throws Exception {
    int times = 600;
    AtomicBoolean stop = new AtomicBoolean();
    ExecutorService threads = Executors.newSingleThreadExecutor();
    try (ProtocolClient client = new ProtocolClient(node.clientPort());
        ProtocolClient canceller = ProtocolClient.connect(node.clientPort(), "")) {
      ServerMessage.Welcome welcome = client.hello(TestNodes.DATABASE);
      client.openSession();
      client.execute("DROP TABLE IF EXISTS race");
      client.execute("CREATE TABLE race(id INTEGER PRIMARY KEY)");
      Future<?> cancels =
          threads.submit(() -> {
            Random random = new Random(1);
            while (!stop.get()) {
              canceller.ask(new Cancel(welcome.connection(), welcome.cancelKey()));
              for (int i = random.nextInt(5_000); i > 0; i--) {
                Thread.onSpinWait();
              }
            }
            return null;
          });
      List<Object> expected = new ArrayList<>();
      for (long id = 1; id <= times; id++) {
        boolean inTransaction = id % 2 == 0;
        ServerMessage answer =
            inTransaction
                ? client.inTransaction(id, "INSERT INTO race VALUES (?)", id)
                : client.execute("INSERT INTO race VALUES (?)", id);
        if (inTransaction) {
          boolean taken = answer instanceof Stepped;
          answer = client.commit(id);
          if (!taken && answer instanceof Done) {
            continue;
          }
        }
        if (answer instanceof Failure) {
          failed(answer, "57014");
        } else {
          expected.add(List.of(id));
        }
      }
      stop.set(true);
      cancels.get();
      assertThat(client.query("SELECT id FROM race ORDER BY id")).isEqualTo(expected);
    } finally {
      stop.set(true);
      threads.shutdown();
    }
  }

  @Test
  void aTransactionIsCommittedByTheSessionThatItBeganWith() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      client.execute("DROP TABLE IF EXISTS made_by");
      client.execute("CREATE TABLE made_by(id INTEGER PRIMARY KEY, parent)");
      client.execute("INSERT INTO made_by VALUES (100, NULL)");
      other.execute("INSERT INTO made_by VALUES (200, NULL)");
      client.inTransaction(1, "INSERT INTO made_by VALUES (300, last_insert_rowid())");

      Failure refusal = (Failure) client.ask(new Commit(other.session(), 2, 1));
      assertThat(refusal.kind()).isEqualTo(FailureKind.TRANSACTION_LOST);
      assertThat(other.query("SELECT count(*) FROM made_by")).hasToString("[[2]]");
    }
  }

  @Test
  void anAppliedWriteWhoseAnswerIsTooLargeIsToldAsApplied() throws Exception {
    try (ProtocolClient client = connect()) {
      String table = "with_a_long_name_" + "x".repeat(2_000);
      client.execute("CREATE TABLE " + table + "(id INTEGER PRIMARY KEY, a, b, c, d)");
      List<StatementCall> calls = new ArrayList<>();
      for (int i = 0; i < 4_000; i++) {
        calls.add(new StatementCall("INSERT INTO " + table + " DEFAULT VALUES RETURNING *"));
      }
      String[] texts = calls.stream().map(StatementCall::sql).toArray(String[]::new);
      ClientMessage write = client.calls(texts).sequence(client.sequence() + 1).build();

      failed(client.ask(write), "54L01");
      failed(client.ask(write), "54L01");
      assertThat(client.query("SELECT count(*) FROM " + table)).hasToString("[[4000]]");

      client.resume(client.session(), client.sequence() + 1);
      // In a transaction the client would not know of a part of it.
      Failure lost = (Failure) client.ask(client.calls(texts).transaction(1).build());
      assertThat(lost.kind()).isEqualTo(FailureKind.TRANSACTION_LOST);
      failed(client.commit(1), "40001");
      assertThat(client.query("SELECT count(*) FROM " + table)).hasToString("[[4000]]");
    }
  }

  @Test
  void aRefusedTextOfASessionThatIsGoneSaysThatNothingIsKnown() throws Exception {
    try (ProtocolClient client = connect()) {
      client.execute("CREATE TABLE there(a)");
      client.resume(SessionId.random(), 5);
      Failure refusal = (Failure) client.execute("CREATE TABLE there(a)");
      assertThat(refusal.kind()).isEqualTo(FailureKind.SESSION_UNKNOWN);
    }
  }

  @Test
  void aNamedLockIsNotToBeHadWithMoreThanEveryWriteMayTake() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      failed(client.execute("SELECT lockstep_lock('job', 0), (" + SLOW + ")"), "54001");

      ServerMessage lock = other.execute("SELECT lockstep_lock('job', 0)");
      assertThat(ProtocolClient.rowsOf((Executed) lock)).hasToString("[[1]]");
    }
  }

  /** As drivers do whose node is lost: with the number of the last write. */
  @Test
  void aQueryThatGoesOnBehindItsFirstRowsIsNotTakenForTheLastWrite() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      client.execute("DROP TABLE IF EXISTS list");
      client.execute("CREATE TABLE list(id INTEGER PRIMARY KEY)");
      client.execute("INSERT INTO list VALUES (1), (2), (3)");
      String query = "SELECT id FROM list ORDER BY id";
      Executed first = (Executed) client.ask(client.call(query).fetchSize(1).build());
      RowsDigest received = new RowsDigest();
      received.add(first.results().get(0).rows().batch());
      client.execute("INSERT INTO list VALUES (4) RETURNING id");

      ServerMessage rest =
          other.ask(client.call(query).sequence(client.sequence()).seen(received.seen()).build());

      assertThat(ProtocolClient.rowsOf((Executed) rest)).hasToString("[[2], [3], [4]]");
    }
  }

  @Test
  void aCommitThatIsAnsweredAgainLeavesNoTransactionOpen() throws Exception {
    try (ProtocolClient client = connect();
        ProtocolClient other = connect()) {
      client.execute("DROP TABLE IF EXISTS moved");
      client.execute("CREATE TABLE moved(id)");
      client.inTransaction(1, "INSERT INTO moved VALUES (1)");
      Commit commit = new Commit(client.session(), client.sequence() + 1, 1);
      assertThat(client.ask(commit)).isInstanceOf(Done.class);

      other.resume(client.session(), client.sequence() + 1);
      other.inTransaction(1, "INSERT INTO moved VALUES (1)");
      assertThat(other.ask(commit)).isInstanceOf(Done.class);

      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> node.status().values().get("transactions").equals("0"));
      assertThat(client.query("SELECT count(*) FROM moved")).hasToString("[[1]]");
    }
  }
}
