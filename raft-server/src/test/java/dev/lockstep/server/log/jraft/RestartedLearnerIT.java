package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogMembers.Address;
import dev.lockstep.server.log.jraft.LogCluster.Running;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
final class RestartedLearnerIT {
  @Test
  void learnerOfASingleVoterAppliesItsLogWithoutAWrite(@TempDir Path root) throws Exception {
    try (LogCluster cluster = new LogCluster(root, 2).startAll()) {
      Running learner = cluster.follower();
      Running voter = cluster.leader();
      LogMembers alone = new LogMembers(Set.of(addressOf(cluster, voter)), Set.of());
      change(voter, alone);
      change(voter, alone.withLearner(addressOf(cluster, learner)));
      cluster.write("row", 3);
      cluster.awaitSameState();

      cluster.stop(learner);
      Running restarted = cluster.start(learner.id());

      cluster.awaitSameState();
      assertThat(restarted.machine().commands()).hasSize(3);
    }
  }

  private static void change(Running leader, LogMembers members) throws Exception {
    CompletableFuture<Object> changed = new CompletableFuture<>();
    leader.log().changeMembers(members, changed::complete);
    assertThat(changed.get()).isNull();
  }

  private static Address addressOf(LogCluster cluster, Running member) {
    return new Address("127.0.0.1", cluster.member(member.id()).port());
  }
}
