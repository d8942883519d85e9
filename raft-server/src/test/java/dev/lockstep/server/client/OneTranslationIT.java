package dev.lockstep.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No greeting changes what a statement is translated to. */
final class OneTranslationIT {
  private static final int PROTOCOL_OF_0_5_0 = 6;

  /** What the driver of 0.5.0 sends for a plain URL, for postgresql, and for postgresql15. */
  private static final List<Map<String, String>> GREETINGS =
      List.of(
          Map.of(),
          Map.of("dialect", "postgresql"),
          Map.of(
              "dialect", "postgresql",
              "setting.lockstep.real_schemas", "on",
              "setting.lockstep.numeric_oids", "on",
              "setting.lockstep.literal_floats", "on",
              "setting.lockstep.long_quotients", "on"));

  /** Each of these had several translations up to 0.5.0. */
  private static final List<String> STATEMENTS =
      List.of(
          "SELECT total / parts, sold::date FROM sale WHERE stars = 4.2",
          "SELECT oid FROM pg_namespace",
          "CREATE VIEW Joined AS SELECT * FROM sale JOIN (SELECT 1 AS parts) b USING (parts)",
          "CREATE TABLE visit (n SERIAL, at TIMESTAMP DEFAULT now())",
          "CREATE SCHEMA app");

  @Test
  void everyGreetingGetsTheSameTranslation(@TempDir Path data) throws Exception {
    LockstepNode node = LockstepNode.start(TestNodes.single(data));
    try {
      TestNodes.awaitLead(node);
      int port = node.clientPort();
      List<List<Object>> expected;
      try (ProtocolClient client = ProtocolClient.connect(port, TestNodes.DATABASE)) {
        client.openSession();
        assertThat(
                client.execute(
                    "CREATE TABLE sale (total NUMERIC(10,2), parts INT, sold TIMESTAMPTZ, stars"
                        + " REAL)"))
            .isInstanceOf(ServerMessage.Executed.class);
        expected = translations(client);
      }

      for (Map<String, String> properties : GREETINGS) {
        try (ProtocolClient client = new ProtocolClient(port)) {
          Hello hello = new Hello(1, PROTOCOL_OF_0_5_0, TestNodes.DATABASE, "test", properties);
          assertThat(client.ask(hello)).isInstanceOf(ServerMessage.Welcome.class);
          assertThat(translations(client)).as(properties.toString()).isEqualTo(expected);
        }
      }
    } finally {
      node.stop();
    }
  }

  private static List<List<Object>> translations(ProtocolClient client) throws IOException {
    List<List<Object>> rows = new ArrayList<>();
    for (String sql : STATEMENTS) {
      rows.addAll(client.query("EXPLAIN LOCKSTEP " + sql));
    }
    return rows;
  }
}
