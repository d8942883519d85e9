package dev.lockstep.cli.init;

import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.cli.start.SqlModeFlag;
import dev.lockstep.server.node.NodeConfig;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the files of a secure cluster. It connects to no machine. */
@Command(
    name = "init",
    description =
        "Prepares a secure cluster: writes a directory for each machine, with certificates,"
            + " settings and a systemd service.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  lockstep init db1 db2 db3 --database shop",
      "  lockstep init localhost localhost localhost",
      "  lockstep init --add db4",
      "  lockstep init --renew"
    })
public final class InitCommand implements Callable<Integer> {
  private static final int DAYS_MAX = 3_650;
  private static final List<String> CREATION_OPTIONS =
      List.of("--database", "--sql-mode", "--collation", "--archive");

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "HOST[:PORT]",
      description =
          "Name or IP address at which clients and other nodes reach a machine. PORT is for"
              + " clients, by default 7400. Nodes use PORT+10, metrics PORT+80 and the console"
              + " PORT+90.")
  private List<String> hosts = List.of();

  @Option(
      names = "--dir",
      defaultValue = "cluster",
      paramLabel = "DIR",
      description = "Directory for the cluster's files. Default: ${DEFAULT-VALUE}.")
  private Path directory;

  @Option(
      names = "--database",
      defaultValue = NodeConfig.DEFAULT_DATABASE,
      paramLabel = "NAME",
      description = "Name of the database and of the cluster. Default: ${DEFAULT-VALUE}.")
  private String database;

  @Option(
      names = "--sql-mode",
      defaultValue = "standard",
      paramLabel = "sqlite|standard",
      description = "SQL mode of the database. Default: ${DEFAULT-VALUE}.")
  private SqlModeFlag sqlMode;

  @Option(
      names = "--collation",
      defaultValue = NodeConfig.DEFAULT_COLLATION,
      paramLabel = "NAME",
      description = "Order of texts in the database, such as und-x-icu. Default: ${DEFAULT-VALUE}.")
  private String collation;

  @Option(
      names = "--archive",
      defaultValue = "",
      paramLabel = "DIR",
      description =
          "Directory on the machines, or s3://BUCKET/PATH, in which the nodes archive every write."
              + " Default: no archive.")
  private String archive;

  @Option(
      names = "--days",
      defaultValue = "730",
      paramLabel = "N",
      description = "Days for which the nodes' certificates are valid. Default: ${DEFAULT-VALUE}.")
  private int days;

  @Option(names = "--add", description = "Adds the machines to the cluster of --dir.")
  private boolean add;

  @Option(names = "--renew", description = "Replaces the certificates of all nodes of --dir.")
  private boolean renew;

  @Override
  public Integer call() {
    try {
      checkOptions();
      run(new ClusterDirectory(directory, Instant.now(), Duration.ofDays(days)));
      return ExitCodes.OK;
    } catch (IllegalArgumentException | ParameterException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (IOException | GeneralSecurityException e) {
      spec.commandLine().getErr().println("lockstep: " + describe(e));
      return ExitCodes.FAILED;
    }
  }

  private void checkOptions() {
    Range.check("--days", days, 1, DAYS_MAX);
    if (renew && (add || !hosts.isEmpty())) {
      throw new IllegalArgumentException(
          "--renew is for all nodes, and takes no host and no --add");
    }
    if (!renew && hosts.isEmpty()) {
      throw new IllegalArgumentException(
          "name the machines, as in: lockstep init " + (add ? "--add db4" : "db1 db2 db3"));
    }
    for (String option : CREATION_OPTIONS) {
      if ((add || renew) && spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new IllegalArgumentException(option + " is only for a new cluster");
      }
    }
  }

  private void run(ClusterDirectory cluster) throws IOException, GeneralSecurityException {
    NextSteps steps = new NextSteps(cluster, spec.commandLine().getOut());
    if (renew) {
      steps.afterRenewal(cluster.renew());
    } else if (add) {
      steps.afterAddition(cluster.add(hosts));
    } else {
      SharedSettings shared =
          new SharedSettings(database, database, sqlMode.toString(), collation, archive);
      steps.afterCreation(shared, cluster.create(shared, hosts));
    }
    steps.out().flush();
  }

  private String describe(Exception failure) {
    if (failure instanceof NoSuchFileException missing) {
      return "there is no file " + missing.getFile();
    }
    if (failure instanceof AccessDeniedException denied) {
      return denied.getFile() + ": no permission";
    }
    if (failure instanceof FileAlreadyExistsException existing) {
      return existing.getFile()
          + " exists already"
          + (add ? "" : "; give another --dir, or --add or --renew");
    }
    return failure.getMessage();
  }
}
