package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.SqliteLibrary;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.directory.Downgrade;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Converts a stopped node's Raft log to the previous release's format, to undo an upgrade. */
@Command(
    name = "downgrade",
    description = {
      "Converts a stopped node's log back for the version before.",
      "That version can start only while the cluster has not switched to a newer format. This"
          + " version converts the log again when it starts."
    },
    mixinStandardHelpOptions = true)
public final class DowngradeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "The node's data directory.")
  private Path data;

  @Override
  public Integer call() {
    try {
      SqliteLibrary.require(data);
      int format = Downgrade.run(data);
      spec.commandLine()
          .getOut()
          .println("a version that reads format " + format + " can start on " + data);
      return ExitCodes.OK;
    } catch (NodeStartException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.of(e);
    } catch (IOException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }
}
