package dev.lockstep.cli.importer;

import dev.lockstep.cli.shell.SqlCommand;
import dev.lockstep.server.cli.Main;
import dev.lockstep.testkit.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** A cluster of one node into which tests import files. */
final class ImportCluster implements AutoCloseable {
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);

  /** What a run of the command has said. */
  record Run(int exitCode, String out, String err) {}

  private final LocalCluster cluster;
  private final boolean isStandardMode;

  ImportCluster(Path directory) throws Exception {
    this(directory, true);
  }

  ImportCluster(Path directory, boolean isStandardMode) throws Exception {
    this.isStandardMode = isStandardMode;
    this.cluster = LocalCluster.start(directory, 1, node -> node.withStandardMode(isStandardMode));
    cluster.awaitLeader(LEADER_TIMEOUT);
  }

  /** Restarts the node at an address that {@link #jdbcUrl} knows, unlike that of restored data. */
  void moveToFreePorts() throws Exception {
    cluster.stop("n1");
    cluster.startElsewhere("n1");
    cluster.awaitLeader(LEADER_TIMEOUT);
  }

  String jdbcUrl() {
    return cluster.jdbcUrl();
  }

  /** Runs {@code lockstep import} for a file. */
  Run load(Path file, String... options) {
    String[] args = new String[options.length + 3];
    args[0] = "import";
    args[1] = file.toString();
    args[2] = jdbcUrl();
    System.arraycopy(options, 0, args, 3, options.length);
    return run(args);
  }

  static Run run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine command =
        Main.commandLine(ImportCommand.class, SqlCommand.class)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err));
    int exitCode = command.execute(args);
    return new Run(exitCode, out.toString(), err.toString());
  }

  void execute(String... statements) throws SQLException {
    execute(jdbcUrl(), List.of(statements));
  }

  void dropAll() throws SQLException {
    if (isStandardMode) {
      String schemas =
          query(
              "SELECT 'DROP SCHEMA ' || nspname || ' CASCADE' FROM pg_namespace WHERE nspname NOT"
                  + " IN ('public', 'pg_catalog', 'information_schema', 'lockstep')");
      execute(schemas.isEmpty() ? new String[0] : schemas.split("\\|"));
    }
    List<String> statements = new ArrayList<>(List.of("PRAGMA foreign_keys = OFF"));
    String drops =
        query(
            "SELECT 'DROP ' || type || ' IF EXISTS \"' || name || '\"' FROM sqlite_schema AS s"
                + " WHERE type IN ('table', 'view') AND name NOT LIKE 'sqlite%' AND name NOT IN"
                + " (SELECT name FROM pragma_table_list WHERE type = 'shadow') ORDER BY type DESC,"
                + " rowid DESC");
    statements.addAll(drops.isEmpty() ? List.of() : List.of(drops.split("\\|")));
    statements.add("PRAGMA user_version = 0");
    execute(statements.toArray(String[]::new));
  }

  /** Makes a SQLite file. */
  static Path database(Path file, List<String> statements) throws SQLException {
    execute("jdbc:sqlite:" + file, statements);
    return file;
  }

  private static void execute(String url, List<String> statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** The first column, with | between the rows. */
  String query(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(jdbcUrl());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      StringBuilder text = new StringBuilder();
      while (rows.next()) {
        text.append(text.isEmpty() ? "" : "|").append(rows.getString(1));
      }
      return text.toString();
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
