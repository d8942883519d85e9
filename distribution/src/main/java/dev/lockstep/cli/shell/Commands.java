package dev.lockstep.cli.shell;

import dev.lockstep.cli.login.DatabaseUrl;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.shared.TypedNames;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.sql.legacy.schema.SchemaView;
import dev.lockstep.sql.legacy.schema.TypeView;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The shell's backslash commands, named like their psql equivalents. */
final class Commands {
  /** The available commands, with their help texts. */
  enum Name {
    HELP("\\?", "", "this help"),
    QUIT("\\q", "", "quit; so does Ctrl-D"),
    DESCRIBE("\\d", "[TABLE]", "tables and views; or the columns, comments and definition of one"),
    TABLES("\\dt", "", "tables"),
    VIEWS("\\dv", "", "views"),
    TYPES("\\dT", "", "enums and domains"),
    ROUTINES("\\df", "", "functions and procedures"),
    SOURCE("\\sf", "ROUTINE", "the definition of a function or procedure"),
    INDEXES("\\di", "", "indexes"),
    SCHEMAS("\\dn", "", "schemas"),
    DATABASES("\\l", "", "databases"),
    CONNECT("\\c", "[DATABASE]", "connect to another database, with the same login"),
    NODES(
        "\\nodes", "", "nodes of the cluster: the leader, nodes that are behind or do not answer"),
    TIMING("\\timing", "[on|off]", "print how long statements take"),
    FORMAT("\\format", "table|record|csv|spreadsheet|json", "how rows are printed"),
    WIDE("\\x", "", "change between table and record"),
    RUN("\\i", "FILE", "run the statements of a file"),
    IMPORT("\\import", "FILE TABLE", "import a CSV file into a table"),
    EXPORT("\\export", "FILE QUERY", "export the rows of a query to a CSV file");

    final String text;
    final String arguments;
    final String description;

    Name(String text, String arguments, String description) {
      this.text = text;
      this.arguments = arguments;
      this.description = description;
    }
  }

  /** What users of sqlite3 and mysql type for these commands. */
  private static final Map<String, Name> FOREIGN =
      Map.ofEntries(
          Map.entry(".tables", Name.TABLES),
          Map.entry(".schema", Name.DESCRIBE),
          Map.entry(".indexes", Name.INDEXES),
          Map.entry(".databases", Name.DATABASES),
          Map.entry(".mode", Name.FORMAT),
          Map.entry(".read", Name.RUN),
          Map.entry(".import", Name.IMPORT),
          Map.entry(".quit", Name.QUIT),
          Map.entry(".exit", Name.QUIT),
          Map.entry("show tables", Name.TABLES),
          Map.entry("show databases", Name.DATABASES),
          Map.entry("show columns", Name.DESCRIBE),
          Map.entry("show create", Name.DESCRIBE),
          Map.entry("use", Name.CONNECT),
          Map.entry("describe", Name.DESCRIBE),
          Map.entry("desc", Name.DESCRIBE));

  private static final String OBJECTS =
      "SELECT "
          + TypedNames.shown("name")
          + " AS name, type FROM sqlite_schema WHERE type IN (%s) AND name NOT LIKE 'sqlite\\_%%'"
          + " ESCAPE '\\' AND name NOT GLOB '"
          + TypeView.PREFIX
          + "*' AND name NOT GLOB '"
          + CollationView.PREFIX
          + "*' AND name NOT GLOB '"
          + RoutineView.ROUTINE_PREFIX
          + "*' AND name NOT GLOB '"
          + RoutineView.TRIGGER_PREFIX
          + "*' AND name NOT GLOB '"
          + SchemaView.PREFIX
          + "*' AND name <> '"
          + SchemaNameView.NAME
          + "' ORDER BY 1";

  private static final String TYPES =
      "SELECT %s AS name, %s AS definition FROM sqlite_schema WHERE name GLOB '%s*' ORDER BY 1"
          .formatted(
              TypedNames.shown("substr(name, " + (TypeView.PREFIX.length() + 1) + ")"),
              "iif(instr(name, '∷'), replace(sql, '∷', '\".\"'), sql)",
              TypeView.PREFIX);

  private final Shell shell;

  Commands(Shell shell) {
    this.shell = shell;
  }

