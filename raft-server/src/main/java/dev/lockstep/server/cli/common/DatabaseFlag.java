package dev.lockstep.server.cli.common;

import dev.lockstep.server.node.NodeConfig;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The database of a command that works on one that exists. */
public final class DatabaseFlag {
  private static final String NAME = "--database";

  @Option(
      names = NAME,
      paramLabel = "NAME",
      description =
          "Name of the database. Default: that of LOCKSTEP_DATABASE, else "
              + NodeConfig.DEFAULT_DATABASE
              + ".")
  private String given;

  private String ofEnvironment = "";

  /** In a node's container, commands then mean the node's database. */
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

  public String name() {
    if (given != null) {
      return given;
    }
    return ofEnvironment.isEmpty() ? NodeConfig.DEFAULT_DATABASE : ofEnvironment;
  }
}
