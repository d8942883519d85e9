package dev.lockstep.cli.shell;

import dev.lockstep.cli.login.DatabaseUrl;
import dev.lockstep.cli.login.LoginFlags;
import dev.lockstep.cli.login.SessionZone;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code lockstep sql} command, which runs SQL interactively or from scripts. */
@Command(
    name = "sql",
    description = {
      "Runs SQL: typed at a prompt, given with -c, from files with -f, or from the standard input.",
      "Scripts end at the first statement that fails."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all statements succeeded",
      "1:a statement failed; the following ones were not run",
      "2:wrong options or values",
      "3:no node could be reached, or the connection was lost; the message says what is known of"
          + " the statement"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  lockstep sql db1:7400,db2:7400,db3:7400/shop",
      "  lockstep sql db1:7400/shop -c 'SELECT count(*) FROM orders'",
      "  lockstep sql db1:7400/shop --format csv -c 'SELECT * FROM orders' > orders.csv",
      "  lockstep sql db1:7400/shop -f schema.sql -f data.sql",
      "  echo 'SELECT 1;' | lockstep sql db1:7400/shop"
    })
public final class SqlCommand implements Callable<Integer> {
  private static final int OK = 0;
  private static final int FAILED = 1;
  private static final int NO_CONNECTION = 3;

