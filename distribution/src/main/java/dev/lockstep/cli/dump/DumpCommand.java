package dev.lockstep.cli.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.cli.login.DatabaseUrl;
import dev.lockstep.cli.login.LoginFlags;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.ProgressLine;
import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code lockstep dump}. */
@Command(
    name = "dump",
    description = {
      "Writes a database as an SQL script, from one snapshot, while clients continue to write."
          + " 'lockstep import' loads the script, and for PostgreSQL's kind so does psql.",
      "",
      "FILE appears only when it is complete. It has roles, owners and rights, but no passwords,"
          + " and not the changes in feeds."
    },
    footer = {
      "",
      "Examples:",
      "  lockstep dump db1:7400/shop shop.sql",
      "  lockstep dump db1:7400/shop - | gzip > shop.sql.gz",
      "  lockstep import shop.sql db1:7400/copy",
      "  psql -v ON_ERROR_STOP=1 -f shop.sql shop"
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the dump is complete; its report names what is left out, and what PostgreSQL does not get",
      "1:it failed; the message says why",
      "2:wrong options"
    })
public final class DumpCommand implements Callable<Integer> {
  private static final String STANDARD_OUTPUT = "-";
  private static final long QUIET_NANOS = 2_000_000_000L;
  private static final int ATTEMPTS_MAX = 3;

  @Spec private CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "URL",
      description =
          "The database: HOST:PORT,…/DATABASE, or the URL that applications use"
              + " (jdbc:lockstep:…).")
  private String url;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The file to create, or - for the standard output.")
  private String file;

  @Mixin private RightsFlags rights;

  @Mixin private DatabaseFlag database;

  @Mixin private LoginFlags login;

  @Override
  public Integer call() {
    if (file.matches("(?is)jdbc:.*|.*[?&;]password=.*")) {
      // The message omits the argument, which may contain a password.
      throw new ParameterException(spec.commandLine(), "the URL comes first, then the file");
    }
    PrintWriter err = spec.commandLine().getErr();
    ProgressLine line = new ProgressLine(err, System.console() != null);
    long begin = System.nanoTime();
    Progress progress =
        (doing, how) -> {
          if (System.nanoTime() - begin > QUIET_NANOS) {
            line.at(doing, how);
          }
        };
    try {
      boolean isPiped = file.equals(STANDARD_OUTPUT);
      String report = isPiped ? toStandardOutput(progress) : toFile(Path.of(file), progress);
      line.end();
      (isPiped ? err : spec.commandLine().getOut()).println(report);
      return ExitCodes.OK;
    } catch (IOException | SQLException | IllegalArgumentException e) {
      line.end();
      err.println("lockstep: the dump failed: " + e.getMessage() + advice(e));
      return ExitCodes.FAILED;
    }
  }

  private Snapshot snapshot() throws IOException, SQLException {
    Properties properties = login.properties();
    String chosen = database.chosen();
    if (DatabaseUrl.namesDatabase(url)) {
      if (spec.commandLine().getParseResult().hasMatchedOption("--database")
          && !chosen.equals(DatabaseUrl.nameIn(url))) {
        throw new ParameterException(
            spec.commandLine(), "the URL and --database name different databases");
      }
      chosen = "";
    }
    return Snapshot.open(
        DatabaseUrl.resolve(url, chosen, properties, spec.commandLine().getErr()), properties);
  }

  private String toStandardOutput(Progress progress) throws IOException, SQLException {
    // Unlike System.out, this stream reports a full disk or a closed pipe.
    Writer out =
        new BufferedWriter(new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), UTF_8));
    try (Snapshot snapshot = snapshot()) {
      return DatabaseDump.write(snapshot, rights, out, progress);
    }
  }

  private String toFile(Path target, Progress progress) throws IOException, SQLException {
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException(target + " exists already");
    }
    Path partial = createPartial(target);
    try {
      String report = writeWithRetries(partial, progress);
      AtomicFile.move(partial, target);
      return report;
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Creates a file beside the target, which only its owner can read. Ctrl-C deletes it. */
  private static Path createPartial(Path target) throws IOException {
    Path directory = target.toAbsolutePath().getParent();
    if (!Files.isDirectory(directory)) {
      throw new IOException("there is no directory " + directory);
    }
    try {
      Path partial = Files.createTempFile(directory, target.getFileName() + ".", ".partial");
      partial.toFile().deleteOnExit();
      return partial;
    } catch (AccessDeniedException e) {
      throw new IOException("you may not write to " + directory, e);
    }
  }

  private String writeWithRetries(Path partial, Progress progress)
      throws IOException, SQLException {
    for (int attempt = 1; ; attempt++) {
      try (Snapshot snapshot = snapshot();
          Writer out = Files.newBufferedWriter(partial)) {
        return DatabaseDump.write(snapshot, rights, out, progress);
      } catch (SQLException e) {
        if (!has(e, SqlState.SERIALIZATION_FAILURE) || attempt == ATTEMPTS_MAX) {
          throw e;
        }
        progress.at("the snapshot was lost with its node; beginning again", "");
      }
    }
  }

  private static String advice(Exception failure) {
    if (has(failure, SqlState.INSUFFICIENT_PRIVILEGE)) {
      return "\n"
          + "A dump needs the right to read every table and sequence: GRANT SELECT ON ALL"
          + " TABLES covers public. Each other schema needs USAGE, and SELECT on its tables and"
          + " sequences.";
    } else if (has(failure, SqlState.TRANSACTION_TIMEOUT)) {
      return "\nA dump is one transaction. Raise transaction-total-millis-max of the nodes.";
    }
    return has(failure, SqlState.SERIALIZATION_FAILURE)
        ? "\nThe snapshot was lost with its node. Run the dump again."
        : "";
  }

  private static boolean has(Exception failure, SqlState state) {
    return failure instanceof SQLException e && state.code().equals(e.getSQLState());
  }
}
