package dev.lockstep.server.node.directory;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.jraft.storage.LogFormats;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** Prepares the data directory of a stopped node for the version that it ran before an upgrade. */
public final class Downgrade {
  private Downgrade() {}

  /**
   * Converts the node's log back to RocksDB if the cluster is still at format 1. The versions of
   * all later formats read the log as it is.
   *
   * @return the cluster's format, as far as this node has applied the log
   * @throws NodeStartException if the path is not a data directory, or the node is running
   * @throws IOException if no earlier version can read the data, or the conversion fails
   */
  public static int run(Path data) throws NodeStartException, IOException {
    String database =
        Objects.requireNonNullElse(DataDirectory.databaseIn(data), NodeConfig.DEFAULT_DATABASE);
    try (DataDirectory directory = DataDirectory.openStopped(data, database)) {
      int format = formatOf(directory.stateOf(database));
      if (format >= Command.FORMAT_VERSION) {
        throw new IOException(
            "the cluster has switched to format "
                + format
                + ", which no earlier version reads; nothing was changed. To go back, make a backup"
                + " without --with-system-tables, and restore it with the earlier version");
      }
      if (format == 1) {
        new LogFormats(directory.logOf(database)).downgrade();
      }
      return format;
    }
  }

  private static int formatOf(Path state) throws IOException {
    List<Path> generations = StateDirectory.numberedIn(state);
    if (generations.isEmpty()) {
      throw new IOException(state + " has no database; start the node once with this version");
    }
    Path file = generations.get(generations.size() - 1).resolve(StateDirectory.FILE);
    try (SqliteReader reader = SqliteReader.open(file)) {
      return (int) Stepping.queryLong(reader.prepare("SELECT format FROM sqlite_lockstep_state"));
    } catch (SQLException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }
}
