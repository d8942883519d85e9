package dev.lockstep.server.log.jraft.internals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.jraft.LogCluster;
import dev.lockstep.server.log.jraft.LogCluster.Running;
import dev.lockstep.server.log.jraft.WaitingProposal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A group that is put into the engine's queue at once fares like its proposals one by one. */
@Timeout(120)
final class TaskQueueIT {
  private static final int GROUP = 8;
  private static final CommitDelay FOR_ALL = new CommitDelay(GROUP, TimeUnit.MINUTES.toNanos(1));

  @Test
  void groupKeepsItsOrderAndEachProposalItsTerm(@TempDir Path root) throws Exception {
    try (LogCluster cluster = new LogCluster(root, 1).startAll()) {
      Running leader = cluster.leader();
      long term = leader.log().status().term();
      List<WaitingProposal> group =
          IntStream.range(0, GROUP).mapToObj(i -> new WaitingProposal("c" + i, FOR_ALL)).toList();
      WaitingProposal stale = group.get(3);

      group.forEach(each -> leader.log().append(each == stale ? term - 1 : term, each));

      await().atMost(LogCluster.PATIENCE).until(() -> group.stream().allMatch(p -> p.ends() == 1));
      assertThat(stale.failure().kind()).isEqualTo(Kind.NOT_LEADER);
      assertThat(leader.machine().commands())
          .containsExactly("c0", "c1", "c2", "c4", "c5", "c6", "c7");
    }
  }
}
