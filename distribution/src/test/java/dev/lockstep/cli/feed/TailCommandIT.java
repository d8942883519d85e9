package dev.lockstep.cli.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.cli.Main;
import dev.lockstep.testkit.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class TailCommandIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static LocalCluster cluster;
  private static String url;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    url = cluster.jdbcUrl() + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";
    execute(
        "CREATE TABLE `a\"\n` (n)",
        "CREATE FEED past ON `a\"\n` KEEP 1 DAY",
        "INSERT INTO `a\"\n` VALUES (1)",
        "UPDATE `a\"\n` SET n = 2");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void printsALineForEachChangeAndContinuesAfterItsPosition() {
    assertThat(tail("past --no-follow")).isZero();
    List<String> lines = out.toString().lines().toList();
    assertThat(lines)
        .map(line -> line.split("  ", 3)[2])
        .containsExactly("insert  a\"\\n  {\"n\":1}", "update  a\"\\n  {\"n\":1} -> {\"n\":2}");

    assertThat(tail("past --no-follow --format json --after " + lines.get(0).split(" ")[0]))
        .isZero();
    assertThat(out.toString())
        .hasLineCount(1)
        .contains("\"table_name\":\"a\\u0022\\u000a\",\"op\":\"update\",\"old_row\":{\"n\":1}");
  }

  @Test
  void followsFromTheEndUpToTheLimit() throws SQLException {
    execute("CREATE TABLE t (n)", "CREATE FEED live ON t KEEP 1 DAY", "INSERT INTO t VALUES (1)");
    FutureTask<Integer> exitCode = new FutureTask<>(() -> tail("live --limit 2"));
    new Thread(exitCode, "tail").start();
    await().atMost(PATIENCE).until(() -> err.toString().contains("following live"));

    execute("INSERT INTO t VALUES (2)", "INSERT INTO t VALUES (3), (4)");

    assertThat(exitCode).succeedsWithin(PATIENCE).isEqualTo(0);
    assertThat(out.toString()).hasLineCount(2).containsSubsequence(":2}", ":3}");
  }

  @ParameterizedTest
  @CsvSource({
    "past --after 1,1,72000",
    "none,1,42P01",
    "past --after soon,2,--after",
    "past --limit 0,2,--limit"
  })
  void mistakeGetsAnExitCodeAndAReason(String arguments, int exitCode, String reason) {
    assertThat(tail(arguments)).isEqualTo(exitCode);
    assertThat(err.toString()).contains(reason);
    assertThat(out.toString()).isEmpty();
  }

  private int tail(String arguments) {
    out.getBuffer().setLength(0);
    return Main.commandLine(FeedCommand.class)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(("feed tail " + arguments + " " + url).split(" "));
  }

  private static void execute(String... statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }
}
