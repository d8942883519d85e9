package dev.lockstep.server.node.directory;

import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.io.IOException;
import java.nio.file.Path;

/** Lets an operator make a stopped node replace its database with a copy from another node. */
public final class RebuildRequest {
  private RebuildRequest() {}

  /**
   * Marks the database for replacement at the node's next start.
   *
   * @throws NodeStartException if the path is not a data directory, the node is running, or an I/O
   *     error occurs
   */
  public static void write(Path data, String database) throws NodeStartException {
    try (DataDirectory directory = DataDirectory.openStopped(data, database)) {
      new RebuildMark(directory.rebuildMarkOf(database)).write(StateQuarantine.OPERATORS_WISH);
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + data + " cannot be written: " + e, e);
    }
  }
}
