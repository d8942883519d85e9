package dev.lockstep.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.DoublePrecision;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that sends no types is refused wherever the type of a value would decide the result. */
final class UntypedValuesIT {
  private final SoftAssertions softly = new SoftAssertions();
  private ProtocolClient client;

  @Test
  void valueOfAnotherTypeThanTheAssumedOneIsRefused(@TempDir Path data) throws Exception {
    LockstepNode node = LockstepNode.start(TestNodes.single(data));
    try {
      TestNodes.awaitLead(node);
      try (ProtocolClient opened = ProtocolClient.connect(node.clientPort(), TestNodes.DATABASE)) {
        client = opened;
        client.openSession();
        assertThat(
                client.execute(
                    "CREATE TABLE item (a DECIMAL(10,2), n NUMERIC, i INT, s TEXT, f BOOLEAN);"
                        + " INSERT INTO item VALUES (0.30, NULL, 5, '1', true)"))
            .isInstanceOf(Executed.class);

        assertRefused("UPDATE item SET s = CASE WHEN f THEN ? END", new BigDecimal("1.50"));
        assertRefused("UPDATE item SET i = i * ?", new DoublePrecision(0.5));
        assertRefused("UPDATE item SET a = a - ?", new DoublePrecision(0.285));
        assertRefused("SELECT x || '' FROM (SELECT ? AS x) AS v", true);
        assertRefused("SELECT floor(x * 100) FROM (SELECT ? AS x) AS v", new DoublePrecision(1.15));
        assertRefused("SELECT floor(coalesce(n, ?) * 100) FROM item", new DoublePrecision(1.15));
        assertRefused(
            "SELECT floor(coalesce(n / 2, ?) * 100) FROM item", new DoublePrecision(1.15));
        assertRefused("SELECT round(?)", new DoublePrecision(2.5));
        assertRefused("SELECT count(*) WHERE ? = '1.5'", new BigDecimal("1.50"));
        assertRefused(
            "SELECT count(*) WHERE (SELECT ?) < 1", new BigDecimal("0.12499999999999999999"));
      }
    } finally {
      node.stop();
    }
    softly.assertAll();
  }

  private void assertRefused(String sql, Object value) throws IOException {
    ServerMessage answer = client.execute(sql, value);
    softly
        .assertThat(answer instanceof Failure failure ? failure.sqlState() : answer)
        .as(sql)
        .isEqualTo("42804");
  }
}
