package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.SqliteLibrary;
import dev.lockstep.server.log.entries.LastEntry;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.runtime.QuorumLossRecovery;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Recovers a stopped node after the permanent loss of a majority. */
@Command(
    name = "recover",
    description = {
      "Makes a stopped node continue alone after a majority of the members is lost for good. Others"
          + " can then join it. WHAT ONLY THE LOST MEMBERS HAD IS GONE, although clients were told"
          + " that it was stored.",
      "Without --lose-what-the-others-had it only shows how far the node is. Run it on each"
          + " remaining node, and choose the one whose log ends in the highest term, and among"
          + " these at the highest index.",
      "With --skip-entry, all nodes continue after a log entry that none of them survives: stop"
          + " all, run it on each, start all."
    },
    mixinStandardHelpOptions = true)
public final class RecoverCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "The node's data directory.")
  private Path data;

  @Option(names = "--lose-what-the-others-had", description = "Do it.")
  private boolean confirmed;

  @Option(
      names = "--skip-entry",
      paramLabel = "INDEX",
      description =
          "Record the write at this index of the log as failed, without running it. Do the same on"
              + " ALL nodes while all are stopped, or they differ.")
  private Long skipped;

  @Mixin private DatabaseFlag database;
  @Mixin private AdminLoginFlags login;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    try {
      SqliteLibrary.require(data);
      DatabaseFlag.Stored stored = database.locate(data, spec.commandLine().getErr());
      QuorumLossRecovery.Survivor survivor = QuorumLossRecovery.inspect(stored.data());
      out.println(
          "node "
              + survivor.node()
              + " of cluster "
              + survivor.cluster()
              + " has applied index "
              + survivor.appliedIndex()
              + " of term "
              + survivor.appliedTerm());
      out.println(endOfLog(stored.data()));
      if (survivor.unfinishedIndex() > 0) {
        out.println("it ended while it applied the entry at index " + survivor.unfinishedIndex());
      }
      if (skipped != null) {
        QuorumLossRecovery.skipEntry(stored.data(), skipped);
        out.println(
            "it records the entry at index "
                + skipped
                + " as failed; run this on ALL other nodes, too, before any of them starts");
        return ExitCodes.OK;
      }
      warnOfFurther(survivor, out);
      if (!confirmed) {
        out.println(
            "nothing was changed; with --lose-what-the-others-had the node continues alone");
        return ExitCodes.OK;
      }
      QuorumLossRecovery.goOnAlone(login.open(), stored.data());
      if (!stored.data().equals(data)) {
        out.println(
            "from its next start the node serves "
                + stored.name()
                + " alone; nodes that return set their old copies aside and get new ones. Replace"
                + " those that are gone with ALTER DATABASE");
        return ExitCodes.OK;
      }
      out.println(
          "from its next start the node continues alone; then start the others as they are: they"
              + " set their old copies aside and join it");
      return ExitCodes.OK;
    } catch (NodeStartException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.of(e);
    } catch (IOException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private static String endOfLog(Path data) throws NodeStartException {
    try {
      LastEntry last = QuorumLossRecovery.endOfLog(data);
      return "its log ends in term %d at index %d; compare the nodes by these two numbers"
          .formatted(last.term(), last.index());
    } catch (IOException e) {
      return "the end of its log is not known: " + e.getMessage();
    }
  }

  private static void warnOfFurther(QuorumLossRecovery.Survivor survivor, PrintWriter out) {
    if (survivor.further().isEmpty()) {
      return;
    }
    out.println(
        "THESE DATABASES ARE NOT RECOVERED WITH IT; use --database for each that has lost its"
            + " majority:");
    survivor
        .further()
        .forEach(
            entry -> out.println("  " + entry.name() + " on " + String.join(", ", entry.nodes())));
  }
}
