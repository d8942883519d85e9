package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.directory.RebuildRequest;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Marks a stopped node so that its next start replaces its database with a copy from another node.
 */
@Command(
    name = "rebuild",
    description =
        "Makes a stopped node replace its state by that of another node when it starts. Its log is"
            + " kept. Use it if the nodes differ, no majority agrees, and they have stopped"
            + " serving.",
    mixinStandardHelpOptions = true)
public final class RebuildCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "The node's data directory.")
  private Path data;

  @Mixin private DatabaseFlag database;

  @Override
  public Integer call() {
    try {
      DatabaseFlag.Stored stored = database.locate(data, spec.commandLine().getErr());
      String name = stored.name();
      RebuildRequest.write(stored.data(), name);
      spec.commandLine()
          .getOut()
          .println("when it starts, the node copies the state of " + name + " from another node");
      return ExitCodes.OK;
    } catch (NodeStartException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.of(e);
    }
  }
}
