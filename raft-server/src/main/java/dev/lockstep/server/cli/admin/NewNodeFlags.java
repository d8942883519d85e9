package dev.lockstep.server.cli.admin;

import dev.lockstep.server.node.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that describe the first node of a new cluster. */
public final class NewNodeFlags {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The node's data directory: empty, or not there yet.")
  private Path data;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "Name of the new cluster. Nodes of an old cluster with the same name do not take part in"
              + " it.")
  private String cluster;

  @Option(names = "--node", paramLabel = "ID", description = "Id of the new cluster's first node.")
  private String id;

  @Option(
      names = "--address",
      paramLabel = "HOST:RAFTPORT:CLIENTPORT",
      description = "Where other nodes and clients will reach it.")
  private String address;

  @Option(
      names = "--database",
      paramLabel = "NAME",
      description =
          "Name of the database. It also chooses one of several in an archive or a running cluster."
              + " Default: the first one, under the name it had.")
  private String database;

  /** Returns the value of {@code --database}; empty if it was not given. */
  public String database() {
    return database == null ? "" : database;
  }

  /** Whether any option for a new node was given. */
  public boolean isGiven() {
    return data != null || cluster != null || id != null || address != null;
  }

  /**
   * Returns the parent of the data directory, or null if {@code --data} was not given or has no
   * parent.
   */
  public Path besideData() {
    return data == null ? null : data.toAbsolutePath().getParent();
  }

  /**
   * Builds the new node's configuration from the options.
   *
   * @param formerDatabase the database name to use if {@code --database} is not given
   * @throws IllegalArgumentException if an option is missing or invalid; the message names the
   *     option
   */
  public NodeConfig config(String formerDatabase) {
    require("--data", data);
    require("--cluster", cluster);
    require("--node", id);
    require("--address", address);
    NodeConfig.Member self = NodeConfig.Member.parse(id + "=" + address);
    return new NodeConfig(cluster, self.id(), List.of(self), data)
        .withDatabase(database == null ? formerDatabase : database);
  }

  private static void require(String name, Object value) {
    if (value == null) {
      throw new IllegalArgumentException("Missing required option: '" + name + "'");
    }
  }
}
