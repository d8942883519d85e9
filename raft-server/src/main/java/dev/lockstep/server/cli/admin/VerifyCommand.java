package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.ClusterComparison;
import dev.lockstep.server.node.admin.DatabaseLocator;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Compares the content of all nodes. */
@Command(
    name = "verify",
    description =
        "Compares the whole content of all nodes at one log index, while they continue to serve."
            + " Shows the first row that differs.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the content is the same",
      "1:it differs; the message says where",
      "2:it could not be compared, or not on all nodes; the message says why"
    })
public final class VerifyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "HOST:PORT",
      description = "Address for clients of any node. The others are found from it.")
  private String address;

  @Mixin private DatabaseFlag database;

  @Option(
      names = "--timeout-millis",
      defaultValue = "30000",
      paramLabel = "MS",
      description = "Time for each answer of a node. Default: ${DEFAULT-VALUE}.")
  private int timeoutMillis;

  @Mixin private AdminLoginFlags login;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    Range.checkTimeout(spec.commandLine(), timeoutMillis);
    InetSocketAddress first = Addresses.parse(spec.commandLine(), address);
    try {
      PeerLogin caller = login.open();
      DatabaseLocator.Located found =
          database.locate(caller, first, timeoutMillis, spec.commandLine().getErr());
      ClusterComparison.Result outcome =
          new ClusterComparison(found.login(), found.name(), timeoutMillis).run(found.node());
      Map<String, String> missing = outcome.missing();
      out.println(outcome.text());
      out.flush();
      missing.forEach((node, why) ->
          spec.commandLine().getErr().println("lockstep: " + node + " was not compared: " + why));
      if (!outcome.same()) {
        return ExitCodes.FAILED;
      }
      return missing.isEmpty() ? ExitCodes.OK : ExitCodes.USAGE;
    } catch (IOException e) {
      spec.commandLine()
          .getErr()
          .println("lockstep: the nodes could not be compared: " + e.getMessage());
      return ExitCodes.USAGE;
    }
  }
}
