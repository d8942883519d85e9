package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.dump.DumpCommand;
import dev.lockstep.cli.importer.ImportCommand;
import dev.lockstep.server.cli.Main;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementSplitter;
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

/** A node with users. Each user's password is its name and {@code -password}. */
public final class SecuredCluster implements AutoCloseable {
  /** What a run of a command has said. */
  public record Run(int exitCode, String out, String err) {
    public String succeeded() {
      assertThat(exitCode).as(err).isZero();
      return out;
    }

    public String failed() {
      assertThat(exitCode).as(out).isEqualTo(1);
      return err;
    }
  }

  /** A database of the cluster. */
  public record Database(String plainUrl) {
    public String url(String user) {
      return plainUrl + "?user=" + user + "&password=" + user + "-password";
    }

    public void execute(String user, String script) throws SQLException {
      try (Connection connection = DriverManager.getConnection(url(user));
          Statement statement = connection.createStatement()) {
        for (String sql : StatementSplitter.split(script)) {
          statement.execute(sql);
        }
      }
    }

    /** Returns {@code ok}, or the SQLSTATE with which a statement fails for a role. */
    public String outcome(String role, String sql) {
      try {
        execute("admin", "SET ROLE " + SqlNames.quoted(role) + ";" + sql);
        return "ok";
      } catch (SQLException e) {
        return e.getSQLState();
      }
    }

    /** Returns a line for each row of {@code lockstep.grants}. */
    public List<String> grants() throws SQLException {
      List<String> lines = new ArrayList<>();
      try (Connection connection = DriverManager.getConnection(url("admin"));
          Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("SELECT * FROM lockstep.grants ORDER BY 1, 2")) {
        while (row.next()) {
          lines.add(row.getString(1) + "|" + row.getString(2) + "|" + row.getString(3));
        }
      }
      return lines;
    }
  }

  private final LocalCluster cluster;

  public SecuredCluster(Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(Duration.ofSeconds(60));
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE USER admin SUPERUSER PASSWORD 'admin-password'");
    }
  }

  /** Creates a database, and runs a script there as the cluster's administrator. */
  public Database create(String nameAndOptions, String script) throws SQLException {
    new Database(cluster.jdbcUrl()).execute("admin", "CREATE DATABASE " + nameAndOptions);
    Database database = new Database(cluster.jdbcUrlOf(nameAndOptions.split(" ", -1)[0]));
    database.execute("admin", script);
    return database;
  }

  /** Runs {@code lockstep dump} or {@code lockstep import}. */
  public static Run run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        Main.commandLine(DumpCommand.class, ImportCommand.class)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(args);
    return new Run(exitCode, out.toString(), err.toString());
  }

  @Override
  public void close() {
    cluster.close();
  }
}
