package dev.lockstep.server.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.cli.CommandRun;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.state.snapshot.StateCopy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecoverCommandIT {
  @TempDir Path directory;

  /** A power failure takes the last commits of the state, but not of the log. */
  @Test
  void endOfTheLogIsShownThoughTheStateIsBehind() throws Exception {
    NodeConfig config = TestNodes.single(directory.resolve("data"));
    Path state = config.dataDirectory().resolve("shop/state");
    Path older = directory.resolve("older");
    write(config, "CREATE TABLE a (x)");
    Files.move(state, older);
    long last = write(config, "CREATE TABLE b (x)");
    StateCopy.remove(state);
    Files.move(older, state);

    String out = CommandRun.of("recover", "--data", config.dataDirectory().toString()).out();

    assertThat(numberAfter("has applied index", out)).isLessThan(last);
    assertThat(numberAfter("at index", out)).isGreaterThanOrEqualTo(last);
    assertThat(numberAfter("ends in term", out)).isGreaterThan(numberAfter("of term", out));

    StateCopy.remove(config.dataDirectory().resolve("shop/log/entries"));
    assertThat(CommandRun.of("recover", "--data", config.dataDirectory().toString()).out())
        .contains("the end of its log is not known");
  }

  /** Returns the applied index after the statement. */
  private static long write(NodeConfig config, String sql) throws Exception {
    try (LockstepNode node = LockstepNode.start(config)) {
      TestNodes.awaitLead(node);
      try (ProtocolClient client = ProtocolClient.connect(node.clientPort(), "shop")) {
        client.openSession();
        assertThat(client.execute(sql)).isInstanceOf(ServerMessage.Executed.class);
      }
      return Long.parseLong(node.status().values().get("applied.index"));
    }
  }

  private static long numberAfter(String words, String text) {
    Matcher number = Pattern.compile(words + " (\\d+)").matcher(text);
    assertThat(number.find()).as(text).isTrue();
    return Long.parseLong(number.group(1));
  }
}
