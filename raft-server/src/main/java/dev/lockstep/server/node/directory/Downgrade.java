package dev.lockstep.server.node.directory;

import dev.lockstep.server.log.jraft.storage.LogFormats;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Prepares the data directory of a stopped node for an older Lockstep version that reads only log
 * format 1 (RocksDB).
 */
public final class Downgrade {
  private Downgrade() {}

  /**
   * Converts the node's log back to format 1 (RocksDB).
   *
   * @throws NodeStartException if the path is not a data directory, or the node is running
   */
  public static void run(Path data) throws NodeStartException, IOException {
    String database =
        Objects.requireNonNullElse(DataDirectory.databaseIn(data), NodeConfig.DEFAULT_DATABASE);
    try (DataDirectory directory = DataDirectory.openStopped(data, database)) {
      new LogFormats(directory.logOf(database)).downgrade();
    }
  }
}
