package dev.lockstep.cli.check;

import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.ProgressLine;
import dev.lockstep.server.cli.start.SqlModeFlag;
import dev.lockstep.server.node.NodeStartException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code lockstep check} command. */
@Command(
    name = "check",
    description = {
      "Runs a folder of migrations on a throwaway node, and lists what fails now or later.",
      "Exits with 0 if nothing does, 1 otherwise, and 2 if the migrations cannot be read."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  lockstep check src/main/resources/db/migration",
      "  lockstep check common postgresql --placeholder owner=shop"
    })
public final class CheckCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "1..*",
      paramLabel = "FOLDER",
      description =
          "Holds Flyway's migrations or numbered .sql files, also in subfolders. A single file"
              + " works too.")
  private List<Path> folders;

  @Option(
      names = "--placeholder",
      paramLabel = "NAME=VALUE",
      description = "Value of one of Flyway's placeholders. Can be repeated.")
  private Map<String, String> placeholders = new HashMap<>();

  @Option(names = "--no-placeholders", description = "Leaves placeholders as they are written.")
  private boolean noPlaceholders;

  @Option(
      names = "--encoding",
      defaultValue = "UTF-8",
      paramLabel = "NAME",
      description = "Encoding of files without a byte order mark. Default: ${DEFAULT-VALUE}.")
  private Charset encoding;

  @Option(
      names = "--sql-mode",
      defaultValue = "standard",
      paramLabel = "sqlite|standard",
      description = "SQL mode of the database. Default: ${DEFAULT-VALUE}.")
  private SqlModeFlag sqlMode;

  /** Has no effect, because the SQL mode decides. */
  @Option(names = "--dialect", hidden = true)
  private Dialect dialect;

  enum Dialect {
    POSTGRESQL15,
    POSTGRESQL
  }

  @Override
  public Integer call() {
    if (dialect != null && sqlMode != SqlModeFlag.STANDARD) {
      return failed("--dialect needs the standard mode", ExitCodes.USAGE);
    }
    // The report has every error, so the node's log would only repeat them.
    System.getProperties().putIfAbsent("lockstep.log.level", "ERROR");
    System.getProperties().putIfAbsent("lockstep.log.level.engine", "OFF");
    System.getProperties().putIfAbsent("lockstep.log.level.slow", "OFF");
    List<Migration> migrations;
    try {
      migrations = read();
    } catch (AccessDeniedException e) {
      return failed("no permission to read " + e.getFile(), ExitCodes.USAGE);
    } catch (IOException e) {
      return failed(e.getMessage(), ExitCodes.USAGE);
    }
    CheckReport report = new CheckReport();
    try {
      run(migrations, report);
    } catch (IOException | NodeStartException | SQLException e) {
      report.printFindings(spec.commandLine().getOut());
      return failed("the check did not finish: " + e.getMessage(), ExitCodes.FAILED);
    }
    report.printFindings(spec.commandLine().getOut());
    spec.commandLine().getOut().println(report.summary(migrations.size()));
    return report.hasFailures() ? ExitCodes.FAILED : ExitCodes.OK;
  }

  private List<Migration> read() throws IOException {
    MigrationFiles files = MigrationFiles.in(folders);
    for (Path file : files.skipped()) {
      spec.commandLine()
          .getErr()
          .println("Skipped, as it is not named like an SQL migration: " + file);
    }
    List<Migration> migrations = new ArrayList<>();
    for (Path file : files.ordered()) {
      Migration migration = Migration.read(file, encoding);
      boolean replaces = !noPlaceholders && (files.ofFlyway() || !placeholders.isEmpty());
      String schema = sqlMode == SqlModeFlag.STANDARD ? "public" : "main";
      migrations.add(replaces ? migration.withPlaceholders(placeholders, schema) : migration);
    }
    return migrations;
  }

  private void run(List<Migration> migrations, CheckReport report)
      throws IOException, NodeStartException, SQLException {
    ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), System.console() != null);
    progress.at("Starting a throwaway node", "");
    // The check goes on after a failed statement, to report all of them.
    try (ThrowawayNode node = new ThrowawayNode();
        Connection connection = ThrowawayNode.connect(node.start(sqlMode) + "&autosave=always")) {
      Set<String> roles = AssumedRoles.of(migrations);
      AssumedRoles.create(roles, connection);
      report.assumed(roles);
      for (int i = 0; i < migrations.size(); i++) {
        progress.at("Running file ", (i + 1) + " of " + migrations.size());
        new MigrationTrial(connection, report).run(migrations.get(i));
      }
      report.willFail(
          sqlMode == SqlModeFlag.STANDARD
              ? LateFailures.in(connection, report.announcedFailures())
              : report.announcedFailures());
    } finally {
      progress.end();
    }
  }

  private int failed(String message, int exitCode) {
    spec.commandLine().getErr().println("lockstep: " + message);
    return exitCode;
  }
}
