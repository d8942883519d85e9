package dev.lockstep.server.cli.doctor;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.AdminLoginFlags;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.cli.start.StartCommand;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.node.admin.Diagnosis;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks a machine, settings or a cluster for problems that would slow down or stop nodes. */
@Command(
    name = "doctor",
    description =
        "Checks this machine (--data), a node's settings (--config) or a running cluster"
            + " (HOST:PORT), and says what to do about problems with disks, memory,"
            + " addresses, certificates, the archive's store, clocks and versions.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:no problem was found", "1:a problem was found"})
public final class DoctorCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "HOST:PORT",
      description = "Address for clients of any node. The others are found from it.")
  private String address;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "A node's data directory, or the place for a new one. Its disk is measured with a small"
              + " file.")
  private Path data;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "A node's settings file. Its data directory, address, archive, certificate and secrets"
              + " are checked. With HOST:PORT they are also used to ask the cluster.")
  private Path config;

  @Option(
      names = "--timeout-millis",
      defaultValue = "5000",
      paramLabel = "MS",
      description = "Time for each answer of a node. Default: ${DEFAULT-VALUE}.")
  private int timeoutMillis;

  @Mixin private DatabaseFlag database;
  @Mixin private AdminLoginFlags login;
  private PeerLogin opened;

  /** The node settings read from the {@code --config} file; null if that option is not given. */
  private NodeSettings settings;

  /** The member list reported by the last node that was asked. */
  private List<ClusterMember> members = List.of();

  /** Each node's report of the peer ports that it can reach. */
  private final Map<String, String> reach = new LinkedHashMap<>();

  /** The statements that would convert the database's old columns. */
  private final Set<String> conversions = new LinkedHashSet<>();

  /** The lines of {@link Diagnosis#ENDED_RIGHTS}. */
  private final Set<String> endedRights = new LinkedHashSet<>();

  @Override
  public Integer call() {
    Range.checkTimeout(spec.commandLine(), timeoutMillis);
    if (address == null && data == null && config == null) {
      throw new ParameterException(
          spec.commandLine(),
          "nothing to check: give --data DIR, --config FILE, HOST:PORT, or several of them");
    }
    PrintWriter out = spec.commandLine().getOut();
    Findings findings = new Findings(out);
    if (config != null) {
      settings =
          NodeSettings.read(
              spec.parent().subcommands().get(StartCommand.NAME), config.toAbsolutePath());
    }
    Path directory = data == null && settings != null ? settings.data() : data;
    if (directory != null) {
      new MachineCheck(findings).run(directory);
    }
    CertificateCheck certificates = new CertificateCheck(findings, Instant.now());
    if (settings != null) {
      if (address == null) {
        new StartCheck(findings).run(settings);
      }
      if (settings.tls() != null) {
        certificates.files(settings.tls(), settings.host());
      }
      settings.secrets().forEach(certificates::secret);
    }
    if (address != null) {
      examineCluster(findings, certificates);
    }
    out.println(findings.summary());
    out.flush();
    return findings.bad() == 0 ? ExitCodes.OK : ExitCodes.FAILED;
  }

  private void examineCluster(Findings findings, CertificateCheck certificates) {
    InetSocketAddress first = Addresses.parse(spec.commandLine(), address);
    try {
      opened = settings != null && !login.areGiven() ? settings.login() : login.open();
    } catch (IOException e) {
      findings.bad("login", e.getMessage(), "the nodes were not asked");
      return;
    }
    DatabaseLocator.Located found;
    try {
      found = DatabaseLocator.locate(opened, first, database.chosen(), timeoutMillis);
    } catch (IOException e) {
      findings.bad("node", address + " does not answer: " + e.getMessage(), "is it running there?");
      return;
    }
    opened = found.login();
    Topology topology = found.welcome().topology();
    ClusterReport report =
        ClusterReport.collect(ClusterReport.Asker.once(opened, timeoutMillis), topology.members());
    new ClusterCheck(findings).run(report);
    Set<String> silent = new HashSet<>();
    for (int i = 0; i < topology.members().size(); i++) {
      Topology.Member member = topology.members().get(i);
      if (!report.members().get(i).answers() || !examineNode(member, findings, certificates)) {
        silent.add(member.nodeId());
      }
    }
    examinePorts(findings, silent);
    examineUpgrade(found.status(), findings);
  }

  /** Reports what an upgraded database has kept from its earlier version. */
  private void examineUpgrade(Map<String, String> status, Findings findings) {
    if ("standard".equals(status.get("setting.sqlMode"))
        && "utc".equals(status.get("setting.timestamps"))) {
      findings.warning(
          "timestamps",
          "the database may hold timestamps in UTC, and refuses a plain URL in other time zones",
          "convert them, and set timestamps = local; see \"Convert timestamps\" in UPGRADING.md");
    }
    for (String conversion : conversions) {
      findings.warning(
          "column", "an old column keeps its old meaning until you convert it", conversion);
    }
    for (String line : endedRights) {
      int tab = line.indexOf('\t');
      findings.warning("rights", line.substring(0, tab), line.substring(tab + 1));
    }
  }

  private void examinePorts(Findings findings, Set<String> silent) {
    PortCheck ports = new PortCheck(findings, silent, reach);
    try {
      if (!members.isEmpty()) {
        ports.fromHere(members);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    ports.betweenNodes();
  }

  private static List<String> linesOf(Map<String, StringBuilder> files, String name) {
    return files.getOrDefault(name, new StringBuilder()).toString().lines().toList();
  }

  /** Checks the names in a node's certificate, and asks whom it reaches. False if that fails. */
  private boolean examineNode(
      Topology.Member member, Findings findings, CertificateCheck certificates) {
    try (AdminClient client =
        AdminClient.open(opened, member.host(), member.port(), "", timeoutMillis).client()) {
      client
          .certificate()
          .ifPresent(shown -> certificates.shown(member.nodeId(), member.host(), shown));
      members = client.ask(AdminResponse.Members.class, new AdminRequest.GetMembers()).members();
      Map<String, StringBuilder> files = Diagnosis.ask(client);
      conversions.addAll(linesOf(files, Diagnosis.OLD_COLUMNS));
      endedRights.addAll(linesOf(files, Diagnosis.ENDED_RIGHTS));
      StringBuilder reached = files.get(Diagnosis.REACH);
      if (reached != null) {
        reach.put(member.nodeId(), reached.toString());
      }
      return true;
    } catch (IOException e) {
      findings.bad(
          member.nodeId(),
          "its ports were not examined: " + e.getMessage(),
          "log in as an administrator, or allow more time with --timeout-millis");
      return false;
    }
  }
}
