package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.server.node.NodeConfig.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An upgrade of SQLite, with a DELETE that takes less than a million operations in the former
 * version and more in this build's. In format 2, that count decides whether the DELETE is applied.
 */
@Tag("slow")
@Tag("release")
final class OtherSqliteIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String FORMER_SQLITE = "3.53.4";
  private static final String FORMER_JAR = "sqlite-jdbc-3.53.4.0.jar";
  private static final String OLD_ARCHIVE = "/archive-of-sqlite-3.53.4.zip";
  private static final int ROWS = 90_000;
  private static final int ROWS_LEFT = 45_000;

  @TempDir private Path directory;
  private final List<ProcessNode> nodes = new ArrayList<>();

  @AfterEach
  void killNodes() throws InterruptedException {
    for (ProcessNode node : nodes) {
      node.kill();
    }
  }

  @Test
  void writeOfTheFormerLeaderStaysOnUpgradedFollowersAndInARestore() throws Exception {
    List<Member> members = startMixedCluster();
    Member former = members.get(0);
    awaitAnswer().until(() -> !status(former).get("archive.base.index").isEmpty());
    awaitAnswer().until(() -> leads(former, members));
    assertThat(status(former)).containsEntry("version.sqlite", FORMER_SQLITE);
    assertThat(status(members.get(1)).get("version.sqlite")).isNotEqualTo(FORMER_SQLITE);

    fillAndDelete(urlOf(members));

    assertThat(Long.parseLong(status(former).get("entries.confirmed"))).isGreaterThan(6);
    long deleted = Long.parseLong(status(former).get("applied.index"));
    for (Member member : members) {
      awaitAnswer()
          .until(() -> Long.parseLong(status(member).get("checkpoint.settled")) >= deleted);
      assertThat(status(member)).containsEntry("rebuild.count", "0").containsEntry("fault", "");
    }
    for (ProcessNode node : nodes) {
      node.stop();
      assertThat(rowsIn(directory.resolve(node.member().id()).resolve("shop/state")))
          .isEqualTo(ROWS_LEFT);
    }
    assertThat(restoredRows(Program.CURRENT, "restored")).isEqualTo(ROWS_LEFT);
  }

  /** An earlier release has archived the same statements, in format 2 and without digests. */
  @Test
  void archiveOfFormat2FromTheFormerSqliteNeedsThatSqliteOrAFlag() throws Exception {
    unpackOldArchive();

    Program.Result refused = restore(Program.CURRENT, "refused");
    assertThat(refused.exitCode()).as(refused.output()).isEqualTo(1);
    assertThat(refused.output())
        .contains("archived with SQLite " + FORMER_SQLITE + ", replayed with SQLite 3.")
        .contains("--allow-other-sqlite");
    assertThat(directory.resolve("refused/node.properties")).doesNotExist();
    assertThat(directory.resolve("refused/shop")).doesNotExist();

    assertThat(restoredRows(Program.with(FORMER_JAR), "former")).isEqualTo(ROWS_LEFT);
    assertThat(restoredRows(Program.CURRENT, "allowed", "--allow-other-sqlite"))
        .as("the DELETE is over the budget of format 2 with this SQLite")
        .isEqualTo(ROWS);
  }

  private void unpackOldArchive() throws IOException {
    try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream(OLD_ARCHIVE))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = directory.resolve("archive").resolve(entry.getName());
        if (!entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
        }
      }
    }
  }

  private static void fillAndDelete(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url + SteadyWriters.PATIENT);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INTEGER PRIMARY KEY, k INTEGER)");
      statement.execute("CREATE INDEX t_k ON t (k)");
      statement.execute("CREATE TABLE u (id INTEGER PRIMARY KEY, t INTEGER)");
      statement.execute("CREATE INDEX u_t ON u (t)");
      statement.execute(
          "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
              + ROWS
              + ")"
              + " INSERT INTO t SELECT i, i % 10 FROM n");
      statement.execute("INSERT INTO u SELECT id, id FROM t WHERE id % 2 = 0");
      assertThat(statement.executeUpdate("DELETE FROM t WHERE id NOT IN (SELECT t FROM u)"))
          .isEqualTo(ROWS - ROWS_LEFT);
    }
  }

  /** The first of the three nodes has the former SQLite, and archives. */
  private List<Member> startMixedCluster() throws IOException {
    List<Integer> ports = FreePorts.find(6);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      members.add(new Member("n" + (i + 1), "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)));
    }
    String list =
        members.stream()
            .map(m -> m.id() + "=" + m.host() + ":" + m.raftPort() + ":" + m.clientPort())
            .collect(Collectors.joining(","));
    for (Member member : members) {
      List<String> arguments =
          new ArrayList<>(List.of("start", "--cluster=test", "--sql-mode=sqlite"));
      arguments.addAll(List.of("--members=" + list, "--node=" + member.id()));
      arguments.add("--data=" + directory.resolve(member.id()));
      arguments.add("--checkpoint-millis=200");
      Program program = Program.CURRENT;
      if (nodes.isEmpty()) {
        program = Program.with(FORMER_JAR);
        arguments.add("--archive=" + directory.resolve("archive"));
      }
      Path log = directory.resolve(member.id() + ".log");
      ProcessNode node = new ProcessNode(member, log, Map.of(), program.command(arguments));
      nodes.add(node);
      node.start();
    }
    return members;
  }

  /** Whether the member leads; if not, it is asked to. */
  private static boolean leads(Member member, List<Member> members) throws IOException {
    if (status(member).get("role").equals("LEADER")) {
      return true;
    }
    new MemberCalls(members).change(ChangeMember.Change.LEAD, member);
    return false;
  }

  private int restoredRows(Program program, String data, String... flags) throws Exception {
    Program.Result result = restore(program, data, flags);
    assertThat(result.exitCode()).as(result.output()).isZero();
    return rowsIn(directory.resolve(data));
  }

  private Program.Result restore(Program program, String data, String... flags) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("restore", "--cluster=restored", "--node=n1"));
    arguments.add("--archive=" + directory.resolve("archive"));
    arguments.add("--data=" + directory.resolve(data));
    arguments.add("--address=127.0.0.1:7410:7400");
    arguments.addAll(List.of(flags));
    return program.run(directory, arguments);
  }

  /** Counts the rows in the one database file below a directory. */
  private static int rowsIn(Path parent) throws IOException, SQLException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(parent)) {
      files = walk.filter(file -> file.endsWith("data.db")).toList();
    }
    assertThat(files).hasSize(1);
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + files.get(0));
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM t")) {
      row.next();
      return row.getInt(1);
    }
  }

  private static String urlOf(List<Member> members) {
    return members.stream()
        .map(member -> member.host() + ":" + member.clientPort())
        .collect(Collectors.joining(",", "jdbc:lockstep://", "/shop"));
  }

  private static ConditionFactory awaitAnswer() {
    return await().atMost(PATIENCE).ignoreExceptionsInstanceOf(IOException.class);
  }

  private static Map<String, String> status(Member member) {
    return awaitAnswer()
        .until(
            () -> NodeStatusClient.ask(member.host(), member.clientPort(), "shop"), answer -> true);
  }
}
