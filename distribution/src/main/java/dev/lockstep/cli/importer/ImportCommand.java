package dev.lockstep.cli.importer;

import dev.lockstep.cli.login.DatabaseUrl;
import dev.lockstep.cli.login.LoginFlags;
import dev.lockstep.importer.Importer;
import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.ImportRequest;
import dev.lockstep.importer.api.WrongOptionsException;
import dev.lockstep.server.backup.BackupException;
import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.cli.admin.NewNodeFlags;
import dev.lockstep.server.cli.common.ProgressLine;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.file.ForeignFile;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code lockstep import}, which fills a running cluster or founds a new one. */
@Command(
    name = "import",
    description = {
      "Imports a SQLite file, a script of 'lockstep dump', pg_dump, mysqldump or sqlite3, or a CSV"
          + " file.",
      "",
      "With --data, --cluster, --node and --address, a SQLite file becomes the database of a new"
          + " cluster, which keeps SQLite's SQL. That is the fastest way."
          + " Without them, everything goes through the log of a"
          + " running cluster."
    },
    footer = {
      "",
      "Examples:",
      "  lockstep import my.db --data data/n1 --cluster shop --node n1 --address db1:7410:7400",
      "  lockstep import my.db db1:7400/shop",
      "  pg_dump shop | lockstep import - db1:7400/shop --strict",
      "  lockstep import artists.csv db1:7400/shop --table artist"
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the import is complete; its report names what was changed or left out",
      "1:the import stopped; the message says where, and what was imported",
      "2:wrong options",
      "4:the data directory is not empty, or in use"
    })
public final class ImportCommand implements Callable<Integer> {
  private static final int FAILED = 1;
  private static final int DATA_DIRECTORY = 4;
  private static final long QUIET_NANOS = 2_000_000_000L;

