package dev.lockstep.cli.dev;

import dev.lockstep.cli.login.SessionZone;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.start.SqlModeFlag;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.web.WebOptions;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code lockstep dev} command, which runs a local cluster for development. */
@Command(
    name = "dev",
    description =
        "Runs a database for development at 127.0.0.1, with its console. Ctrl-C stops it.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {"  lockstep dev", "  lockstep dev --nodes 3 --sample --data dev-data"})
public final class DevCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;

  @Spec private CommandSpec spec;

  @Option(
      names = "--nodes",
      defaultValue = "1",
      paramLabel = "N",
      description = "Number of nodes, all in this process. Default: ${DEFAULT-VALUE}.")
  private int nodes;

  @Option(names = "--sample", description = "Loads a music shop, unless the database has tables.")
  private boolean sample;

  @Option(
      names = "--sql-mode",
      defaultValue = "standard",
      paramLabel = "sqlite|standard",
      description = "SQL mode of a new database. Drizzle needs sqlite. Default: ${DEFAULT-VALUE}.")
  private SqlModeFlag sqlMode;

  @Option(
      names = "--collation",
      defaultValue = NodeConfig.DEFAULT_COLLATION,
      paramLabel = "NAME",
      description =
          "Order of texts in a new database, such as und-x-icu. Default: ${DEFAULT-VALUE}.")
  private String collation;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Keeps the data, the number of nodes and their ports in this directory. Default: the data"
              + " is deleted at the end.")
  private Path data;

  @Option(
      names = "--port",
      defaultValue = "" + DevCluster.DEFAULT_PORT,
      paramLabel = "PORT",
      description =
          "Port of the first node for clients. Further nodes take the next ports. Among themselves"
              + " the nodes use those 10 higher. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--web-port",
      defaultValue = "7490",
      paramLabel = "PORT",
      description = "Port of the console; 0 for any free one. Default: ${DEFAULT-VALUE}.")
  private int webPort;

  @Option(
      names = "--web-zoned-timestamps",
      description =
          "Sends the timestamps of the standard SQL mode with their zone, as in"
              + " 2026-07-01T10:00:00+00:00.")
  private boolean zonedTimestamps;

  @Override
  public Integer call() throws InterruptedException {
    requireRange("--nodes", nodes, 1, DevCluster.NODES_MAX);
    requireRange("--port", port, 1, PORT_MAX - DevCluster.RAFT_PORT_OFFSET - nodes + 1);
    requireRange("--web-port", webPort, 0, PORT_MAX);
    logOnlyProblems();
    try (DevCluster cluster = new DevCluster()) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "lockstep-stop"));
      start(cluster);
      new CountDownLatch(1).await();
      return ExitCodes.OK;
    } catch (NodeStartException e) {
      boolean portTaken = e.reason() == NodeStartException.Reason.ADDRESS_NOT_AVAILABLE;
      return failed(
          e.getMessage() + (portTaken ? "; see --port and --web-port" : ""), ExitCodes.of(e));
    } catch (IOException | SQLException e) {
      return failed(e.getMessage(), ExitCodes.FAILED);
    }
  }

  /** Sets the levels that logback.xml reads. Routine log output would bury the welcome message. */
  private static void logOnlyProblems() {
    System.getProperties().putIfAbsent("lockstep.log.level", "WARN");
    // SOFAJRaft logs errors while the nodes start one by one. Lockstep logs real faults itself.
    System.getProperties().putIfAbsent("lockstep.log.level.engine", "OFF");
    // Turn off the slow statement log, since the first statements in a cold JVM are often slow. The
    // browser console still lists slow statements.
    System.getProperties().putIfAbsent("lockstep.log.level.slow", "OFF");
  }

  private void start(DevCluster cluster) throws NodeStartException, IOException, SQLException {
    try {
      NodeConfig.checkCollation(collation, sqlMode == SqlModeFlag.STANDARD);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
    List<NodeConfig.Member> stored = data == null ? List.of() : DevCluster.storedMembers(data);
    if (!stored.isEmpty()) {
      requireUnchanged("--nodes", nodes, stored.size());
      requireUnchanged("--port", port, stored.get(0).clientPort());
    }
    List<NodeConfig.Member> members =
        stored.isEmpty() ? DevCluster.newMembers(nodes, port) : stored;
    cluster.start(
        members,
        data,
        sqlMode == SqlModeFlag.STANDARD,
        stored.isEmpty() ? collation : NodeConfig.DEFAULT_COLLATION,
        WebOptions.loopback(webPort).withZonedTimestamps(zonedTimestamps));
    greet(cluster, members, prepareDatabase(cluster));
  }

  /**
   * Connects to the database, waiting for a leader, checks its SQL mode, and loads the sample data
   * if requested.
   *
   * @return whether the sample data was loaded
   */
  private boolean prepareDatabase(DevCluster cluster) throws SQLException, IOException {
    try (Connection connection =
        DriverManager.getConnection(
            cluster.jdbcUrl() + "?loginTimeout=300s&failoverTimeout=300s",
            SessionZone.utc(new Properties()))) {
      SqlModeFlag mode =
          SqlModeFlag.valueOf(connection.getClientInfo("sqlMode").toUpperCase(Locale.ROOT));
      requireUnchanged("--sql-mode", sqlMode, mode);
      requireUnchanged(
          "--collation", Collations.builtIn(collation).name(), collationOf(connection));
      return sample && SampleShop.loadIfEmpty(connection);
    } catch (SQLInvalidAuthorizationSpecException e) {
      // Login failed because an earlier run created users in this database. Skip the sample.
      requireUnchanged("--sql-mode", sqlMode, cluster.sqlMode());
      return false;
    }
  }

  private static String collationOf(Connection connection) throws SQLException {
    return StoredDefinition.ofTypes(connection, "view").stream()
        .map(CollationView::of)
        .filter(view -> view != null && view.name().equals(CollationView.DEFAULT))
        .map(view -> view.collation().name())
        .findAny()
        .orElse(NodeConfig.DEFAULT_COLLATION);
  }

  private void greet(DevCluster cluster, List<NodeConfig.Member> members, boolean sampleLoaded) {
    NodeConfig.Member first = members.get(0);
    String address =
        first.clientPort() == DevCluster.DEFAULT_PORT ? "" : " " + DevCluster.address(first);
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        "Lockstep runs with %s.%n%n", members.size() == 1 ? "one node" : members.size() + " nodes");
    out.println("  Console   " + cluster.console());
    out.println("  JDBC URL  " + cluster.jdbcUrl());
    out.println("  SQL mode  " + cluster.sqlMode());
    out.println(
        "  Data      "
            + (data == null ? "deleted at the end; --data DIR keeps it" : data.toAbsolutePath()));
    if (sample) {
      out.println(
          "  Sample    "
              + (sampleLoaded ? "a music shop" : "not loaded, because the database is not empty"));
    }
    out.printf(
        "%nOpen the console%s, or try this in another terminal:%n%n",
        members.size() >= 3 ? " to watch a failover" : "");
    out.println("  lockstep status" + address);
    out.println(
        "  lockstep sql" + address + (sampleLoaded ? " -c '" + SampleShop.FIRST_QUERY + "'" : ""));
    out.printf("%nCtrl-C stops it.%n");
    out.flush();
  }

  private void requireRange(String option, int value, int min, int max) {
    if (value < min || value > max) {
      throw new ParameterException(
          spec.commandLine(),
          option + " " + value + ": from " + min + " to " + max + " are allowed");
    }
  }

  private <T> void requireUnchanged(String option, T given, T stored) {
    if (!given.equals(stored) && spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw new ParameterException(
          spec.commandLine(),
          data + " was created with " + option + " " + stored + ", which cannot be changed");
    }
  }

  private int failed(String message, int exitCode) {
    spec.commandLine().getErr().println("lockstep: " + message);
    return exitCode;
  }
}
