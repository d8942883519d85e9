package dev.lockstep.server.cli;

import static dev.lockstep.server.command.Command.FORMAT_VERSION;

import dev.lockstep.server.cli.admin.BackupCommand;
import dev.lockstep.server.cli.admin.CanStopCommand;
import dev.lockstep.server.cli.admin.DiagnosticsCommand;
import dev.lockstep.server.cli.admin.MemberCommand;
import dev.lockstep.server.cli.admin.RebuildCommand;
import dev.lockstep.server.cli.admin.RecoverCommand;
import dev.lockstep.server.cli.admin.ResetClockCommand;
import dev.lockstep.server.cli.admin.RestoreCommand;
import dev.lockstep.server.cli.admin.StatusCommand;
import dev.lockstep.server.cli.admin.VerifyCommand;
import dev.lockstep.server.cli.common.ArgumentEncoding;
import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.server.cli.common.ExitCodes;
import dev.lockstep.server.cli.common.Settings;
import dev.lockstep.server.cli.doctor.DoctorCommand;
import dev.lockstep.server.cli.start.FoundCommand;
import dev.lockstep.server.cli.start.SettingsCommand;
import dev.lockstep.server.cli.start.StartCommand;
import dev.lockstep.server.cli.start.WebCommand;
import dev.lockstep.server.disk.NativeLibraries;
import dev.lockstep.sql.runtime.connection.SqliteVersion;
import dev.lockstep.sql.syntax.text.NearestNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command {@code lockstep}. */
@Command(
    name = "lockstep",
    description = "A replicated SQL store: SQLite on every node, one Raft log, one JDBC URL.",
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class,
    subcommands = {
      StartCommand.class,
      FoundCommand.class,
      WebCommand.class,
      SettingsCommand.class,
      StatusCommand.class,
      CanStopCommand.class,
      VerifyCommand.class,
      DoctorCommand.class,
      DiagnosticsCommand.class,
      RebuildCommand.class,
      ResetClockCommand.class,
      MemberCommand.class,
      RecoverCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      AutoComplete.GenerateCompletion.class
    },
    footerHeading = "%nFirst steps:%n",
    footer = {
      "  lockstep dev --sample          a database to try things with, and its console",
      "  lockstep init db1 db2 db3      the files of a secure cluster on three machines",
      "  lockstep start --help          what a node needs, with examples",
      "  lockstep settings              the same as a file, with all defaults",
      "  lockstep status db1:7400       how the cluster is, and what to do",
      "  source <(lockstep generate-completion)   completes options in bash and zsh"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:failed; the message says why",
      "2:wrong options or values",
      "3:a port is in use, or the address is not this machine's",
      "4:the data directory is another node's, of a newer format, or in use; or the cluster is of a"
          + " newer format",
      "5:the node's certificate cannot be used now: it has expired, is not valid yet, or is being"
          + " replaced",
    })
public final class Main {
  /** The options that work even if the settings are invalid. */
  private static final List<String> HELP = List.of("-h", "--help", "-V", "--version");

  private static final String LOGBACK_PROPERTY = "logback.configurationFile";

  private Main() {}

  public static void main(String[] args) {
    run(commandLine(), args);
  }

  /** Runs one command and ends the process with its exit code. */
  public static void run(CommandLine commandLine, String... args) {
    // Select the default Logback configuration before the first logger is created, unless the user
    // has chosen another.
    if (System.getProperty(LOGBACK_PROPERTY) == null) {
      System.setProperty(LOGBACK_PROPERTY, "dev/lockstep/server/cli/logback.xml");
    }
    Optional<String> misread = ArgumentEncoding.misread(args);
    if (misread.isPresent()) {
      commandLine.getErr().println("lockstep: " + misread.get());
      System.exit(ExitCodes.USAGE);
    }
    if (args.length > 0 && !args[0].equals(StartCommand.NAME)) {
      NativeLibraries.avoidUnusableDirectory(
          Stream.of("/var/tmp", System.getProperty("user.home"), "").map(Path::of).toList());
    }
    System.exit(execute(commandLine, System.getenv(), args));
  }

