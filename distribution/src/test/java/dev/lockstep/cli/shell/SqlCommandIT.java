package dev.lockstep.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jline.reader.Candidate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lockstep sql} as scripts use it, on three nodes. */
final class SqlCommandIT {
  private record Run(int exitCode, String out, String err) {}

  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir private static Path directory;
  private static LocalCluster cluster;
  private static String sqliteUrl;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(directory.resolve("nodes"), 3);
    cluster.awaitLeader(PATIENCE);
    sqliteUrl = createInSqliteMode("lite");
  }

  private static String createInSqliteMode(String name) {
    assertThat(sql("-c", "CREATE DATABASE " + name + " sql_mode = sqlite").err()).isEmpty();
    return urlOf(name);
  }

  private static String urlOf(String database) {
    return cluster.jdbcUrl().replaceFirst("[^/]*$", database);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void exportReplacesItsFileOnlyIfTheQueryRuns() throws IOException {
    Path file = Files.writeString(directory.resolve("earlier.csv"), "an earlier export");

    assertThat(sql("-c", "\\export " + file + " SELECT * FROM nowhere").exitCode()).isEqualTo(1);
    assertThat(file).hasContent("an earlier export");

    sql("-c", "\\export " + file + " SELECT 1 AS n");
    assertThat(Files.readAllLines(file)).containsExactly("n", "1");
  }

  @Test
  void warningsGoToStandardError() {
    assertThat(inSqliteMode("-c", "CREATE TABLE warned (id SERIAL PRIMARY KEY)").err())
        .startsWith("warning: ")
        .contains("standard");
  }

  @Test
  void firstErrorEndsTheScript() throws IOException {
    Path file = Files.writeString(directory.resolve("a.sql"), "SELECT 1;\nSELECT\n nothing;\n");

    Run run = sql("-f", file.toString(), "-f", file.toString());

    assertThat(run.out()).containsOnlyOnce("(1 row)");
    assertThat(run.err())
        .startsWith("lockstep: " + file + ", line 2: ")
        .contains("nothing", "SQLSTATE 42703");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void fileInAnotherEncodingIsToldAsThat() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("latin.sql"), "SELECT 'Köln';\n", StandardCharsets.ISO_8859_1);
    String told = "lockstep: cannot read " + file + ": it is not in UTF-8";

    assertThat(sql("-f", file.toString()).err()).startsWith(told);
    assertThat(sql("-c", "\\i " + file).err()).startsWith(told.replace("cannot", "line 1: cannot"));
    assertThat(sql("-c", "\\i /nowhere").err()).contains("there is no file /nowhere");
  }

  @Test
  void transactionWithoutCommitIsRolledBackAndTold() {
    sql("-c", "CREATE TABLE open (a)");

    Run run = sql("-c", "BEGIN; INSERT INTO open VALUES (1)");

    assertThat(run.err()).contains("rolled back");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(sql("--format", "csv", "-c", "SELECT count(*) AS n FROM open").out())
        .isEqualTo(lines("n", "0"));
    assertThat(sql("-c", "BEGIN", "-c", "INSERT INTO open VALUES (1); COMMIT").exitCode()).isZero();
  }

  @Test
  void jsonTellsBooleansAndNumbersFromTexts() {
    inSqliteMode(
        "-c",
        "CREATE TABLE typed (paid BOOLEAN, at TIMESTAMP, day DATE, note TEXT);"
            + " INSERT INTO typed VALUES (0, 1767225600, '2026-01-01', '7'), (1, 2460000.5, NULL,"
            + " 'x'), (2, 'soon', '', NULL)");

    assertThat(inSqliteMode("--format", "json", "-c", "SELECT * FROM typed").out())
        .isEqualTo(
            lines(
                "[{\"paid\":false,\"at\":1767225600,\"day\":\"2026-01-01\",\"note\":\"7\"},",
                "{\"paid\":true,\"at\":2460000.5,\"day\":null,\"note\":\"x\"},",
                "{\"paid\":2,\"at\":\"soon\",\"day\":\"\",\"note\":null}]"));
  }

  @Test
  @Tag("slow")
  void lostLeaderIsASlowStatement() throws Exception {
    int rows = 2_000;
    assertThat(sql("-c", "CREATE TABLE orders (id INTEGER PRIMARY KEY)").exitCode()).isZero();
    StringBuilder script = new StringBuilder();
    for (int i = 1; i <= rows; i++) {
      script.append("INSERT INTO orders VALUES (").append(i).append(");\n");
    }
    Path file = Files.writeString(directory.resolve("orders.sql"), script);
    String leader = cluster.awaitLeader(PATIENCE);

    CompletableFuture<Run> running =
        CompletableFuture.supplyAsync(() -> sql("-f", file.toString()));
    await().atMost(PATIENCE).until(() -> countOrders() > 10);
    cluster.kill(leader);
    try {
      assertThat(running).isNotDone();
      Run run = running.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);

      assertThat(run.err()).isEmpty();
      assertThat(run.exitCode()).isZero();
      assertThat(countOrders()).isEqualTo(rows);
    } finally {
      cluster.start(leader);
    }
  }

  private static int countOrders() {
    Run run = sql("--format", "csv", "-c", "SELECT count(*) AS n FROM orders");
    return run.exitCode() == 0 ? Integer.parseInt(run.out().lines().toList().get(1)) : 0;
  }

  @Test
  void rowsGoOutAndInAgainInSqliteMode() throws IOException {
    Path file = directory.resolve("kept.csv");
    inSqliteMode(
        "-c",
        "CREATE TABLE kept (id INTEGER PRIMARY KEY, name TEXT, price REAL, picture BLOB);"
            + "INSERT INTO kept VALUES (1, 'a,\"b\"', 1.5, x'00ff'), (2, '', 1e999, NULL),"
            + " (3, NULL, -2, x'')");
    String content = "SELECT id, quote(name), quote(price), quote(picture) FROM kept";
    Run before = inSqliteMode("-c", content);

    Run run =
        inSqliteMode(
            "-c",
            "\\export "
                + file
                + " SELECT * FROM kept\nDELETE FROM kept;\n\\import "
                + file
                + " kept\n");

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).contains("3 rows written to", "3 rows were imported into kept");
    assertThat(inSqliteMode("-c", content)).isEqualTo(before);
  }

  @Test
  void rowsGoOutAndInAgainInASessionWithATimeZone() throws Exception {
    String script =
        """
        SET TIME ZONE 'Asia/Tokyo';
        CREATE TABLE a (at TIMESTAMPTZ, noted TIMESTAMP, ats TIMESTAMPTZ[], b BOOLEAN, j JSONB,
          raw BYTEA, d DATE, t TIME, n NUMERIC(6, 2), u UUID);
        CREATE TABLE b (LIKE a);
        INSERT INTO a VALUES ('2026-02-01 00:30:00.25', '2026-02-01 00:30', '{"2026-02-01 00:30"}',
          TRUE, '{"k": 1}', '\\x00ff', '2026-02-01', '10:00', 1.5, gen_random_uuid());
        \\export %1$s SELECT * FROM a
        \\import %1$s b
        SELECT 'equal: ' || count(*) AS n FROM a NATURAL JOIN b;
        """
            .formatted(directory.resolve("zoned.csv"));

    Run run = sql("-c", script);

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).contains("equal: 1");
  }

  @Test
  void promptAndScriptsFollowTheModeAndOnlyAStatementSwitchesIt() throws Exception {
    String query =
        "SELECT 1 < 2 AS ok, 0.00000005::numeric(12,10) AS tiny, '\\x00ff'::bytea AS raw, count(*)";
    String asPsql = lines("ok,tiny,raw,count", "t,0.0000000500,\\x00ff,1");
    String url = createInSqliteMode("switched");
    assertThat(typed(url, "SELECT count(*)")).isEqualTo(lines("count(*)", "1"));
    assertThat(run("sql", url, "--dialect", "postgresql15", "-c", "SELECT 1").err())
        .contains("SQLite's", "55000");
    assertThat(run("sql", url + "?dialect=postgresql15", "-c", "SELECT 1").err())
        .contains("SQLite's", "55000");

    assertThat(csv(url, "ALTER DATABASE SET sql_mode = standard; " + query)).isEqualTo(asPsql);

    assertThat(typed(url, query)).isEqualTo(asPsql);
    for (String dialect : List.of("lockstep", "postgresql", "postgresql15")) {
      assertThat(csv(url + "?dialect=" + dialect, query)).isEqualTo(asPsql);
    }
    assertThat(run("sql", url, "--dialect=postgresql15", "--format=json", "-c", query).out())
        .isEqualTo(
            lines("[{\"ok\":true,\"tiny\":0.0000000500,\"raw\":\"\\\\x00ff\",\"count\":1}]"));
  }

  @Test
  void olderTimestampsNeedUtcUntilTheyAreConfirmed() {
    String url = createInSqliteMode("older");
    run(
        "sql",
        url,
        "-c",
        "CREATE TABLE sale (sold TIMESTAMP); ALTER DATABASE SET sql_mode = standard");
    String inTokyo = url + "?options=-c%20TimeZone=Asia/Tokyo";

    Run refused = run("sql", inTokyo, "-c", "SELECT 1");
    assertThat(refused.err()).contains("55000", "timestamps = local", "--time-zone UTC");
    assertThat(refused.exitCode()).isOne();
    assertThat(run("sql", inTokyo, "--dialect=postgresql15", "-c", "SHOW TimeZone").out())
        .contains("Asia/Tokyo");

    assertThat(
            run("sql", inTokyo, "--time-zone=UTC", "-c", "ALTER DATABASE SET timestamps = local")
                .err())
        .isEmpty();

    assertThat(csv(inTokyo, "SHOW TimeZone")).contains("Asia/Tokyo");
    assertThat(run("sql", url, "--time-zone=+02", "-c", "SELECT 1").exitCode()).isEqualTo(2);
  }

  private static String csv(String url, String query) {
    return run("sql", url, "--format", "csv", "-c", query).out();
  }

  private static String typed(String url, String query) throws Exception {
    StringWriter out = new StringWriter();
    try (Shell shell = prompt(url, new PrintWriter(out), OutputFormat.CSV)) {
      shell.run(new ScriptReader.Item(query, 1));
    }
    return out.toString();
  }

  @Test
  void wrongFilesAreToldWithTheirLine() throws IOException {
    sql("-c", "CREATE TABLE strict (id INTEGER PRIMARY KEY, name TEXT NOT NULL)");

    assertImportFails("id,name\n1,a\n2,\n", ":3:1: ", "NOT NULL", "nothing was imported");
    assertImportFails("id,name\n1,a\n2\n", ":3:1: 1 fields, where line 1 names 2");
    assertImportFails("id,nam\n1,a\n", ":1:1: strict has no column 'nam'");
    assertThat(sql("-c", "\\import /nowhere.csv strict").err()).contains("/nowhere.csv");
    assertThat(sql("-c", "SELECT * FROM strict").out()).contains("(0 rows)");
  }

  private static void assertImportFails(String content, String... told) throws IOException {
    Path file = Files.writeString(directory.resolve("wrong.csv"), content);
    Run run = sql("-c", "\\import " + file + " strict");
    assertThat(run.err()).contains(told);
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void tableIsDescribed() {
    sql(
        "-c",
        "CREATE TABLE parent (id INTEGER PRIMARY KEY);"
            + "CREATE TABLE child (id TEXT NOT NULL DEFAULT 'x', parent REFERENCES parent ON DELETE"
            + " CASCADE, PRIMARY KEY (id, parent)); CREATE INDEX of_parent ON child (parent)");

    Run run = sql("-c", "\\d child\n\\dt\n\\di\n\\l\n\\nodes\n\\?");

    assertThat(run.err()).isEmpty();
    assertThat(run.out())
        .contains(
            "not null",
            "'x'",
            "primary key (2)",
            "references parent on delete cascade",
            "CREATE INDEX of_parent",
            "leader",
            "follower",
            "\\import");
    assertThat(sql("-c", "\\d nothing").err()).contains("there is no table or view nothing");
    assertThat(sql("-c", "\\fly").err()).contains("there is no command \\fly");
  }

  @Test
  void descriptionHasConstraintsAndComments() {
    sql(
        "-c",
        "CREATE TABLE seat (code TEXT UNIQUE, tier INTEGER CHECK (tier < 4));"
            + "COMMENT ON TABLE seat IS 'Of the hall'; COMMENT ON COLUMN seat.tier IS 'From 0'");

    assertThat(sql("-c", "\\d SEAT").out())
        .contains("code TEXT UNIQUE", "CHECK (tier < 4)", "Comment:\n  Of the hall")
        .containsPattern("tier\\W+INTEGER\\W+From 0");
  }

  @Test
  void descriptionLeavesOutOnlyGeneratedChecks() {
    String generated = " CHECK (/* lockstep VARCHAR(9) */ length(\"a)\") <= 9)";
    String table = "CREATE TABLE t (\"a)\" VARCHAR(9)%s CHECK (1) DEFAULT ' CHECK (/* lockstep ')";

    assertThat(TableDescription.withoutTypeChecks(table.formatted(generated)))
        .isEqualTo(table.formatted(""));
  }

  @Test
  void commandsOfOtherShellsGetAHint() {
    assertThat(sql("-c", "SHOW TABLES").err()).contains("type \\dt");
    assertThat(sql("-c", ".tables\nSELECT 1").err()).contains("no command .tables", "type \\dt");
  }

  @Test
  void nodesAndNamesAreShownWhileNoneLeads() throws Exception {
    sql("-c", "CREATE TABLE led (a)");
    String leader = cluster.awaitLeader(PATIENCE);
    List<String> followers =
        cluster.running().stream().filter(node -> !node.equals(leader)).toList();
    long written = cluster.status(leader).appliedIndex();
    await()
        .atMost(PATIENCE)
        .until(() -> cluster.status(followers.get(1)).appliedIndex() >= written);
    StringWriter out = new StringWriter();
    try (Shell shell = shell(new PrintWriter(out))) {
      // Kill the follower first. Otherwise one of the two followers might be elected in between.
      cluster.kill(followers.get(0));
      cluster.kill(leader);

      shell.run(new ScriptReader.Item("\\nodes", 1));

      assertThat(out.toString()).contains("does not answer", "(3 rows)").doesNotContain("leader");
      try (NameCompleter names = new NameCompleter(shell::connectToAny)) {
        names.complete(null, new StatementParser().parse("SELECT ", 7, null), new ArrayList<>());
        assertThat(names.tables()).contains("led");
      }
    } finally {
      cluster.start(leader);
      cluster.start(followers.get(0));
      cluster.awaitLeader(PATIENCE);
    }
  }

  @Test
  void cancelEndsTheRowsThatAreThereAlready() throws Exception {
    StringWriter out = new StringWriter();
    try (CancellingWriter writer = new CancellingWriter(out);
        Shell shell = shell(new PrintWriter(writer))) {
      writer.shell = shell;

      assertThatThrownBy(() ->
              shell.run(
                  new ScriptReader.Item(
                      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i <"
                          + " 5000) SELECT i FROM n",
                      1)))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));
    }
    assertThat(out.toString()).contains("1000").doesNotContain("5000");
  }

  /** A user who has seen the first rows, and presses Ctrl-C while they are printed. */
  private static final class CancellingWriter extends FilterWriter {
    private Shell shell;

    CancellingWriter(Writer out) {
      super(out);
    }

    @Override
    public void write(String text, int start, int length) throws IOException {
      super.write(text, start, length);
      shell.cancel();
    }
  }

  @Test
  void cancelEndsAnImport() throws Exception {
    sql("-c", "CREATE TABLE many (n)");
    Path file = Files.writeString(directory.resolve("many.csv"), "n\n" + "1\n".repeat(100_000));
    try (Shell shell = shell(new PrintWriter(new StringWriter()))) {
      CompletableFuture<Void> running =
          CompletableFuture.runAsync(() -> {
            try {
              shell.run(new ScriptReader.Item("\\import " + file + " many", 1));
            } catch (SQLException | CommandException e) {
              throw new CompletionException(e);
            }
          });
      while (!running.isDone()) {
        shell.cancel();
      }

      assertThatThrownBy(running::join).hasMessageContaining("interrupted");
    }
  }

  @Test
  void usersWithoutAHomeHaveNoHistory() throws IOException {
    Path history = directory.resolve("history");

    assertThat(InteractiveShell.isKept(directory.resolve("nowhere").resolve("history"))).isFalse();
    assertThat(InteractiveShell.isKept(history)).isTrue();
    assertThat(Files.getPosixFilePermissions(history))
        .containsExactlyInAnyOrder(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
  }

  @Test
  void failedCommitEndsTheTransaction() throws Exception {
    sql(
        "-c",
        "CREATE TABLE owner (id INTEGER PRIMARY KEY); CREATE TABLE pet (owner INT REFERENCES owner"
            + " DEFERRABLE INITIALLY DEFERRED)");
    try (Shell shell = shell(new PrintWriter(new StringWriter()))) {
      shell.run(new ScriptReader.Item("BEGIN", 1));
      shell.run(new ScriptReader.Item("INSERT INTO pet VALUES (7)", 1));
      assertThatThrownBy(() -> shell.run(new ScriptReader.Item("COMMIT ALL OF IT", 1)))
          .isInstanceOf(SQLException.class);
      assertThat(shell.inTransaction()).isTrue();

      assertThatThrownBy(() -> shell.run(new ScriptReader.Item("COMMIT", 1)))
          .isInstanceOf(SQLException.class);

      assertThat(shell.inTransaction()).isFalse();
    }
  }

  @Test
  void failedImportInATransactionOffersNoLineToResumeFrom(@TempDir Path files) throws Exception {
    Path file = Files.writeString(files.resolve("twice.csv"), "id\n1\n1\n");
    try (Shell shell = shell(new PrintWriter(new StringWriter()))) {
      shell.run(new ScriptReader.Item("CREATE TABLE once (id INTEGER PRIMARY KEY)", 1));
      shell.run(new ScriptReader.Item("BEGIN", 1));

      assertThatThrownBy(() -> shell.run(new ScriptReader.Item("\\import " + file + " once", 1)))
          .hasMessageEndingWith("roll back, and import the whole file again");
    }
  }

  private static Shell shell(PrintWriter out) throws SQLException {
    return prompt(cluster.jdbcUrl(), out, OutputFormat.TABLE);
  }

  private static Shell prompt(String url, PrintWriter out, OutputFormat format)
      throws SQLException {
    return new Shell(url, new Properties(), out, format, null);
  }

  @Test
  void unreachableClusterHasAnExitCodeOfItsOwn() {
    assertThat(run("sql", "127.0.0.1:1/shop", "-c", "SELECT 1").exitCode()).isEqualTo(3);
  }

  @Test
  void commandsAndCompletionKnowSchemas() throws Exception {
    sql("-c", "CREATE DATABASE tenants");
    String url = urlOf("tenants");
    Run run =
        run(
            "sql",
            url,
            "-c",
            """
            CREATE SCHEMA north;
            CREATE TABLE item (of_public int);
            CREATE TABLE north.item (of_north int DEFAULT 7);
            \\dn
            \\d
            SET search_path = north;
            \\d item
            """);

    assertThat(run.out())
        .containsSubsequence("north", "public", "north.item", "of_north", "7", "TABLE north.item")
        .doesNotContain("∷", "of_public", "lockstep_schema");
    Path file = Files.writeString(directory.resolve("item.csv"), "of_north\n41\n");
    assertThat(run("sql", url, "-c", "\\import " + file + " north.item").out())
        .contains("imported into north.item");
    Files.writeString(file, "of_public\n42\n");
    String script = "SET search_path = north;\n\\import " + file + " public.item";
    assertThat(run("sql", url, "-c", script).out()).contains("imported into item");
    try (NameCompleter names = new NameCompleter(() -> DriverManager.getConnection(url))) {
      names.complete(null, new StatementParser().parse("SELECT ", 7, null), new ArrayList<>());
      assertThat(names.suggest("SELECT * FROM ", "north.", "")).containsExactly("north.item");
      assertThat(names.suggest("SELECT ", "north.item.", ""))
          .containsExactly("north.item.of_north");
      assertThat(names.suggest("SELECT ", "item.", "")).containsExactly("item.of_public");
    }
    sql("-c", "DROP DATABASE tenants");
  }

  @Test
  void namesAreCompletedWhereTheyFit() throws Exception {
    sql("-c", "CREATE TABLE artist (artist_id INTEGER PRIMARY KEY, title TEXT)");
    try (NameCompleter names =
        new NameCompleter(() -> DriverManager.getConnection(cluster.jdbcUrl()))) {
      List<Candidate> candidates = new ArrayList<>();
      names.complete(null, new StatementParser().parse("SELECT a", 8, null), candidates);

      assertThat(candidates)
          .extracting(Candidate::value)
          .contains("artist", "artist_id", "and")
          .doesNotContain("sqlite_schema");
      assertThat(names.suggest("SELECT * FROM ", "", "")).contains("artist").doesNotContain("and");
      assertThat(names.suggest("SELECT ", "x.t", "SELECT x.t FROM artist AS x"))
          .containsExactly("x.artist_id", "x.title");
    }
  }

  private static Run sql(String... args) {
    return sqlAt(cluster.jdbcUrl(), args);
  }

  private static Run inSqliteMode(String... args) {
    return sqlAt(sqliteUrl, args);
  }

  private static Run sqlAt(String url, String... args) {
    List<String> all = new ArrayList<>(List.of("sql", url));
    all.addAll(List.of(args));
    return run(all.toArray(String[]::new));
  }

  private static Run run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        dev.lockstep.server.cli.Main.commandLine(new SqlCommand())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err, true))
            .execute(args);
    return new Run(exitCode, out.toString(), err.toString());
  }

  private static String lines(String... lines) {
    return String.join(System.lineSeparator(), lines) + System.lineSeparator();
  }
}
