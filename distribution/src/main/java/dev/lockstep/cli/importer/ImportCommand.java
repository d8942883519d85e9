package dev.lockstep.cli.importer;

import dev.lockstep.cli.dump.format.DumpFrame;
import dev.lockstep.cli.importer.core.DialectConnection;
import dev.lockstep.cli.importer.core.Import;
import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportOptions;
import dev.lockstep.cli.importer.csv.CsvFlags;
import dev.lockstep.cli.importer.csv.RowImport;
import dev.lockstep.cli.importer.own.OwnDumpImport;
import dev.lockstep.cli.importer.script.DumpFlags;
import dev.lockstep.cli.importer.script.StatementImport;
import dev.lockstep.cli.importer.sqlite.TableImport;
import dev.lockstep.cli.login.DatabaseUrl;
import dev.lockstep.cli.login.LoginFlags;
import dev.lockstep.server.backup.BackupException;
import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.cli.admin.NewNodeFlags;
import dev.lockstep.server.cli.common.ProgressLine;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.file.ForeignFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code lockstep import}, which chooses the kind of import from the file. */
@Command(
    name = "import",
    description = {
      "Imports a SQLite file, a script of 'lockstep dump', pg_dump, mysqldump or sqlite3, or a CSV"
          + " file.",
      "",
      "With --data, --cluster, --node and --address, a SQLite file becomes the database of a new"
          + " cluster. That is the fastest way. Without them, everything goes through the log of a"
          + " running cluster."
    },
    footer = {
      "",
      "Examples:",
      "  lockstep import my.db --data data/n1 --cluster shop --node n1 --address db1:7410:7400",
      "  lockstep import my.db db1:7400/shop",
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
  private static final String SQLITE_HEAD = "SQLite format 3\0";

  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "FILE", description = "What to import.")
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
          "Import the rest if some rows or values cannot be carried over. The report lists them.")
  private boolean acceptDataLoss;

  @Mixin private NewNodeFlags node;

  @Override
  public Integer call() {
    if ((url == null) != node.isGiven()) {
      throw wrong(
          "give the URL of a running cluster, or a new node by --data, --cluster, --node and"
              + " --address");
    }
    if (!Files.exists(file) && file.toString().matches("(?is)jdbc:.*|.*[?&;]password=.*")) {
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
    try {
      String done = url == null ? found(progress) : send(progress);
      progress.end();
      spec.commandLine().getOut().println(done);
      return 0;
    } catch (ParameterException e) {
      throw e;
    } catch (NodeStartException e) {
      return failed(
          progress, e, e.reason() == NodeStartException.Reason.FAILED ? FAILED : DATA_DIRECTORY);
    } catch (IOException | SQLException | ImportException | RuntimeException e) {
      return failed(progress, e, FAILED);
    }
  }

  private int failed(ProgressLine progress, Exception e, int exitCode) {
    progress.end();
    spec.commandLine()
        .getErr()
        .println("lockstep: " + (e.getMessage() == null ? e.toString() : e.getMessage()));
    return exitCode;
  }

  private String found(ProgressLine progress) throws IOException, SQLException, NodeStartException {
    requireFile();
    if (!isDatabase()) {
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
    requireFile();
    Properties properties = login.properties();
    // The import goes on after some errors, whatever the URL of an application says.
    properties.setProperty("autosave", "always");
    if (DatabaseUrl.hasPostgresDialect(url)) {
      // The rows must not depend on this machine's time zone, nor their names on the dialect.
      properties.setProperty("dialect", "lockstep");
      properties.setProperty("sqlMode", "standard");
    }
    if (csv.rawValues) {
      // Without this property, the driver rejects numbers that SQLite would round.
      properties.setProperty("decimals", "rounded");
    }
    String resolved =
        DatabaseUrl.resolve(url, node.database(), properties, spec.commandLine().getErr());
    try (DialectConnection dialect = new DialectConnection(resolved, properties)) {
      return send(source(dialect), resolved, properties, progress);
    }
  }

  private static String send(
      Import source, String resolved, Properties properties, ProgressLine progress)
      throws IOException, SQLException, ImportException {
    try (Connection connection = DriverManager.getConnection(resolved, properties)) {
      // Report progress only after QUIET_NANOS, so that a short import prints none.
      long begin = System.nanoTime();
      return source.run(
          connection,
          (doing, how) -> {
            if (System.nanoTime() - begin > QUIET_NANOS) {
              progress.at(doing, how);
            }
          });
    }
  }

  private Import source(DialectConnection dialect) throws IOException {
    if (DumpFrame.isDump(file)) {
      if (dump.isGiven() || table != null || csv.fromLine > 1) {
        throw wrong(
            file + " is a script of 'lockstep dump', which is imported as a whole and as it is");
      }
      return new OwnDumpImport(file, dialect);
    }
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    boolean isCsv = table != null || name.endsWith(".csv") || name.endsWith(".tsv");
    if (dump.isGiven() && (isCsv || isDatabase())) {
      throw wrong("--dialect and --large-objects are for SQL files only");
    }
    ImportOptions options = new ImportOptions(encoding, acceptDanglingRows, acceptDataLoss);
    if (isDatabase()) {
      if (table != null) {
        throw wrong(
            "--table is for CSV files, and "
                + file
                + " is a SQLite file: all its tables would be"
                + " imported");
      }
      return new TableImport(file, options);
    }
    if (isCsv) {
      try {
        csv.check();
      } catch (IllegalArgumentException e) {
        throw new ParameterException(spec.commandLine(), e.getMessage(), e);
      }
      return new RowImport(
          file, options, csv, table == null ? name.substring(0, name.length() - 4) : table);
    }
    return new StatementImport(file, options, dump, csv.fromLine, dialect);
  }

  private void requireFile() throws BackupException {
    if (Files.isDirectory(file)) {
      throw new BackupException(file + " is a directory; name a file in it");
    }
    if (!Files.isRegularFile(file)) {
      throw new BackupException("there is no file " + file);
    }
  }

  private boolean isDatabase() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(SQLITE_HEAD.length()), StandardCharsets.ISO_8859_1)
          .equals(SQLITE_HEAD);
    }
  }

  private ParameterException wrong(String why) {
    return new ParameterException(spec.commandLine(), why);
  }
}