  /**
   * Runs a backslash command.
   *
   * @throws CommandException if the command is unknown or fails
   */
  void run(String line) throws SQLException, CommandException {
    String[] words = line.split("\\s+", 2);
    String rest = words.length < 2 ? "" : words[1].strip().replaceFirst("\\s*;$", "");
    switch (find(words[0])) {
      case HELP -> help();
      case QUIT -> throw new QuitException();
      case DESCRIBE -> describe(rest);
      case TABLES -> shell.query(OBJECTS.formatted("'table'"));
      case VIEWS -> shell.query(OBJECTS.formatted("'view'"));
      case TYPES -> shell.query(TYPES);
      case ROUTINES -> new RoutineDescriptions(shell).printList();
      case SOURCE ->
          new RoutineDescriptions(shell)
              .printDefinition(required(Name.SOURCE, rest).replaceFirst("\\s*\\(.*\\)$", ""));
      case INDEXES ->
          shell.query(
              "SELECT "
                  + TypedNames.shown("name")
                  + " AS name, "
                  + TypedNames.shown("tbl_name")
                  + " AS \"table\" FROM sqlite_schema WHERE type = 'index'"
                  + " AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY tbl_name, name");
      case SCHEMAS -> schemas();
      case DATABASES -> databases();
      case CONNECT -> connect(unquoted(rest));
      case NODES -> nodes();
      case TIMING -> timing(rest);
      case FORMAT -> format(rest);
      case WIDE -> format(shell.format() == OutputFormat.RECORD ? "table" : "record");
      case RUN -> runFile(Path.of(required(Name.RUN, rest)));
      case IMPORT -> {
        List<String> arguments = two(Name.IMPORT, rest);
        importRows(Path.of(arguments.get(0)), arguments.get(1));
      }
      case EXPORT -> {
        List<String> arguments = two(Name.EXPORT, rest);
        export(Path.of(arguments.get(0)), arguments.get(1));
      }
    }
  }

  private void schemas() throws SQLException {
    RowPrinter printer = shell.format().printer(shell.out());
    List<String> names = new TypedNames(shell.connection()).schema().schemas();
    printer.columns(List.of("name"));
    names.stream().sorted().forEach(name -> printer.row(List.of(name)));
    printer.end();
  }

  private void databases() throws SQLException {
    shell.query(
        DatabaseUrl.hasOtherDatabases(shell.connection())
            ? "SELECT name, leader, size_bytes, nodes, state FROM lockstep.all_databases"
            : "SELECT name, leader, size_bytes, applied_index FROM lockstep.databases");
  }

  private void connect(String database) throws SQLException, CommandException {
    if (!database.isEmpty()) {
      shell.switchTo(database);
    }
    if (shell.format().isForPeople()) {
      shell.out().println("connected to " + shell.database());
    }
  }

  /** Lists the nodes through a connection to any node, since the cluster may have no leader. */
  private void nodes() throws SQLException {
    try (Connection any = shell.connectToAny()) {
      shell.queryOn(
          any,
          "SELECT node_id, host || ':' || port AS address, CASE WHEN reachable THEN role ELSE"
              + " 'does not answer' END AS role, max(applied_index) OVER () - applied_index AS"
              + " entries_behind, connections, fault FROM lockstep.nodes ORDER BY node_id");
    }
  }

  /** Maps "exit", "quit" and "help" to their backslash commands; returns null for other input. */
  static String ofWord(String typed) {
    return switch (typed.strip().replaceFirst("\\s*;$", "").toLowerCase(Locale.ROOT)) {
      case "exit", "quit" -> Name.QUIT.text;
      case "help" -> Name.HELP.text;
      default -> null;
    };
  }

  private static Name find(String typed) throws CommandException {
    for (Name name : Name.values()) {
      if (name.text.equals(typed)) {
        return name;
      }
    }
    Name meant = FOREIGN.get(typed.replace(";", "").toLowerCase(Locale.ROOT));
    throw new CommandException(
        "there is no command " + typed + "; " + (meant == null ? "\\? lists them" : advice(meant)));
  }

  /** Returns what to type for a statement such as SHOW TABLES, or null for other statements. */
  static String adviceFor(String sql) {
    String[] words = sql.toLowerCase(Locale.ROOT).split("\\s+", 3);
    Name meant =
        FOREIGN.get(words[0].equals("show") && words.length > 1 ? "show " + words[1] : words[0]);
    return meant == null ? null : advice(meant);
  }

  private static String advice(Name meant) {
    return ("in this shell, type " + meant.text + " " + meant.arguments).strip();
  }

  private static String required(Name name, String arguments) throws CommandException {
    if (arguments.isEmpty()) {
      throw new CommandException("usage: " + name.text + " " + name.arguments);
    }
    return arguments;
  }

