package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.History;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.server.request.PeerStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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
    ClusterReport own = report(found.login(), members);
    List<String> problems = problemsOfOtherDatabases(own, members);
    problems.addAll(strangers(found, unasked));
    ClusterReport report = new ClusterReport(own.members(), problems);
    if (json) {
      out.println(ClusterReportText.json(report));
    } else {
      ClusterReportText.forPeople(report).forEach(out::println);
    }
    out.flush();
    return report.problems().isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
  }

  /** Names the given addresses at which a node that is no member serves another history. */
  private List<String> strangers(DatabaseLocator.Located found, List<InetSocketAddress> given) {
    List<Topology.Member> members = found.welcome().topology().members();
    List<Topology.Member> unknown =
        given.stream()
            .map(address -> new Topology.Member("", address.getHostString(), address.getPort()))
            .filter(
                node ->
                    members.stream()
                        .noneMatch(
                            member ->
                                member.host().equals(node.host()) && member.port() == node.port()))
            .toList();
    History own = PeerStatus.parse(found.status()).history();
    return report(found.login(), unknown).members().stream()
        .filter(node -> node.answers() && !HistoryProblems.historyOf(node).mayBe(own))
        .map(node -> HistoryProblems.stranger(node, own))
        .toList();
  }

  /** Asks each further database's nodes, unless they have just failed to answer. */
  private List<String> problemsOfOtherDatabases(ClusterReport first, List<Topology.Member> nodes) {
    List<String> answering =
        first.members().stream()
            .filter(ClusterReport.Member::answers)
            .map(ClusterReport.Member::id)
            .toList();
    List<String> problems = new ArrayList<>();
    for (DatabaseSummary other : first.otherDatabases()) {
      // While a database is created or moved, some of its copies are expected not to serve.
      if (other.state().equals("ready")) {
        List<Topology.Member> asked =
            nodes.stream()
                .filter(
                    node ->
                        answering.contains(node.nodeId()) && other.nodes().contains(node.nodeId()))
                .toList();
        report(login.in(other.name()), asked)
            .problemsOfMembers()
            .forEach(problem -> problems.add("Database " + other.name() + ": " + problem));
      }
    }
    return problems;
  }

  /** Queries all members in parallel, so that a dead one does not delay the others. */
  private ClusterReport report(PeerLogin caller, List<Topology.Member> members) {
    ExecutorService threads = Executors.newFixedThreadPool(Math.max(1, members.size()));
    try {
      return new ClusterReport(
          members.stream()
              .map(member -> CompletableFuture.supplyAsync(() -> ask(caller, member), threads))
              .toList()
              .stream()
              .map(CompletableFuture::join)
              .toList());
    } finally {
      threads.shutdown();
    }
  }

  private ClusterReport.Member ask(PeerLogin caller, Topology.Member member) {
    try (StatusProbe probe = new StatusProbe(caller, member.host(), member.port(), timeoutMillis)) {
      return probe.report(member.nodeId());
    }
  }
}
