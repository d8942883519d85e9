package dev.lockstep.server.apply;

import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.RestoredState;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.runtime.connection.Connections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Does with a copy of a file what {@link RestoreApplier} will do with the file. The leader runs
 * this before the file enters the log, where a failure would stop all replicas.
 */
public final class RestoreTrial {
  private RestoreTrial() {}

  /**
   * Throws if the running database cannot take the prepared file. Works in the file's directory.
   *
   * @throws StateException if no replica could use the result, or nobody could administer it
   */
  public static void run(Replica running, Path file) throws IOException, SQLException {
    Path states = file.resolveSibling("trial");
    StateOptions real = running.options();
    StateOptions options = new StateOptions(states, real.clusterId(), real.database());
    try {
      Path copy = Files.copy(file, StateCopy.fileIn(Files.createDirectories(states.resolve("1"))));
      try (Connection reader = Connections.reader(running.currentFile());
          Statement statement = reader.createStatement()) {
        statement.execute("BEGIN");
        RestoredState.merge(copy, reader, running.users(), running.applied(), options);
      }
      try (Replica restored = Replica.open(options)) {
        if (!restored.users().isEmpty() && !restored.users().hasAdministrator()) {
          throw new StateException(
              "it has users, but no superuser with a password; create one in "
                  + real.database()
                  + " first");
        }
      }
    } catch (RuntimeException e) {
      throw new StateException(e.getMessage(), e);
    } finally {
      StateCopy.remove(states);
    }
  }
}