  private static List<String> two(Name name, String arguments) throws CommandException {
    List<String> two = Arrays.asList(arguments.split("\\s+", 2));
    if (two.size() < 2) {
      throw new CommandException("usage: " + name.text + " " + name.arguments);
    }
    return two;
  }

  private void help() {
    PrintWriter out = shell.out();
    out.println("End SQL with a semicolon; it may have several lines. Tab completes names.");
    out.println("Ctrl-C cancels a running statement.");
    for (Name name : Name.values()) {
      out.printf("  %-32s %s%n", name.text + " " + name.arguments, name.description);
    }
  }

  private void timing(String wanted) throws CommandException {
    switch (wanted) {
      case "" -> shell.timing(!shell.timing());
      case "on" -> shell.timing(true);
      case "off" -> shell.timing(false);
      default -> throw new CommandException("usage: \\timing " + Name.TIMING.arguments);
    }
    shell.out().println("timing is " + (shell.timing() ? "on" : "off"));
  }

  private void format(String wanted) throws CommandException {
    OutputFormat format =
        Stream.of(OutputFormat.values())
            .filter(value -> value.toString().equals(wanted))
            .findFirst()
            .orElseThrow(() -> new CommandException("usage: \\format " + Name.FORMAT.arguments));
    shell.format(format);
    if (format.isForPeople()) {
      shell.out().println("rows are printed as " + format);
    }
  }

  private void describe(String given) throws SQLException, CommandException {
    if (given.isEmpty()) {
      shell.query(OBJECTS.formatted("'table', 'view'"));
    } else {
      new TableDescription(shell, given).print();
    }
  }

  /** Removes the double quotes from an SQL identifier. */
  static String unquoted(String name) {
    return name.length() >= 2 && name.startsWith("\"") && name.endsWith("\"")
        ? name.substring(1, name.length() - 1).replace("\"\"", "\"")
        : name;
  }

  private void runFile(Path file) throws SQLException, CommandException {
    try (ScriptReader script = new ScriptReader(Files.newBufferedReader(file))) {
      for (ScriptReader.Item item = script.next(); item != null; item = script.next()) {
        try {
          shell.run(item);
        } catch (SQLException e) {
          throw new SQLException(
              file + ", line " + item.line() + ": " + e.getMessage(),
              e.getSQLState(),
              e.getErrorCode(),
              e);
        } catch (QuitException e) {
          throw e;
        } catch (CommandException e) {
          throw new CommandException(file + ", line " + item.line() + ": " + e.getMessage(), e);
        }
      }
    } catch (NoSuchFileException e) {
      throw new CommandException("there is no file " + file, e);
    } catch (IOException e) {
      throw new CommandException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private void importRows(Path file, String table) throws SQLException, CommandException {
    ProgressBar progress = new ProgressBar(shell.terminal(), System.nanoTime());
    try {
      String done = shell.importCsv(file, table, progress);
      progress.end();
      shell.out().println(done);
    } catch (ImportException e) {
      progress.end();
      if (e.getCause() instanceof SQLException cause) {
        throw new SQLException(e.getMessage(), cause.getSQLState(), cause.getErrorCode(), e);
      }
      throw new CommandException(e.getMessage(), e);
    } catch (IOException e) {
      progress.end();
      throw new CommandException("cannot read " + file + ": " + e, e);
    }
  }

  private void export(Path file, String query) throws SQLException, CommandException {
    long rows;
    OutputFormat format =
        shell.format() == OutputFormat.SPREADSHEET ? OutputFormat.SPREADSHEET : OutputFormat.CSV;
    // Open the file first, so that a query that changes rows does not run if the file is not
    // writable. Truncate the file only after the query has succeeded, so that a failed query leaves
    // it intact.
    try (PrintWriter csv =
        new PrintWriter(
            Files.newBufferedWriter(
                file,
                StandardCharsets.UTF_8,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND))) {
      rows =
          shell.copy(
              query,
              () -> {
                if (Files.isRegularFile(file)) {
                  Files.write(file, new byte[0]);
                }
                return format.printer(csv);
              });
      if (csv.checkError()) {
        throw new CommandException(file + " could not be written completely; is the disk full?");
      }
    } catch (IOException e) {
      throw new CommandException("cannot write " + file + ": " + e, e);
    }
    shell.out().println(Shell.counted(rows, "row") + " written to " + file);
  }

  /** Thrown by the quit command to exit the shell. */
  static final class QuitException extends CommandException {
    private static final long serialVersionUID = 1L;

    QuitException() {
      super("");
    }
  }
}
