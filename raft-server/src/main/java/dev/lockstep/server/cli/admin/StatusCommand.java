package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.Problem;
import dev.lockstep.server.health.StatusProbe;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseLocator;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the status of all nodes. */
@Command(
    name = "status",
    description =
        "Shows the state of a cluster: the leader, nodes that are behind, problems, and what to do"
            + " about them.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all is well",
      "1:there is a problem, or no node answers; with --raw: the node is out of service"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  lockstep status db1:7400",
      "  lockstep status db1:7400,db2:7400 --json",
      "  lockstep status db1:7400 --database billing",
      "  lockstep status db1:7400 --raw | grep applied.index"
    })
public final class StatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "HOST:PORT",
      split = ",",
      arity = "0..1",
      defaultValue = "127.0.0.1:7400",
      description =
          "Address for clients of any node, or of several. The others are found from it. Default:"
              + " ${DEFAULT-VALUE}.")
  private List<String> addresses;

  @Option(names = "--json", description = "Prints everything as JSON, for programs.")
  private boolean json;

  @Option(
      names = "--raw",
      description = "Prints the status of this one node, as lines of the form name: value.")
  private boolean raw;

  @Option(
      names = "--timeout-millis",
      defaultValue = "5000",
      paramLabel = "MS",
      description = "Time for the answer of a node. Default: ${DEFAULT-VALUE}.")
  private int timeoutMillis;

  @Mixin private DatabaseFlag database;
  @Mixin private AdminLoginFlags flags;

  /** The credentials, which are read once and used for all nodes. */
  private PeerLogin login;

  @Override
  public Integer call() {
    Range.checkTimeout(spec.commandLine(), timeoutMillis);
    List<InetSocketAddress> nodes =
        addresses.stream().map(address -> Addresses.parse(spec.commandLine(), address)).toList();
    try {
      login = flags.open();
    } catch (IOException e) {
      return failed(e.getMessage());
    }
    List<String> failures = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      try {
        return print(
            DatabaseLocator.locate(login, nodes.get(i), database.chosen(), timeoutMillis),
            nodes.subList(i + 1, nodes.size()));
      } catch (IOException e) {
        failures.add(addresses.get(i) + ": " + StatusProbe.reason(nodes.get(i), e));
      }
    }
    return failed(String.join("; ", failures));
  }

  private int failed(String why) {
    spec.commandLine().getErr().println("lockstep: " + why);
    return ExitCodes.FAILED;
  }

  private int print(DatabaseLocator.Located found, List<InetSocketAddress> unasked) {
    PrintWriter out = spec.commandLine().getOut();
    if (raw) {
      Map<String, String> values = found.status();
      values.forEach((name, value) -> out.println(name + ": " + value));
      out.flush();
      return values.getOrDefault("fault", "").isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
    }
    List<Topology.Member> members = found.welcome().topology().members();
    ClusterReport.Asker asker = ClusterReport.Asker.once(found.login(), timeoutMillis);
    ClusterReport report =
        ClusterReport.collect(asker, members)
            .withOutsiders(asker.askAll("", outsiders(members, unasked)));
    if (json) {
      out.println(ClusterReportText.json(report));
    } else {
      ClusterReportText.forPeople(report).forEach(out::println);
      if (!report.isDetailed()) {
        out.println();
        out.println("Copies, disks and archives were not checked: that needs an administrator.");
      }
    }
    out.flush();
    return report.problems().stream().anyMatch(Problem::isUnhealthy)
        ? ExitCodes.FAILED
        : ExitCodes.OK;
  }

  /** Returns the given addresses that are no member's. */
  private static List<Topology.Member> outsiders(
      List<Topology.Member> members, List<InetSocketAddress> given) {
    return given.stream()
        .map(address -> new Topology.Member("", address.getHostString(), address.getPort()))
        .filter(node ->
            members.stream()
                .noneMatch(
                    member -> member.host().equals(node.host()) && member.port() == node.port()))
        .toList();
  }
}
