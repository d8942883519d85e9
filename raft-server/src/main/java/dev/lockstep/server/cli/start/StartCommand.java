package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.metrics.MetricsCollector;
import dev.lockstep.server.node.CheckOptions;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.directory.ClaimMark;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.Volumes;
import dev.lockstep.server.node.membership.KnownCluster;
import dev.lockstep.server.request.FreedMemory;
import dev.lockstep.server.tls.TlsException;
import dev.lockstep.server.web.WebProvider;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a node until the process is told to end. */
@Command(
    name = StartCommand.NAME,
    description =
        "Runs a node. SIGTERM and Ctrl-C stop it gracefully: it hands the leadership over.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  One node, to try things with:",
      "    lockstep start --cluster demo --node n1 --members n1=127.0.0.1:7410:7400 \\",
      "      --data data/n1",
      "  With a file that 'lockstep init' has written, or that 'lockstep settings' has printed:",
      "    lockstep start --config /etc/lockstep/lockstep.properties",
      "",
      "Each option is also an environment variable: LOCKSTEP_DATA for --data. A flag overrides it,",
      "and it overrides the file."
    })
public final class StartCommand implements Callable<Integer> {
  private static final Duration HISTORY_INTERVAL = Duration.ofSeconds(10);

  public static final String NAME = "start";

  private static final int MIB_SHIFT = 20;

  @Spec private CommandSpec spec;