  @Spec private CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "What to import, also compressed by gzip; - is the standard input.")
  private Path given;

  /** The file to read: the given one, or a temporary copy. */
  private Path file;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "URL",
      description =
          "The running cluster: HOST:PORT,…/DATABASE, or the URL that applications use"
              + " (jdbc:lockstep:…).")
  private String url;

  @Mixin private LoginFlags login;

  @Option(
      names = "--table",
      paramLabel = "NAME",
      description = "The table for the rows of a CSV file, which names its columns.")
  private String table;

  @Option(
      names = "--encoding",
      defaultValue = "UTF-8",
      paramLabel = "NAME",
      description =
          "Encoding of a CSV or SQL file, unless it is recognised as UTF-16, and of texts in a"
              + " SQLite file that are not UTF-8. Default: ${DEFAULT-VALUE}.")
  private Charset encoding;

  @Mixin private DumpFlags dump;

  @Mixin private CsvFlags csv;

  @Option(
      names = "--accept-dangling-rows",
      description = "Accept rows that violate foreign keys. The keys are enforced from then on.")
  private boolean acceptDanglingRows;

  @Option(
      names = "--accept-data-loss",
      description =
          "Import the rest if some rows, values or restrictions cannot be carried over. The"
              + " report lists them.")
  private boolean acceptDataLoss;

  @Mixin private NewNodeFlags node;

  @Override
  public Integer call() {
    if ((url == null) != node.isGiven()) {
      throw wrong(
          "give the URL of a running cluster, or a new node by --data, --cluster, --node and"
              + " --address");
    }
    if (!Files.exists(given) && given.toString().matches("(?is)jdbc:.*|.*[?&;]password=.*")) {
      // The message omits the argument, which may contain a password.
      throw wrong("the file comes first, then the URL");
    }
    if (url == null) {
      return run();
    }
    if (DatabaseUrl.namesDatabase(url)
        && !List.of("", DatabaseUrl.nameIn(url)).contains(node.database())) {
      throw wrong("the URL and --database name different databases");
    }
    try (ImportShutdownHook stop = new ImportShutdownHook()) {
      return run();
    }
  }

  private int run() {
    ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), System.console() != null);
    try (InputFile input = InputFile.open(given, System.in)) {
      return run(input, progress);
    } catch (IOException e) {
      return failed(progress, e.getMessage(), FAILED);
    }
  }

  private int run(InputFile input, ProgressLine progress) {
    file = input.path();
    try {
      String done = url == null ? found(progress) : send(progress);
      progress.end();
      spec.commandLine().getOut().println(input.withGivenName(done));
      return 0;
    } catch (ParameterException e) {
      throw e;
    } catch (NodeStartException
        | IOException
        | SQLException
        | ImportException
        | RuntimeException e) {
      boolean isDirectoryTaken =
          e instanceof NodeStartException start
              && start.reason() != NodeStartException.Reason.FAILED;
      return failed(
          progress, input.withGivenName(explained(e)), isDirectoryTaken ? DATA_DIRECTORY : FAILED);
    }
  }

  private static String explained(Exception e) {
    boolean lacksDatabase =
        e instanceof SQLException sql
            && SqlState.INVALID_CATALOG_NAME.code().equals(sql.getSQLState());
    return (e.getMessage() == null ? e.toString() : e.getMessage())
        + (lacksDatabase
            ? "\nTo import into a new database, first run CREATE DATABASE with 'lockstep sql'."
            : "");
  }

  private int failed(ProgressLine progress, String message, int exitCode) {
    progress.end();
    spec.commandLine().getErr().println("lockstep: " + message);
    return exitCode;
  }

  private String found(ProgressLine progress) throws IOException, SQLException, NodeStartException {
    if (!Importer.isSqliteFile(file)) {
      throw new BackupException(file + " is not a SQLite file; only one can become a new cluster");
    }
    NodeConfig config;
    try {
      config = node.config(NodeConfig.DEFAULT_DATABASE);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
    NewCluster.create(
        config,
        target -> {
          progress.at("copying " + file, "");
          ForeignFile.copy(file, target);
          progress.at("checking the copy", "");
          BackupFile.checkIntegrity(target);
          check(target);
        });
    return config.dataDirectory()
        + " is node "
        + config.node()
        + " of cluster "
        + config.cluster()
        + " now, with the content of "
        + file;
  }

  private void check(Path copy) throws IOException, SQLException {
    Path scratch = Files.createTempDirectory(copy.getParent(), "scratch");
    try {
      List<String> problems = ForeignFile.problems(copy, scratch.resolve("schema.db"));
      if (!problems.isEmpty()) {
        throw new BackupException(
            file + " cannot be replicated as it is:\n  " + String.join("\n  ", problems));
      }
    } finally {
      StateCopy.remove(scratch);
    }
    List<String> dangling = acceptDanglingRows ? List.of() : ForeignFile.danglingRows(copy);
    if (!dangling.isEmpty()) {
      throw new BackupException(
          file
              + " has rows that violate its foreign keys (--accept-dangling-rows accepts them):\n"
              + "  "
              + String.join("\n  ", dangling));
    }
  }

  private String send(ProgressLine progress) throws IOException, SQLException, ImportException {
    Properties properties = login.properties();
    String resolved =
        DatabaseUrl.resolve(url, node.database(), properties, spec.commandLine().getErr());
    try (Importer importer = Importer.open(request(), resolved, properties)) {
      // Report progress only after QUIET_NANOS, so that a short import prints none.
      long begin = System.nanoTime();
      return importer.run((doing, how) -> {
        if (System.nanoTime() - begin > QUIET_NANOS) {
          progress.at(doing, how);
        }
      });
    } catch (WrongOptionsException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private ImportRequest request() throws IOException {
    Path manifest = BackupManifest.pathFor(given);
    CsvOptions rows = csv.options();
    return new ImportRequest(
        file,
        table,
        new ImportOptions(encoding, acceptDanglingRows, acceptDataLoss),
        rows,
        dump.options(rows.fromLine()),
        Files.isRegularFile(manifest) ? BackupManifest.read(manifest).settings() : Map.of());
  }

  private ParameterException wrong(String why) {
    return new ParameterException(spec.commandLine(), why);
  }
}
