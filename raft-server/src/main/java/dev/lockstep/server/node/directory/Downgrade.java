package dev.lockstep.server.node.directory;

import dev.lockstep.server.log.jraft.storage.LogFormats;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/** Prepares the data directory of a stopped node for a version that reads only format 1. */
public final class Downgrade {
  private Downgrade() {}

  /**
   * Converts the node's log back to format 1.
   *
   * @throws NodeStartException if the directory is not a node's, or the node runs
   */
  public static void run(Path data) throws NodeStartException, IOException {
    String database =
        Objects.requireNonNullElse(DataDirectory.databaseIn(data), NodeConfig.DEFAULT_DATABASE);
    try (DataDirectory directory = DataDirectory.openStopped(data, database)) {
      new LogFormats(directory.logOf(database)).downgrade();
    }
  }
}