  /**
   * The settings file. This field exists only for help and validation; {@code Settings} reads the
   * file before options are parsed.
   */
  @SuppressWarnings("UnusedVariable")
  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "File with settings: lines of the form name = value.")
  private Path config;

  @Mixin private MemberFlags membership;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "Data directory. Created if it does not exist.")
  private Path data;

  @Option(
      names = "--data-mount",
      paramLabel = "DIR",
      description =
          "Mount point of the data directory's volume. The node does not start while nothing is"
              + " mounted there.")
  private Path dataMount;

  @Option(
      names = "--sql-mode",
      defaultValue = "standard",
      paramLabel = "standard|sqlite",
      description =
          "SQL mode of a new database: sqlite or standard. The same on all nodes. Default:"
              + " ${DEFAULT-VALUE}.")
  private SqlModeFlag sqlMode;

  @Option(
      names = "--collation",
      defaultValue = NodeConfig.DEFAULT_COLLATION,
      paramLabel = "NAME",
      description =
          "Order of texts in a new database, such as und-x-icu. The same on all nodes. Default:"
              + " ${DEFAULT-VALUE}.")
  private String collation;

  @Option(
      names = "--bind",
      defaultValue = "",
      paramLabel = "ADDRESS",
      description = "Address at which clients are accepted. Default: the host of --address.")
  private String bind;

  @Option(
      names = "--node-bind",
      defaultValue = "",
      paramLabel = "ADDRESS[:PORT]",
      description =
          "ADDRESS or ADDRESS:PORT at which other nodes are accepted, for example behind NAT."
              + " Default: that of --address.")
  private String nodeBind;

  @Option(
      names = "--election-timeout-millis",
      defaultValue = "" + LogOptions.DEFAULT_ELECTION_TIMEOUT_MILLIS,
      paramLabel = "MS",
      description =
          "How long the leader may be silent before another one is elected. Default:"
              + " ${DEFAULT-VALUE}.")
  private int electionTimeoutMillis;

  private enum Switch {
    ON,
    OFF
  }

  @Option(
      names = "--read-lease",
      defaultValue = "on",
      paramLabel = "on|off",
      description =
          "Whether a leader answers linearizable reads alone for 40 ms after a majority has"
              + " confirmed it. Default: ${DEFAULT-VALUE}.")
  private Switch readLease;

  @Option(
      names = "--snapshot-log-mib",
      defaultValue = "" + (SnapshotRules.DEFAULT_LOG_BYTES >> 20),
      paramLabel = "MIB",
      description =
          "Take a snapshot when the log has grown by this size and by half of the database. 0: no"
              + " limit. Default: ${DEFAULT-VALUE}.")
  private long snapshotLogMib;

  @Option(
      names = "--snapshot-entries",
      defaultValue = "" + SnapshotRules.DEFAULT_ENTRIES,
      paramLabel = "N",
      description =
          "Take a snapshot after this number of log entries. 0: no limit. Default:"
              + " ${DEFAULT-VALUE}.")
  private long snapshotEntries;

  @Option(
      names = "--snapshot-mib-per-second",
      defaultValue = "" + (SnapshotRules.DEFAULT_BYTES_PER_SECOND >> 20),
      paramLabel = "MIB",
      description =
          "Rate at which snapshots are written, sent and installed. Default: ${DEFAULT-VALUE}.")
  private long snapshotMibPerSecond;

  @Option(
      names = "--checkpoint-commands",
      defaultValue = "" + CheckOptions.DEFAULT_COMMANDS,
      paramLabel = "N",
      description =
          "Compare the replicas after this number of log entries. Default: ${DEFAULT-VALUE}.")
  private int checkpointCommands;

  @Option(
      names = "--checkpoint-millis",
      defaultValue = "" + CheckOptions.DEFAULT_MILLIS,
      paramLabel = "MS",
      description =
          "Compare the replicas after this time at the latest. Default: ${DEFAULT-VALUE}.")
  private int checkpointMillis;

  @Mixin private ArchiveFlags archive;

  @Mixin private TransactionFlags transactions;
  @Mixin private LimitFlags limits;
  @Mixin private MonitorFlags monitoring;

  @Option(
      names = "--web-port",
      defaultValue = "0",
      paramLabel = "PORT",
      description =
          "Port for the console and for SQL over HTTP; 0 for none. Default: ${DEFAULT-VALUE}.")
  private int webPort;

  @Mixin private WebFlags web;
  @Mixin private SecurityFlags security;
  @Mixin private LogFlags log;

  @Override
  public Integer call() throws InterruptedException {
    log.apply();
    HeapCheck.ofThisProcess()
        .flatMap(HeapCheck::warning)
        .ifPresent(LoggerFactory.getLogger(StartCommand.class)::warn);
    Optional<MetricsCollector> metrics = MetricsCollector.find();
    LockstepNode running;
    Optional<WebProvider.OpenPort> openWebPort = Optional.empty();
    try (MonitorFlags.Opening monitor = openMonitor(metrics)) {
      checkMount();
      NodeConfig node = nodeConfig();
      boolean createsDatabase =
          !node.origin().joins() && !Files.exists(DataDirectory.logOf(data, node.database()));
      openWebPort = openWebPort(node);
      running =
          LockstepNode.start(
              node, metrics.<Measurements>map(found -> found).orElse(Measurements.NONE));
      monitor.serve(running);
      if (createsDatabase) {
        EarlierClusterWarning.start(node, running);
      }
    } catch (NodeStartException e) {
      openWebPort.ifPresent(WebProvider.OpenPort::close);
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.of(e);
    } catch (TlsException e) {
      spec.commandLine().getErr().println("lockstep: " + e.getMessage());
      return ExitCodes.CERTIFICATE;
    }
    running.recordHistory(HISTORY_INTERVAL);
    stopAtExit(openWebPort, running);
    // Keep the process alive. Exit if a statement hangs, if another cluster has claimed the node,
    // or if its data directory is now another one, so that a supervisor restarts it.
    ClaimMark claim = new ClaimMark(data);
    for (long seconds = 1;
        !running.isHanging() && !running.isDisplaced() && !claim.exists();
        seconds++) {
      TimeUnit.SECONDS.sleep(1);
      if (seconds % FreedMemory.INTERVAL_SECONDS == 0) {
        FreedMemory.giveBack();
      }
    }
    return ExitCodes.FAILED;
  }

  /** Founds a cluster on the node that these options describe; see {@link FoundCommand}. */
  void found(PrintWriter out) throws NodeStartException, TlsException {
    checkMount();
    out.println(membership.found(spec.commandLine(), data, security.open().login()));
    out.flush();
  }

  /** Keeps the empty directory beneath a missing volume from being taken for a lost disk. */
  private void checkMount() throws NodeStartException {
    if (dataMount != null) {
      Volumes.requireMounted(dataMount);
    }
  }

  /**
   * Registers a shutdown hook that closes the web port and then stops the node. The order matters,
   * because running HTTP requests may need the node.
   */
  private static void stopAtExit(Optional<WebProvider.OpenPort> webPort, LockstepNode node) {
    Runnable stop =
        () -> {
          try {
            webPort.ifPresent(WebProvider.OpenPort::close);
          } finally {
            node.stop();
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "lockstep-stop"));
  }

  private Optional<WebProvider.OpenPort> openWebPort(NodeConfig node)
      throws NodeStartException, TlsException {
    try {
      return webPort == 0 ? Optional.empty() : Optional.of(web.openInNode(webPort, node, security));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private MonitorFlags.Opening openMonitor(Optional<MetricsCollector> metrics)
      throws NodeStartException {
    try {
      return monitoring.open(metrics);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private NodeConfig nodeConfig() throws NodeStartException, TlsException {
    try {
      NodeSecurity secured = security.open();
      NodeConfig config =
          membership
              .node(spec.commandLine(), data, secured, bind)
              .withStandardMode(sqlMode == SqlModeFlag.STANDARD)
              .withCollation(collation)
              .withBindHost(bind)
              .withNodeBind(nodeBind)
              .withElectionTimeoutMillis(electionTimeoutMillis)
              .withReadLease(readLease == Switch.ON)
              .withSnapshots(snapshots())
              .withChecks(
                  CheckOptions.of(
                      Range.positive("--checkpoint-commands", checkpointCommands),
                      Range.positive("--checkpoint-millis", checkpointMillis)))
              .withArchive(archive.options())
              .withTransactions(transactions.options())
              .withLimits(limits.limits())
              .withSecurity(secured);
      security.check(config);
      if (KnownCluster.stored(data) == null) {
        PortProbe.check(config);
      }
      return config;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private SnapshotRules snapshots() {
    long mibMax = Long.MAX_VALUE >> MIB_SHIFT;
    return new SnapshotRules(
        Range.check("--snapshot-entries", snapshotEntries, 0, Long.MAX_VALUE),
        Range.check("--snapshot-log-mib", snapshotLogMib, 0, mibMax) << MIB_SHIFT,
        Range.check("--snapshot-mib-per-second", snapshotMibPerSecond, 1, mibMax) << MIB_SHIFT);
  }
}
