package dev.lockstep.cli.shell;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** The interactive SQL prompt, which prints errors and then continues. */
final class InteractiveShell {
  private static final Path HISTORY = Path.of(System.getProperty("user.home"), ".lockstep_history");

  private InteractiveShell() {}

  /** Reads and runs statements until the user quits. */
  static void run(String url, Properties properties, OutputFormat format)
      throws SQLException, IOException {
    try (Terminal terminal = TerminalBuilder.builder().system(true).build();
        Shell shell = new Shell(url, properties, terminal.writer(), format, terminal.writer());
        NameCompleter names = new NameCompleter(shell::connectToAny)) {
      shell.printWarningsTo(new PrintWriter(System.err, true, terminal.encoding()));
      shell.onSwitch(names::forget);
      LineReader reader =
          LineReaderBuilder.builder()
              .terminal(terminal)
              .appName("lockstep")
              .parser(new StatementParser())
              .completer(names)
              .history(new History())
              .variable(LineReader.HISTORY_FILE, isKept(HISTORY) ? HISTORY : null)
              .variable(LineReader.SECONDARY_PROMPT_PATTERN, "%P -> ")
              .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
              .option(LineReader.Option.CASE_INSENSITIVE, true)
              .build();
      // Handles Ctrl-C while a statement runs; the line editor has its own handler.
      terminal.handle(Terminal.Signal.INT, signal -> shell.cancel());
      terminal
          .writer()
          .println(
              "Connected to " + shell.describeSession() + ".\n\\? lists commands, \\q leaves.");
      while (runNext(shell, reader, terminal.writer())) {
        terminal.writer().flush();
      }
    }
  }

  private static boolean runNext(Shell shell, LineReader reader, PrintWriter out) {
    String typed;
    try {
      typed = reader.readLine(shell.database() + (shell.inTransaction() ? "*" : "") + "=> ");
    } catch (UserInterruptException e) {
      return true;
    } catch (EndOfFileException e) {
      return false;
    }
    String command = Commands.ofWord(typed);
    try (ScriptReader script =
        new ScriptReader(new StringReader(command == null ? typed : command))) {
      for (ScriptReader.Item item = script.next(); item != null; item = script.next()) {
        shell.run(item);
      }
    } catch (Commands.QuitException e) {
      return false;
    } catch (CommandException | IOException e) {
      out.println("error: " + e.getMessage());
    } catch (SQLException e) {
      out.println("error " + e.getSQLState() + ": " + ValueTexts.shown(e.getMessage()));
      reconnect(shell, out);
    }
    return true;
  }

  private static void reconnect(Shell shell, PrintWriter out) {
    boolean transaction = shell.inTransaction();
    try {
      if (shell.reconnect()) {
        out.println(
            "The connection was lost. There is a new one."
                + (transaction ? " The transaction is lost." : ""));
      }
    } catch (SQLException e) {
      out.println("The connection is lost, and reconnecting failed: " + e.getMessage());
    }
  }

  /**
   * Creates the history file if missing, readable only by its owner, since statements stay there
   * for years.
   *
   * @return false if the file cannot be created, as for service accounts without a home directory
   */
  static boolean isKept(Path history) {
    try {
      if (!Files.exists(history)
          && history.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.createFile(
            history,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** A history that omits statements containing the word "password". */
  private static final class History extends DefaultHistory {
    private static final Pattern SECRET = Pattern.compile("(?is).*\\bpassword\\b.*");

    @Override
    public void add(Instant time, String line) {
      if (!SECRET.matcher(line).matches()) {
        super.add(time, line);
      }
    }
  }
}
