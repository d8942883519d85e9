package dev.lockstep.server.node.membership;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import dev.lockstep.server.node.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Founds a cluster by writing its first node's data directory. No setting remembers the act, so no
 * restart repeats it.
 */
public final class Founding {
  private Founding() {}

  /**
   * Makes a node the only member of a new, empty cluster, from its next start on.
   *
   * @throws NodeStartException if the directory has a cluster already, or cannot be used
   */
  public static void found(String cluster, String database, NodeConfig.Member self, Path data)
      throws NodeStartException {
    if (KnownCluster.stored(data) != null) {
      throw new NodeStartException(
          Reason.FOREIGN_DATA_DIRECTORY,
          "data directory " + data + " has a cluster already; nothing was changed");
    }
    NodeConfig config =
        new NodeConfig(cluster, self.id(), List.of(self), data)
            .withDatabase(database)
            .withOrigin(NodeConfig.Origin.founder());
    try (DataDirectory directory = DataDirectory.open(config)) {
      if (directory.identity().joined()) {
        throw new NodeStartException(
            Reason.FOREIGN_DATA_DIRECTORY,
            "the node of data directory " + data + " is joining a cluster; nothing was changed");
      }
      Members.load(config, directory);
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + data + " cannot be used: " + e, e);
    }
  }
}
