package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.server.ProtocolClient;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A request that exceeds one of the operator's limits on work or data gets a clear error. */
@Tag("slow")
final class LimitsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final int WRITE_BYTES_MAX = 256 << 10;
  private static final String ENDLESS =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n";

  @TempDir static Path data;

  private static LockstepNode node;

  @BeforeAll
  static void start() throws Exception {
    WorkLimits work = new WorkLimits(3_000, WRITE_BYTES_MAX, 1 << 20, 1 << 20, 500, true);
    node =
        LockstepNode.start(
            TestNodes.single(data)
                .withLimits(NodeLimits.DEFAULT.withConnectionsMax(3).withWork(work)));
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

  private static void assertRefused(ServerMessage answer, String sqlState, String text) {
    assertThat(answer).isInstanceOf(Failure.class);
    assertThat(((Failure) answer).sqlState()).isEqualTo(sqlState);
    assertThat(((Failure) answer).message()).contains(text);
  }

  @Test
  void readThatTakesTooLongIsEndedWhateverTheClientAllows() throws Exception {
    try (ProtocolClient client = connect()) {
      assertRefused(client.execute(ENDLESS), "57014", "timeout");
      assertRefused(
          client.ask(client.call(ENDLESS).timeoutMillis(60_000).build()), "57014", "timeout");
      assertRefused(client.inTransaction(1, ENDLESS), "57014", "timeout");
    }
  }

  @Test
  void writeThatIsTooLargeIsRefusedAndTheConnectionGoesOn() throws Exception {
    try (ProtocolClient client = connect()) {
      client.execute("CREATE TABLE large(b)");
      ServerMessage refusal =
          client.execute("INSERT INTO large VALUES (?)", (Object) new byte[WRITE_BYTES_MAX]);
      assertRefused(refusal, "54000", "262144 are allowed");
      assertThat(((Failure) refusal).vendorCode()).isEqualTo(Limits.ENTRY_TOO_LARGE);
      client.inTransaction(1, "INSERT INTO large VALUES (?)", (Object) new byte[WRITE_BYTES_MAX]);
      assertRefused(client.commit(1), "54000", "262144 are allowed");
      assertThat(client.execute("INSERT INTO large VALUES (1)")).isInstanceOf(Executed.class);
      assertThat(client.query("SELECT count(*) FROM large")).hasToString("[[1]]");
      client.execute("DROP TABLE large");
    }
  }

  @Test
  void fullDatabaseTakesNothingMoreUntilSomethingIsDeleted() throws Exception {
    try (ProtocolClient client = connect()) {
      client.execute("CREATE TABLE growing(b)");
      String insert = "INSERT INTO growing VALUES (randomblob(200000))";
      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> assertRefused(client.execute(insert), "53100", "the database is full"));
      assertRefused(client.execute("ALTER FEED f ON growing"), "53100", "the database is full");
      assertRefused(client.execute("ALTER FEED f KEEP 1 HOUR"), "42P01", "no such feed");
      assertRefused(client.inTransaction(1, insert), "53100", "the database is full");
      assertThat(client.inTransaction(1, "SELECT count(*) FROM growing"))
          .isInstanceOf(Stepped.class);
      assertThat(client.execute("DELETE FROM growing")).isInstanceOf(Executed.class);
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(client.execute(insert)).isInstanceOf(Executed.class));
      client.execute("DROP TABLE growing");
    }
  }

  @Test
  void clientThatDoesNotTakeItsResultsKeepsOthersFromLargeOnesOnly() throws Exception {
    try (ProtocolClient slow = connect();
        ProtocolClient other = connect()) {
      int requests = 4;
      for (int i = 1; i <= requests; i++) {
        slow.send(100 + i, slow.call("SELECT zeroblob(12000000)").build());
      }
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> {
            ServerMessage answer = other.ask(other.call("SELECT zeroblob(100000)").build());
            assertRefused(answer, "53200", "too many large results");
            assertThat(((Failure) answer).kind()).isEqualTo(FailureKind.BUSY);
          });
      assertThat(other.query("SELECT 1")).hasToString("[[1]]");
      assertRefused(other.inTransaction(1, "SELECT 1"), "53200", "too many results");
      for (int i = 1; i <= requests; i++) {
        slow.answerTo(100 + i);
      }
      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> assertThat(node.status().values()).containsEntry("results.heldBytes", "0"));
      assertThat(other.query("SELECT 1")).hasToString("[[1]]");
    }
  }
}
