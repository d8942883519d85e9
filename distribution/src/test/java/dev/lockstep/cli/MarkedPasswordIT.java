package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shell.SqlCommand;
import dev.lockstep.server.cli.Main;
import dev.lockstep.testkit.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A password file may begin with a byte order mark, which version 0.4 took for a character. */
final class MarkedPasswordIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"long-enough", "\uFEFFlong-enough"})
  void markedFileLogsInWhetherOrNotThePasswordHasTheMark(String password) throws Exception {
    try (LocalCluster node = LocalCluster.start(directory.resolve("data"), 1)) {
      try (Connection first = DriverManager.getConnection(node.jdbcUrl());
          Statement statement = first.createStatement()) {
        statement.execute("CREATE USER boss SUPERUSER PASSWORD '" + password + "'");
      }
      String address = node.jdbcUrl().split("/", -1)[2];

      assertThat(run("\uFEFFlong-enough\r\n", "status", address)).isZero();
      assertThat(run("\uFEFFlong-enough\r\n", "sql", node.jdbcUrl(), "-c", "SELECT 1")).isZero();
      assertThat(run("\uFEFFwrong", "sql", node.jdbcUrl(), "-c", "SELECT 1")).isNotZero();
    }
  }

  private int run(String fileText, String... command) throws Exception {
    Path file = Files.writeString(directory.resolve("password"), fileText);
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--user=boss", "--password-file=" + file));
    PrintWriter ignored = new PrintWriter(new StringWriter());
    return Main.commandLine(SqlCommand.class)
        .setOut(ignored)
        .setErr(ignored)
        .execute(arguments.toArray(String[]::new));
  }
}
