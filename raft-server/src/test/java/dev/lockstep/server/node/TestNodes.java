package dev.lockstep.server.node;

import static org.awaitility.Awaitility.await;

import dev.lockstep.server.FreePorts;
import dev.lockstep.server.apply.Replica;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Configurations of nodes on free ports of this machine. */
public final class TestNodes {
  public static final String CLUSTER = "test";
  public static final String DATABASE = "shop";

  private TestNodes() {}

  public static NodeConfig single(Path data) throws IOException {
    return configs(data, 1).get(0);
  }

  /** The first of several members, of which the others may never start. */
  public static NodeConfig firstOf(Path data, int count) throws IOException {
    return configs(data, count).get(0);
  }

  /** Waits until a node leads, and has made the entries with which a database begins. */
  public static void awaitLead(LockstepNode node) {
    Replica replica = node.databases().first().latest().replica();
    await()
        .atMost(Duration.ofMinutes(5))
        .until(() -> node.status().leads() && replica.members().history().isPresent());
  }

  public static List<NodeConfig> configs(Path data, int count) throws IOException {
    List<Integer> ports = FreePorts.find(2 * count);
    List<NodeConfig.Member> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(
          new NodeConfig.Member(
              "n" + (i + 1), "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)));
    }
    return members.stream()
        .map(member ->
            new NodeConfig(CLUSTER, member.id(), members, data.resolve(member.id()))
                .withDatabase(DATABASE))
        .toList();
  }
}
