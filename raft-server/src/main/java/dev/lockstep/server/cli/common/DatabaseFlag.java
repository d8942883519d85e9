package dev.lockstep.server.cli.common;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.node.admin.DatabaseLocator.Located;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.DatabaseDirectories;
import dev.lockstep.server.node.membership.KnownCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The {@code --database} option of commands that work on an existing database. */
public final class DatabaseFlag {
  private static final String NAME = "--database";

  @Option(
      names = NAME,
      paramLabel = "NAME",
      description = "Name of the database. Default: that of LOCKSTEP_DATABASE, else the first one.")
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
      useEnvironment(command, environment);
    }
  }

  /** Tells the user who has chosen no database which one a command takes. */
  public static String notice(String taken, List<String> others) {
    return "lockstep: using "
        + taken
        + "; --database chooses another: "
        + String.join(", ", others);
  }

  /**
   * Finds the chosen database from any node. If none of several was chosen, says so on {@code err}.
   */
  public Located locate(PeerLogin login, InetSocketAddress node, int timeoutMillis, PrintWriter err)
      throws IOException {
    try {
      Located found = DatabaseLocator.locate(login, node, chosen(), timeoutMillis);
      noteOthers(found, err);
      return found;
    } catch (AdminClient.RefusedException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException(
          Addresses.text(node.getHostString(), node.getPort()) + ": " + e.getMessage(), e);
    }
  }

  /** A database of a stopped node, and the data directory that holds it. */
  public record Stored(String name, Path data) {}

  /** Finds the chosen database in a node's data directory. */
  public Stored locate(Path data, PrintWriter err) throws NodeStartException {
    Map<String, Path> others = new TreeMap<>();
    try {
      for (Path directory : new DatabaseDirectories(data).all()) {
        String name = DataDirectory.databaseIn(directory);
        if (name != null) {
          others.put(name, directory);
        }
      }
    } catch (IOException e) {
      throw new NodeStartException(
          NodeStartException.Reason.FAILED, "data directory " + data + " cannot be read: " + e, e);
    }
    if (others.containsKey(chosen())) {
      return new Stored(chosen(), others.get(chosen()));
    }
    if (!chosen().isEmpty()) {
      // Fails unless the name is that of the first database.
      try (DataDirectory checked = DataDirectory.openStopped(data, chosen())) {
        return new Stored(chosen(), data);
      } catch (IOException e) {
        throw new NodeStartException(NodeStartException.Reason.FAILED, e.getMessage(), e);
      }
    }
    NodeConfig stored = KnownCluster.stored(data);
    String first = stored == null ? NodeConfig.DEFAULT_DATABASE : stored.database();
    noteOthers(first, List.copyOf(others.keySet()), err);
    return new Stored(first, data);
  }

  /** Says which database was taken, if the user has chosen none and there are several. */
  public void noteOthers(Located found, PrintWriter err) {
    List<String> all = found.allDatabases();
    noteOthers(found.name(), all.subList(1, all.size()), err);
  }

  private void noteOthers(String first, List<String> others, PrintWriter err) {
    if (chosen().isEmpty() && !others.isEmpty()) {
      err.println(notice("the first database, " + first, others));
    }
  }

  /** Returns the name from the option or the environment; empty for the first database. */
  public String chosen() {
    return given == null ? ofEnvironment : given;
  }
}
