package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.keys.RowidAllocator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RowidAllocatorTest {
  @TempDir Path directory;

  @Test
  void transactionLeavesRoomForPendingInsertsWhoseKeysWereOvertaken() {
    RowidAllocator keys = new RowidAllocator(() -> 0);
    assertThat(keys.draw(new Object(), "t", 0, 1)).isEqualTo(1);
    assertThat(keys.draw("t", 3)).isEqualTo(2);

    assertThat(keys.draw(new Object(), "t", 100, 1)).isEqualTo(104);
    keys.settle("t", 3);
    assertThat(keys.draw(new Object(), "t", 200, 1)).isEqualTo(201);
    assertThat(keys.draw(new Object(), "t", Long.MAX_VALUE, 1)).isZero();
  }

  @Test
  void keysAreThoseOfSqliteAgainSoonAfterAnAutocommitInsertHasMetATransaction() {
    try (LeaderAndFollower cluster = new LeaderAndFollower(directory)) {
      RowidAllocator keys = cluster.registry().keys();
      List<Long> drawn = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        Object transaction = new Object();
        drawn.add(keys.draw(transaction, "t", 0, 1));
        if (i == 0) {
          drawn.add(keys.draw("t", 1));
        }
        keys.release(transaction);
        cluster.pass(4_000);
        keys.expire(cluster.leader.parts.clock.nanoTime());
      }

      assertThat(drawn).containsExactly(1L, 2L, 3L, 4L, 1L);
    }
  }

  @Test
  void autocommitInsertsKeepDrawingKeysUntilATableIsDefined() {
    try (LeaderAndFollower cluster = new LeaderAndFollower(directory)) {
      var session = cluster.openSession(1);
      cluster.execute(session, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
      RowidAllocator keys = cluster.registry().keys();
      keys.draw(this, "t", 0, 1);
      keys.draw("t", 1);
      keys.release(this);

      cluster.execute(session, "ANALYZE");
      assertThat(keys.has("t")).isTrue();

      cluster.execute(session, "DROP TABLE t");
      assertThat(keys.has("t")).isFalse();
    }
  }
}
