package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.backup.ArchiveOptions;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseUpload;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The commands, given the address of n1, for a database that lives on n2 and n3. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class DatabaseCommandsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String NOTICE = "using the first database";

  @TempDir private static Path directory;
  private static LocalCluster cluster;
  private static String n1;
  private static String archive;

  private record Output(String out, String err) {}

  @BeforeAll
  static void start() throws Exception {
    archive = directory + "/archive";
    cluster =
        LocalCluster.start(
            directory,
            3,
            node ->
                node.withElectionTimeoutMillis(3_000)
                    .withArchive(ArchiveOptions.of(archive, Duration.ofDays(1).toMillis(), 1)));
    cluster.awaitLeader(PATIENCE);
    n1 = cluster.jdbcUrl("n1").replaceAll(".*//|/.*", "");
    cluster.createDatabase("billing", "n2", "n3");
    fill("shop", "shop");
    fill("billing", "billing");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void statusListsTheDatabases() {
    eventually(() ->
        assertThat(run(0, "status", n1).out())
            .containsPattern("shop +n\\d +all +\\d+ .iB +ready")
            .containsPattern("billing +n[23] +n2 n3 +\\d+ .iB +ready"));
    eventually(() ->
        assertThat(inBilling("status", n1))
            .contains("database billing: takes writes")
            .doesNotContain("n1"));
    assertThat(run(1, "status", n1, "--database", "nothing").err()).contains("does not exist");
  }

  @Test
  void commandsFindTheDatabaseOrSayThatTheyTakeTheFirst() {
    assertThat(inBilling("verify", n1)).contains("the content is the same");
    assertThat(inBilling("member", "list", n1)).contains("n2", "n3").doesNotContain("n1");
    assertThat(inBilling("member", "transfer", n1)).containsPattern("n[23] leads");
    // Like status, doctor fails until the former leader has heard from the new one.
    eventually(() -> assertThat(inBilling("doctor", n1)).contains("2 nodes"));
    assertThat(inBilling("diagnostics", n1, directory + "/d.zip"))
        .contains("n2:")
        .doesNotContain("n1:");
    assertThat(run(0, "verify", n1).err()).contains(NOTICE, "billing");
    assertThat(run(0, "member", "list", n1).err()).contains(NOTICE);
  }

  @Test
  void shellSwitchesOutsideTransactions() throws IOException {
    Path csv = Files.writeString(directory.resolve("book.csv"), "title\nEmma\n");
    sql("billing", "CREATE TABLE book (title TEXT)");
    inBilling("import", csv.toString(), n1, "--table", "book");

    Output output =
        run(
            0,
            "sql",
            n1,
            "--format",
            "csv",
            "-c",
            "SELECT v FROM t;\n\\c billing\nSELECT title FROM book;");

    assertThat(output.out().lines()).containsExactly("v", "shop", "title", "Emma");
    assertThat(output.err()).contains(NOTICE);
    assertThat(sql("billing", "\\l")).contains("shop,", "billing,");
    assertThat(run(1, "sql", n1, "-c", "BEGIN;\n\\c billing").err())
        .contains("a transaction is open");
  }

  @Test
  void backupIsRestoredBesideItsDatabase() {
    String file = directory + "/billing.db";
    sql("billing", "CREATE TABLE large AS SELECT zeroblob(3000000) AS b");
    inBilling("backup", n1, file);

    assertThat(run(1, "restore", file, "--into", n1 + "/billing").err())
        .contains("never overwrites");
    assertThat(run(0, "restore", file, "--into", n1 + "/copy").out())
        .contains("copy is a copy of billing", "open to everybody");

    assertThat(sql("copy", "UPDATE t SET v = v || '!'; SELECT v, length(b) FROM t, large"))
        .endsWith("billing!,3000000");
    assertThat(valueIn("billing")).isEqualTo("billing");
    eventually(() -> assertThat(uploads()).isEmptyDirectory());
  }

  @Test
  void interruptedOrUnusableUploadLeavesNothing() throws IOException {
    Path file = Files.writeString(directory.resolve("text"), "x".repeat(3 << 20));
    InetSocketAddress node = new InetSocketAddress("127.0.0.1", Integer.parseInt(n1.split(":")[1]));
    DatabaseUpload upload = DatabaseUpload.prepare(PeerLogin.NOBODY, node, "broken");

    assertThatThrownBy(() ->
            upload.run(
                file,
                (doing, done, total) -> {
                  assertThat(uploads()).isNotEmptyDirectory();
                  throw new IllegalStateException("interrupted");
                }))
        .hasMessage("interrupted");
    assertThatThrownBy(() -> upload.run(file, (doing, done, total) -> {}))
        .hasMessageContaining("not a database");

    eventually(() -> assertThat(uploads()).isEmptyDirectory());
    assertThat(sql("shop", "\\l")).doesNotContain("broken");
  }

  @Test
  void archiveKeepsDatabasesOfOneNameApart() throws SQLException {
    cluster.createDatabase("reused", "n2");
    awaitArchive("reused");
    fill("reused", "old");
    String beforeDrop = Instant.now().toString();
    sql("shop", "DROP DATABASE reused WITH (FORCE)");
    cluster.createDatabase("reused", "n2");
    fill("reused", "new");
    awaitArchive("reused");

    run(
        0,
        "restore",
        "--archive",
        archive,
        "--database",
        "reused",
        "--to-time",
        beforeDrop,
        "--into",
        n1 + "/earlier");
    List<String> listed =
        run(1, "restore", "--archive", archive, "--database", "reused", "--into", n1 + "/latest")
            .err()
            .lines()
            .filter(line -> line.contains("reused of cluster"))
            .toList();
    assertThat(listed).hasSize(2);
    String newer = listed.get(1).strip().split(" ")[0];
    run(
        0,
        "restore",
        "--archive",
        archive,
        "--history",
        newer,
        "--into",
        n1 + "/latest",
        "--database",
        "reused");
    assertThat(run(1, "restore", "--archive", archive, "--into", n1 + "/unnamed").err())
        .contains("shop of cluster", "billing of cluster", "choose one with --database");

    assertThat(List.of("earlier", "latest"))
        .extracting(DatabaseCommandsIT::valueIn)
        .containsExactly("old", "new");
    assertThat(run(1, "restore", "--archive", archive, "--verify", "--database", "reused").err())
        .contains("several histories");
    assertThat(
            run(
                    0,
                    "restore",
                    "--archive",
                    archive,
                    "--verify",
                    "--database",
                    "reused",
                    "--history",
                    newer)
                .out())
        .contains("database reused")
        .doesNotContain("billing");
    assertThat(
            run(1, "restore", "--archive", archive, "--database", "nothing", "--into", n1 + "/x")
                .err())
        .contains("there is no database nothing", "billing");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void stoppedNodeRebuildsAndRecoversOneDatabase() throws Exception {
    String data = directory + "/n2";
    cluster.stop("n2");
    eventually(
        () -> assertThat(run(1, "status", n1).out()).contains("Database billing has no leader"));
    cluster.stop("n3");
    run(4, "recover", "--data", directory + "/n3", "--database", "nothing");
    assertThat(inBilling("rebuild", "--data", directory + "/n3")).contains("state of billing");

    assertThat(run(0, "recover", "--data", data).out()).contains("NOT RECOVERED", "billing on n");
    inBilling("recover", "--data", data, "--lose-what-the-others-had");
    cluster.start("n2");

    sql("billing", "UPDATE t SET v = v || ' alone'");
    assertThat(valueIn("billing")).isEqualTo("billing alone");
    assertThat(valueIn("shop")).isEqualTo("shop");
  }

  private static Path uploads() {
    return cluster.databaseDirectory("n1").resolve("copies");
  }

  private static void awaitArchive(String database) {
    eventually(() ->
        assertThat(run(0, "status", n1, "--raw", "--database", database).out())
            .containsPattern("archive.base.index: \\d")
            .containsPattern("(?s)applied.index: (\\d+)\\b.*archive(.base)?.index: \\1\\b"));
  }

  private static void eventually(Runnable assertion) {
    await().atMost(PATIENCE).untilAsserted(assertion::run);
  }

  private static void fill(String database, String value) {
    sql(database, "CREATE TABLE t (v TEXT); INSERT INTO t VALUES ('" + value + "')");
  }

  private static String valueIn(String database) {
    return sql(database, "SELECT v FROM t").substring("v".length()).strip();
  }

  private static String sql(String database, String script) {
    return run(0, "sql", n1, "--database", database, "--format", "csv", "-c", script).out().strip();
  }

  private static String inBilling(String... args) {
    Output output =
        run(
            0,
            Stream.concat(Stream.of(args), Stream.of("--database", "billing"))
                .toArray(String[]::new));
    assertThat(output.err()).doesNotContain(NOTICE);
    return output.out();
  }

  private static Output run(int expectedExitCode, String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        Main.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(args);
    assertThat(exitCode).as("%s%s", out, err).isEqualTo(expectedExitCode);
    return new Output(out.toString(), err.toString());
  }
}
