package dev.lockstep.testkit.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A PostgreSQL server with an empty database, on a free port of the loopback interface. */
public final class PostgresServer implements AutoCloseable {
  private final Path programs;
  private final Path directory;
  private final int port;

  private PostgresServer(Path programs, Path directory, int port) {
    this.programs = programs;
    this.directory = directory;
    this.port = port;
  }

  /** Skips the test if PostgreSQL is not installed. */
  public static PostgresServer start(Path directory) throws IOException {
    Process find =
        new ProcessBuilder("../../.ci/program", "postgres").redirectErrorStream(true).start();
    String found = output(find);
    assumeTrue(find.exitValue() != 1, found);
    assertThat(find.exitValue()).as(found).isZero();
    PostgresServer server =
        new PostgresServer(
            Path.of(found).toRealPath().getParent(), directory, FreePorts.find(1).get(0));
    if (isRoot()) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
      Process version = server.launch("postgres", "--version");
      String answer = output(version);
      assumeTrue(
          version.exitValue() == 0, "postgres is not installed for the user nobody: " + answer);
    }
    // Texts sort by code point, as in SQLite, and all letters have a case.
    String letters = System.getProperty("os.name").startsWith("Mac") ? "en_US.UTF-8" : "C.UTF-8";
    server.run(
        "initdb",
        "-Ddata",
        "-Utest",
        "-Atrust",
        "-EUTF8",
        "-N",
        "--locale=C",
        "--lc-ctype=" + letters);
    String options = "-F -h 127.0.0.1 -k '' -c jit=off -p " + server.port;
    server.run("pg_ctl", "-Ddata", "-o", options, "-lserver.log", "-t600", "start");
    return server;
  }

  /** Returns the URL, which names the user. The caller's module supplies PostgreSQL's driver. */
  public String jdbcUrl() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test&sslmode=disable";
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(jdbcUrl());
  }

  /** Runs a script in a database with {@code psql}, and fails at its first error. */
  public void psql(String database, Path script) throws IOException {
    Path copy = Files.write(directory.resolve("script.sql"), Files.readAllBytes(script));
    Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-r--r--"));
    run(
        "psql",
        "-Xq",
        "-vON_ERROR_STOP=1",
        "-h127.0.0.1",
        "-p" + port,
        "-Utest",
        "-fscript.sql",
        database);
  }

  @Override
  public void close() throws IOException {
    run("pg_ctl", "-Ddata", "-mimmediate", "-t600", "stop");
  }

  private void run(String program, String... arguments) throws IOException {
    Process process = launch(program, arguments);
    String output = output(process);
    assertThat(process.exitValue()).as(output).isZero();
  }

  /** PostgreSQL does not run as root. */
  private Process launch(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .start();
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private static String output(Process process) throws IOException {
    try (InputStream output = process.getInputStream()) {
      String text = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
      process.onExit().join();
      return text;
    }
  }
}
