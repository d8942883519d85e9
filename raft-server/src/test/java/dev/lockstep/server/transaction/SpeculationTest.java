package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpeculationTest {
  /** SQLite looks every 1,000 operations whether to go on, and counts those of former runs. */
  private static final int TIMES = 1_000;

  @TempDir private Path directory;

  @Test
  void aCancelWhileATransactionBeginsLeavesNothingOpen() throws Exception {
    try (LeaderAndFollower cluster = new LeaderAndFollower(directory)) {
      SessionId alice = cluster.openSession(1);
      TestTransaction transaction = cluster.begin(alice);
      WriterAccess access = cluster.leader.replica.access();
      for (int i = 0; i < TIMES; i++) {
        access.lock().lock();
        try {
          access.runner().requestStop(true);
          access.speculation().enter(transaction.provisional, transaction.start);
        } finally {
          access.runner().requestStop(false);
          access.rollback();
          assertThat(access.connection().inTransaction()).isFalse();
          access.lock().unlock();
        }
      }
      cluster.execute(alice, "CREATE TABLE t(a)");
      cluster.assertEqual();
    }
  }
}
