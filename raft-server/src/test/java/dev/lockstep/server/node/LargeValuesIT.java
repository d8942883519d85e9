package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.server.ProtocolClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The largest values. */
@Tag("slow")
final class LargeValuesIT {
  private static final String INSERT = "INSERT INTO large VALUES (?, ?)";

  @TempDir private Path directory;
  private LockstepNode node;
  private ProtocolClient client;

  @BeforeEach
  void start() throws Exception {
    node = LockstepNode.start(TestNodes.single(directory));
    TestNodes.awaitLead(node);
    client = ProtocolClient.connect(node.clientPort(), TestNodes.DATABASE);
    client.openSession();
    assertThat(client.execute("CREATE TABLE large(id INTEGER PRIMARY KEY, v BYTEA)"))
        .isInstanceOf(Executed.class);
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    node.close();
  }

  @Test
  void theLargestValueIsStoredWithAndWithoutATransaction() throws Exception {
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
}