  /**
   * Runs one command. For {@code start}, options missing from the command line are read from the
   * environment or the settings file.
   */
  static int execute(CommandLine commandLine, Map<String, String> environment, String... args) {
    List<String> given = List.of(args);
    CommandLine start = commandLine.getSubcommands().get(StartCommand.NAME);
    if (given.indexOf(StartCommand.NAME) == 0 && HELP.stream().noneMatch(given::contains)) {
      try {
        start.setDefaultValueProvider(Settings.read(start, given, environment));
      } catch (ParameterException e) {
        return refuse(e);
      }
    }
    DatabaseFlag.useEnvironment(commandLine, environment);
    return commandLine.execute(ArgumentFiles.expandMarked(args));
  }

  /**
   * Builds the command-line parser with the server's subcommands.
   *
   * @param more additional picocli commands from other modules
   */
  public static CommandLine commandLine(Object... more) {
    CommandLine commandLine = new CommandLine(new Main());
    for (Object command : more) {
      commandLine.addSubcommand(command);
    }
    return commandLine
        .setUsageHelpWidth(110)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler((wrong, args) -> refuse(unknownFirst(wrong, args)));
  }

  /**
   * Replaces a "missing option" error with an "unknown option" error if an argument is
   * unrecognized, because pointing out the typo is more helpful.
   */
  private static ParameterException unknownFirst(ParameterException wrong, String[] args) {
    CommandLine command = wrong.getCommandLine();
    if (!(wrong instanceof MissingParameterException)) {
      return wrong;
    }
    return Stream.of(args)
        .takeWhile(arg -> !arg.equals("--"))
        .filter(arg -> arg.startsWith("--"))
        .filter(arg -> !command.getCommandSpec().optionsMap().containsKey(optionName(arg)))
        .findFirst()
        .<ParameterException>map(arg -> new UnmatchedArgumentException(command, List.of(arg)))
        .orElse(wrong);
  }

  private static String optionName(String arg) {
    return arg.replaceFirst("(?s)=.*", "");
  }

  /** Prints a usage error in one line. Picocli's default would bury it in the full help text. */
  private static int refuse(ParameterException wrong) {
    CommandLine command = wrong.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    String where =
        command.getDefaultValueProvider() instanceof Settings settings
            ? settings.origin(wrong)
            : "";
    command
        .getErr()
        .println(
            "lockstep: "
                + reason(wrong)
                + nearest(wrong)
                + (where.isEmpty() ? "" : " (" + where + ")")
                + " ('"
                + name
                + " --help' tells more)");
    return ExitCodes.USAGE;
  }

  /** Describes a usage error without echoing unknown arguments, which may contain a password. */
  private static String reason(ParameterException wrong) {
    if (!(wrong instanceof UnmatchedArgumentException unmatched)) {
      return wrong.getMessage();
    }
    String first = unmatched.getUnmatched().get(0);
    if (first.startsWith("--")) {
      return "Unknown option: '" + optionName(first).replaceFirst("(?s)\\s.*", "") + "'";
    }
    if (first.length() > 1 && first.startsWith("-")) {
      // Echo only the option letter, because a secret may be attached, as in -pSECRET.
      return "Unknown option: '" + first.substring(0, 2) + (first.length() > 2 ? "...'" : "'");
    }
    if (!wrong.getCommandLine().getSubcommands().isEmpty() && first.matches("(?U)[\\w-]*")) {
      return "Unknown command: '" + first + "'";
    }
    // Keep the position from picocli's message, and drop the arguments after the colon.
    return wrong.getMessage().replaceFirst("(?s):.*", "");
  }

  private static String nearest(ParameterException wrong) {
    if (!(wrong instanceof UnmatchedArgumentException unmatched)) {
      return "";
    }
    String typed = optionName(unmatched.getUnmatched().get(0));
    CommandSpec command = wrong.getCommandLine().getCommandSpec();
    return NearestNames.best(
            typed,
            typed.startsWith("-") ? command.optionsMap().keySet() : command.subcommands().keySet())
        .map(name -> "; did you mean " + name + "?")
        .orElse("");
  }

  /** The versions of the program, of the newest data format that it reads, and of SQLite. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {
        "lockstep " + (version == null ? "(development)" : version),
        "data format " + FORMAT_VERSION,
        "SQLite " + SqliteVersion.bundled()
      };
    }
  }
}
