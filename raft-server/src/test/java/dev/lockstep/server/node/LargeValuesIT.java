package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClientMessage.Fetch;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.ProtocolClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The largest values, and what becomes of them beside clients and members of version 1. */
@Tag("slow")
final class LargeValuesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String INSERT = "INSERT INTO large VALUES (?, ?)";

  @TempDir private Path directory;
  private LockstepNode node;
  private ProtocolClient client;
  private int port;

  private void startWithFormat(int format) throws Exception {
    NodeConfig config = TestNodes.single(directory).withFormatMax(format);
    port = config.self().clientPort();
    node = LockstepNode.start(config);
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(node.status().values())
                .containsEntry("role", "LEADER")
                .containsEntry("format.agreed", String.valueOf(format)));
    client = ProtocolClient.connect(port, TestNodes.DATABASE);
    await().atMost(PATIENCE).ignoreExceptions().untilAsserted(client::openSession);
    assertThat(client.execute("CREATE TABLE large(id INTEGER PRIMARY KEY, v)"))
        .isInstanceOf(Executed.class);
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    node.close();
  }

  @Test
  void theLargestValueIsStoredWithAndWithoutATransaction() throws Exception {
    startWithFormat(2);
    byte[] blob = new byte[Limits.ROW_BYTES_MAX];
    new Random(1).nextBytes(blob);

    assertThat(client.execute(INSERT, 1L, blob)).isInstanceOf(Executed.class);
    client.inTransaction(1, INSERT, 2L, blob);
    assertThat(client.commit(1)).isInstanceOf(ServerMessage.Done.class);

    for (long id = 1; id <= 2; id++) {
      Object stored = client.query("SELECT v FROM large WHERE id = ?", id).get(0).get(0);
      assertThat(Arrays.mismatch(blob, (byte[]) stored)).isEqualTo(-1);
    }
  }

  @Test
  void aLogOfFormatOneTakesNoEntryThatOlderMembersCannotRead() throws Exception {
    startWithFormat(1);
    byte[] blob = new byte[18 << 20];

    assertTooLarge(client.execute(INSERT, 1L, blob), "when all nodes run");
    assertTooLarge(client.inTransaction(1, INSERT, 2L, blob), "at most 12582912 bytes");
  }

  @Test
  void aClientOfVersionOneIsRefusedALargeRowAndCannotSkipIt() throws Exception {
    startWithFormat(2);
    String rows = "SELECT zeroblob(column1) FROM (VALUES (1), (17 << 20), (1))";
    try (ProtocolClient older = new ProtocolClient(port)) {
      older.ask(new Hello(1, 1, TestNodes.DATABASE, "", Map.of()));
      Executed first = (Executed) older.ask(older.call(rows).fetchSize(1).build());
      Fetch next = new Fetch(first.results().get(0).rows().cursor(), 1);

      assertTooLarge(older.ask(next), "upgrade");
      assertThat(older.ask(next)).isInstanceOf(Failure.class);
      assertThat(older.query("SELECT 1")).hasToString("[[1]]");
    }
  }

  private static void assertTooLarge(ServerMessage answer, String words) {
    assertThat(answer)
        .isInstanceOfSatisfying(
            Failure.class,
            failure -> {
              assertThat(failure.sqlState()).isEqualTo("54000");
              assertThat(failure.message()).contains(words);
            });
  }
}
