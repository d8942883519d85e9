package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DrawnKeysTest {
  @TempDir Path directory;

  @Test
  void keysAreThoseOfSqliteAgainSoonAfterAnAutocommitInsertHasMetATransaction() {
    try (LeaderAndFollower cluster = new LeaderAndFollower(directory)) {
      DrawnKeys keys = cluster.registry().keys();
      SessionId session = cluster.openSession(1);
      List<Long> drawn = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        ProvisionalTransaction transaction = cluster.begin(session).provisional;
        drawn.add(keys.draw(transaction, "t", 0, 1));
        if (i == 0) {
          drawn.add(keys.draw("t", 1));
        }
        transaction.rollback();
        cluster.pass(4_000);
        cluster.expire();
      }

      assertThat(drawn).containsExactly(1L, 2L, 3L, 4L, 1L);
    }
  }
}
