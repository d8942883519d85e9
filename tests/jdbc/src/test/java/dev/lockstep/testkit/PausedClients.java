package dev.lockstep.testkit;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.result.OwningConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Keeps the driver from resuming idle transactions, as if their process were paused. */
public final class PausedClients {
  /** What happens during the pause. */
  public interface Work {
    void run() throws Exception;
  }

  private PausedClients() {}

  /** Runs the work. Until it ends, no other thread can use these connections. */
  public static void during(List<Connection> paused, Work work) throws SQLException {
    if (paused.isEmpty()) {
      try {
        work.run();
      } catch (Exception e) {
        throw new AssertionError(e);
      }
      return;
    }
    ClusterClient client = paused.getFirst().unwrap(OwningConnection.class).client();
    client.runFor(
        null,
        () -> {
          during(paused.subList(1, paused.size()), work);
          return null;
        });
  }
}
