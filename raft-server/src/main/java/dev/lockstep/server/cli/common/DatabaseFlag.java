package dev.lockstep.server.cli.common;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.membership.KnownCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The {@code --database} option of commands that work on an existing database. */
public final class DatabaseFlag {
  private static final String NAME = "--database";

  @Option(
      names = NAME,
      paramLabel = "NAME",
      description =
          "Name of the database. Default: that of LOCKSTEP_DATABASE, else the one that the node"
              + " has.")
  private String given;

  private String ofEnvironment = "";

  /**
   * Sets the default of {@code --database} from {@code LOCKSTEP_DATABASE}, so that commands run in
   * a node's container use that node's database.
   */
  public static void useEnvironment(CommandLine program, Map<String, String> environment) {
    String name = environment.getOrDefault(Settings.variable(NAME), "").strip();
    for (CommandLine command : program.getSubcommands().values()) {
      for (Object mixin : command.getMixins().values()) {
        if (mixin instanceof DatabaseFlag flag) {
          flag.ofEnvironment = name;
        }
      }
    }
  }

  /**
   * Returns the database name from the option or the environment, or else asks a running node for
   * the name.
   */
  public String ofCluster(PeerLogin login, InetSocketAddress node, int timeoutMillis)
      throws IOException {
    if (!chosen().isEmpty()) {
      return chosen();
    }
    try (AdminClient client =
        AdminClient.open(login, node.getHostString(), node.getPort(), "", timeoutMillis).client()) {
      return client
          .ask(ServerMessage.StatusReport.class, new ClientMessage.GetStatus())
          .values()
          .get("database");
    } catch (AdminClient.RefusedException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException(
          Addresses.text(node.getHostString(), node.getPort()) + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the database name from the option or the environment, or else reads the name from a
   * node's data directory.
   */
  public String ofDirectory(Path data) throws NodeStartException {
    if (!chosen().isEmpty()) {
      return chosen();
    }
    NodeConfig stored = KnownCluster.stored(data);
    return stored == null ? NodeConfig.DEFAULT_DATABASE : stored.database();
  }

  private String chosen() {
    return given == null ? ofEnvironment : given;
  }
}
