package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.MemberStatus;
import dev.lockstep.server.health.Quorum;
import dev.lockstep.server.health.StatusProbe;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseLocator;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Tells whether every database keeps its majority without a node. */
@Command(
    name = "can-stop",
    description =
        "Checks whether a node can be stopped now without costing any database its majority. It"
            + " stops nothing.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the node can be stopped",
      "1:a database needs the node, or the cluster could not be asked",
      "2:there is no such node"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  lockstep can-stop db2 db1:7400",
      "  until lockstep can-stop db2 db1:7400,db3:7400; do sleep 5; done"
    })
public final class CanStopCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "NODE", description = "Id of the node.")
  private String node;

  @Parameters(
      index = "1",
      paramLabel = "HOST:PORT",
      split = ",",
      arity = "0..1",
      defaultValue = "127.0.0.1:7400",
      description =
          "Address for clients of any node, or of several. The others are found from it. Default:"
              + " ${DEFAULT-VALUE}.")
  private List<String> addresses;

  @Option(
      names = "--timeout-millis",
      defaultValue = "5000",
      paramLabel = "MS",
      description = "Time for the answer of a node. Default: ${DEFAULT-VALUE}.")
  private int timeoutMillis;

  @Mixin private AdminLoginFlags flags;

  @Override
  public Integer call() {
    Range.checkTimeout(spec.commandLine(), timeoutMillis);
    List<InetSocketAddress> nodes =
        addresses.stream().map(address -> Addresses.parse(spec.commandLine(), address)).toList();
    try {
      DatabaseLocator.Located found = locate(flags.open(), nodes);
      ClusterReport.Asker asker = ClusterReport.Asker.once(found.login(), timeoutMillis);
      return check(ClusterReport.collect(asker, found.welcome().topology().members()));
    } catch (IOException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private DatabaseLocator.Located locate(PeerLogin login, List<InetSocketAddress> nodes)
      throws IOException {
    List<String> failures = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      try {
        return DatabaseLocator.locate(login, nodes.get(i), "", timeoutMillis);
      } catch (IOException e) {
        failures.add(addresses.get(i) + ": " + StatusProbe.reason(nodes.get(i), e));
      }
    }
    throw new IOException(String.join("; ", failures));
  }

  private int check(ClusterReport report) throws IOException {
    List<String> ids = report.members().stream().map(MemberStatus::id).toList();
    if (!ids.contains(node)) {
      throw new ParameterException(
          spec.commandLine(), "there is no node " + node + ", only " + String.join(", ", ids));
    }
    if (!report.isDetailed()) {
      throw new IOException("only an administrator sees the state of all databases");
    }
    PrintWriter out = spec.commandLine().getOut();
    List<Quorum> dependent =
        report.quorums().stream().filter(quorum -> quorum.dependsOn(node)).toList();
    out.println(
        dependent.isEmpty()
            ? node + " can be stopped: every database keeps its majority."
            : node + " cannot be stopped. These databases would have no majority:");
    for (Quorum quorum : dependent) {
      out.printf(
          "  %s: %d of %d voters would serve, and it needs %d%n",
          quorum.database(),
          quorum.currentWithout(node),
          quorum.voters().size(),
          quorum.majority());
    }
    out.flush();
    return dependent.isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
  }
}
