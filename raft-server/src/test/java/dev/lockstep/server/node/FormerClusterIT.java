package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.ProtocolClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is founded anew with the members of a former one, whose data one of them still has. */
@Timeout(180)
@Tag("slow")
final class FormerClusterIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path data;
  private final List<LockstepNode> running = new ArrayList<>();

  @AfterEach
  void stopAll() {
    running.forEach(LockstepNode::kill);
  }

  private LockstepNode start(NodeConfig config) throws NodeStartException {
    LockstepNode node = LockstepNode.start(config);
    running.add(node);
    return node;
  }

  private LockstepNode leader() {
    await().atMost(PATIENCE).until(() -> running.stream().anyMatch(node -> node.status().leads()));
    return running.stream().filter(node -> node.status().leads()).findFirst().orElseThrow();
  }

  /** Writes enough entries to make this log longer than the new cluster's will be. */
  private static void write(LockstepNode leader) throws IOException {
    try (ProtocolClient client = ProtocolClient.connect(leader.clientPort(), TestNodes.DATABASE)) {
      client.openSession();
      for (int i = 0; i < 20; i++) {
        client.execute("CREATE TABLE former" + i + "(id INTEGER PRIMARY KEY)");
      }
    }
  }

  private static void wipe(Path directory) throws IOException {
    List<Path> paths;
    try (Stream<Path> walk = Files.walk(directory)) {
      paths = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : paths) {
      Files.delete(path);
    }
  }

  @Test
  void itTakesNoPartAndSaysWhy() throws Exception {
    List<NodeConfig> configs = TestNodes.configs(data, 3);
    for (NodeConfig config : configs) {
      start(config);
    }
    LockstepNode former = leader();
    write(former);
    await()
        .atMost(PATIENCE)
        .until(() -> running.get(2).status().appliedIndex() == former.status().appliedIndex());
    stopAll();
    running.clear();
    wipe(configs.get(0).dataDirectory());
    wipe(configs.get(1).dataDirectory());

    start(configs.get(0));
    start(configs.get(1));
    LockstepNode leader = leader();
    await().atMost(PATIENCE).until(() -> leader.status().appliedIndex() > 1);
    long term = leader.status().term();
    LockstepNode old = start(configs.get(2));

    await().atMost(PATIENCE).until(() -> !old.status().healthy());
    assertThat(old.status().fault())
        .contains("former cluster", "may be the only copy", "lockstep recover");
    assertThat(leader.status().leads()).isTrue();
    assertThat(leader.status().term()).isEqualTo(term);
    await()
        .atMost(PATIENCE)
        .until(() -> leader.status().values().get("members.trouble").contains("former cluster"));
    old.stop();
    running.remove(old);
    wipe(configs.get(2).dataDirectory());
    LockstepNode emptied = start(configs.get(2));
    await().atMost(PATIENCE).until(() -> emptied.status().leader().equals(leader.status().node()));
  }
}