  /** The step that the driver names when it refuses a zone because the timestamps are in UTC. */
  private static final String LOCAL_TIMESTAMPS = "timestamps = local";

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "URL",
      defaultValue = "${env:LOCKSTEP_URL:-127.0.0.1:7400}",
      description =
          "HOST:PORT,…[/DATABASE], or the URL that applications use (jdbc:lockstep:…)."
              + " Default: that of LOCKSTEP_URL, else 127.0.0.1:7400.")
  private String url;

  @Option(
      names = {"-c", "--command"},
      paramLabel = "SQL",
      description = "Statements to run; may be given several times.")
  private List<String> commands = List.of();

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "File with statements to run; after those of -c. May be given several times.")
  private List<Path> files = List.of();

  @Option(
      names = "--format",
      defaultValue = "table",
      paramLabel = "FORMAT",
      description = "How rows are printed: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
  private OutputFormat format;

  @Option(
      names = "--for-spreadsheets",
      description =
          "Print CSV for spreadsheets. Texts that would become formulas get an apostrophe. The same"
              + " as --format spreadsheet.")
  private boolean forSpreadsheets;

  @Option(
      names = "--database",
      defaultValue = "",
      paramLabel = "NAME",
      description = "Name of the database. Default: that of the URL, else the first one.")
  private String database;

  @Option(
      names = "--time-zone",
      paramLabel = "NAME",
      description =
          "Time zone of the session, such as UTC or Europe/Berlin. Default: the local one.")
  private String timeZone;

  /** The driver's property of that name. */
  @Option(names = "--dialect", hidden = true)
  private String dialect;

  @Mixin private LoginFlags login;

  @Override
  public Integer call() {
    if (timeZone != null && !ZoneId.getAvailableZoneIds().contains(timeZone)) {
      throw new ParameterException(
          spec.commandLine(), "--time-zone takes a name such as UTC or Europe/Berlin");
    }
    format = forSpreadsheets ? OutputFormat.SPREADSHEET : format;
    try {
      Properties properties = properties();
      if (commands.isEmpty() && files.isEmpty() && isTyped()) {
        askForPassword(properties);
        InteractiveShell.run(resolveUrl(properties), properties, format);
        return OK;
      }
      try (Shell shell =
          new Shell(
              resolveUrl(properties), properties, spec.commandLine().getOut(), format, null)) {
        shell.printWarningsTo(spec.commandLine().getErr());
        return runAll(shell);
      }
    } catch (SQLException e) {
      return failed(e);
    } catch (IOException e) {
      return failed(e.getMessage(), FAILED);
    }
  }

  private Properties properties() throws IOException {
    Properties properties = login.properties();
    if (dialect != null) {
      properties.setProperty("dialect", dialect);
    }
    if (!url.matches(".*[?&]sqlMode=.*")) {
      // Otherwise a dialect would switch an empty database to the standard mode.
      properties.setProperty("sqlMode", "any");
    }
    return timeZone == null ? properties : SessionZone.named(timeZone, properties);
  }

  private String resolveUrl(Properties properties) throws SQLException {
    try (WaitNotice notice = new WaitNotice(System.err, Shell.NOTICE_SECONDS, TimeUnit.SECONDS)) {
      return DatabaseUrl.resolve(url, database, properties, spec.commandLine().getErr());
    }
  }

  /** Prompts for a password if a user is given without one. Empty input means no password. */
  private static void askForPassword(Properties properties) {
    if (properties.containsKey("user") && !properties.containsKey("password")) {
      char[] password =
          System.console().readPassword("Password of %s: ", properties.getProperty("user"));
      if (password != null && password.length > 0) {
        properties.setProperty("password", new String(password));
      }
    }
  }

  /** Whether both standard input and standard output are a terminal. */
  private static boolean isTyped() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  private int runAll(Shell shell) throws SQLException, IOException {
    int exitCode = OK;
    for (int i = 0; i < commands.size() && exitCode == OK; i++) {
      exitCode = run(shell, new StringReader(commands.get(i)), "");
    }
    for (int i = 0; i < files.size() && exitCode == OK; i++) {
      Path file = files.get(i);
      try (Reader reader = Files.newBufferedReader(file)) {
        exitCode = run(shell, reader, file + ", ");
      } catch (NoSuchFileException e) {
        throw new IOException("there is no file " + file, e);
      } catch (IOException e) {
        throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
      }
    }
    if (commands.isEmpty() && files.isEmpty()) {
      exitCode = runInput(shell);
    }
    return exitCode == OK && shell.inTransaction()
        ? failed("the script ends without a COMMIT: the transaction is rolled back", FAILED)
        : exitCode;
  }

  /**
   * Runs the script on standard input. Invalid UTF-8 is an error rather than being silently
   * replaced.
   */
  private int runInput(Shell shell) throws SQLException, IOException {
    try {
      return run(shell, new InputStreamReader(System.in, StandardCharsets.UTF_8.newDecoder()), "");
    } catch (IOException e) {
      throw new IOException("cannot read the standard input: " + e.getMessage(), e);
    }
  }

  private int run(Shell shell, Reader text, String where) throws SQLException, IOException {
    try (ScriptReader script = new ScriptReader(text)) {
      for (ScriptReader.Item item = script.next(); item != null; item = script.next()) {
        String place = where + "line " + item.line() + ": ";
        try {
          shell.run(item);
        } catch (Commands.QuitException e) {
          return OK;
        } catch (CommandException e) {
          return failed(place + e.getMessage(), FAILED);
        } catch (SQLException e) {
          return failed(
              new SQLException(place + e.getMessage(), e.getSQLState(), e.getErrorCode(), e));
        }
      }
    }
    return OK;
  }

  private int failed(SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    String message = failure.getMessage() + " (SQLSTATE " + state + ")";
    if (state.startsWith("08")) {
      return failed(
          message + "; 'lockstep status HOST:PORT' shows the state of the nodes", NO_CONNECTION);
    }
    boolean needsUtc =
        state.equals(SqlState.NOT_IN_PREREQUISITE_STATE.code())
            && message.contains(LOCAL_TIMESTAMPS);
    return failed(message + (needsUtc ? "; --time-zone UTC connects in UTC" : ""), FAILED);
  }

  private int failed(String message, int exitCode) {
    spec.commandLine().getOut().flush();
    spec.commandLine().getErr().println("lockstep: " + message);
    return exitCode;
  }
}
