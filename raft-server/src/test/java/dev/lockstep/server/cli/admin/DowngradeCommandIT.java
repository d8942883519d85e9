package dev.lockstep.server.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.cli.CommandRun;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class DowngradeCommandIT {
  private Path data;

  @Test
  void onlyDataOfAnEarlierFormatCanGoBack(@TempDir Path directory) throws Exception {
    NodeConfig config = TestNodes.single(directory);
    data = config.dataDirectory();
    try (LockstepNode node = LockstepNode.start(config)) {
      await().atMost(Duration.ofMinutes(5)).until(() -> node.status().leads());
    }

    CommandRun late = downgradeAt(Command.FORMAT_VERSION);
    assertThat(late.exitCode()).isEqualTo(1);
    assertThat(late.err()).contains("no earlier version reads", "backup");

    CommandRun inTime = downgradeAt(3);
    assertThat(inTime.exitCode()).as(inTime.err()).isZero();
    assertThat(inTime.out()).contains("reads format 3");
    assertThat(data.resolve("shop/log/log")).as("a log in RocksDB").doesNotExist();

    assertThat(downgradeAt(1).exitCode()).isZero();
    assertThat(data.resolve("shop/log/log/CURRENT")).exists();
  }

  private CommandRun downgradeAt(int format) throws Exception {
    try (SqliteWriter writer = SqliteWriter.open(data.resolve("shop/state/1/data.db"))) {
      writer.execute("UPDATE sqlite_lockstep_state SET format = " + format);
    }
    return CommandRun.of("downgrade", "--data", data.toString());
  }
}
