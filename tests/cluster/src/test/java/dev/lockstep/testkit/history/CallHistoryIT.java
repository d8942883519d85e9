package dev.lockstep.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls and plain statements stay strictly serializable, and are applied once, while routines are
 * replaced and leaders killed. {@code -Dlockstep.history.rounds=N} makes it longer.
 */
@Tag("slow")
final class CallHistoryIT {

  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int ROUNDS = Integer.getInteger("lockstep.history.rounds", 1);

  @Test
  void killedLeadersAndReplacedRoutinesDoNotShow(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3);
        Clients clients = new Clients()) {
      cluster.awaitLeader(PATIENCE);
      ListClient.Lists lists = new ListClient.Lists(cluster.jdbcUrl(), 6, clients);
      lists.createTables();
      lists.defineRoutines(0);
      for (int i = 0; i < 6; i++) {
        Random random = new Random(i);
        ClientProfile profile = i % 2 == 0 ? ClientProfile.SERIALIZABLE : ClientProfile.AUTOSAVING;
        clients.start(() -> new ListClient(lists, random, profile));
      }
      for (int round = 1; round <= ROUNDS; round++) {
        awaitProgress(clients);
        lists.defineRoutines(round);
        awaitProgress(clients);
        String killed = cluster.awaitLeader(PATIENCE);
        cluster.kill(killed);
        awaitProgress(clients);
        cluster.start(killed);
      }
      clients.finish();

      clients.assertNothingUnexpected();
      assertThat(ListAppendChecker.check(lists.finish())).isEmpty();
    }
  }

  private static void awaitProgress(Clients clients) {
    long goal = clients.done() + 150;
    await().atMost(PATIENCE).until(() -> clients.done() > goal);
  }
}
