package dev.lockstep.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.jdbc.ChangesMissedException;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The task's records and offsets, with a real node but without Kafka. */
final class LockstepSourceTaskIT {
  private static LocalCluster cluster;
  private static String url;
  private static Connection first;

  /** Leads to the database that the task reads. */
  private Connection connection = first;

  private final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "database.url",
              url,
              "database.user",
              "kafka",
              "database.password",
              "k",
              "record.format",
              "1",
              "feed",
              "f",
              "topic.prefix",
              "p",
              "heartbeat.interval.ms",
              "86400000"));
  private final LockstepSourceTask task = new LockstepSourceTask();

  @BeforeAll
  static void startNode(@TempDir Path directory) throws Exception {
    NodeSecurity users =
        new NodeSecurity(null, new Secret("the-secret-of-the-nodes"), new Secret("a"), true);
    cluster = LocalCluster.start(directory, 1, node -> node.withSecurity(users));
    url = cluster.jdbcUrl() + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";
    // Logins fail until the first leader has created the administrator.
    first =
        await()
            .atMost(Duration.ofMinutes(5))
            .ignoreExceptions()
            .until(() -> DriverManager.getConnection(url, "admin", "a"), Objects::nonNull);

    try (Statement statement = first.createStatement()) {
      statement.execute("CREATE USER kafka PASSWORD 'k'");
      statement.execute("CREATE DATABASE loose sql_mode = sqlite");
    }
  }

  @AfterAll
  static void stopNode() throws SQLException {
    first.close();
    cluster.close();
  }

  @AfterEach
  void dropTable() throws SQLException {
    task.stop();
    execute("DROP FEED IF EXISTS f", "DROP TABLE IF EXISTS T", "DROP TABLE IF EXISTS U");
    if (!connection.equals(first)) {
      connection.close();
    }
  }

  private void useSqliteKind() throws SQLException {
    String loose = url.replace("/shop?", "/loose?");
    connection = DriverManager.getConnection(loose, "admin", "a");
    settings.putAll(
        Map.of("database.url", loose, "database.user", "admin", "database.password", "a"));
  }

  @Test
  void taskContinuesExactlyAfterEveryRecordAlthoughTheTableIsGone() throws Exception {
    createTable("id INTEGER PRIMARY KEY, a TEXT");
    List<SourceRecord> records = startAndRead(null, 1);
    execute(
        "INSERT INTO T VALUES (1, 'x')",
        "UPDATE T SET a = 'y'",
        "UPDATE T SET id = 2",
        "ALTER TABLE T RENAME COLUMN a TO b",
        "DELETE FROM T",
        "DROP TABLE T");
    records.addAll(read(9));

    assertThat(summaries(records))
        .containsExactly(
            "ready",
            "{id=1} c null {id=1,a=x}",
            "{id=1} u {id=1,a=x} {id=1,a=y}",
            "{id=1} d {id=1,a=y} null",
            "{id=1} tombstone",
            "{id=2} c null {id=2,a=y}",
            "schema",
            "{id=2} d {id=2,b=y} null",
            "{id=2} tombstone",
            "null t null null");
    for (int i = 1; i < records.size(); i++) {
      List<SourceRecord> rest = records.subList(i, records.size());
      assertThat(summaries(startAndRead(records.get(i - 1), rest.size())))
          .isEqualTo(summaries(rest));
    }
  }

  @Test
  void tableOfAnotherSchemaHasATopicOfItsOwn() throws Exception {
    settings.remove("record.format");
    createTable("id INTEGER PRIMARY KEY");
    execute("CREATE DATABASE tenants");
    String tenants = url.replace("/shop?", "/tenants?");
    settings.putAll(
        Map.of("database.url", tenants, "database.user", "admin", "database.password", "a"));
    try (Connection other = DriverManager.getConnection(tenants, "admin", "a");
        Statement statement = other.createStatement()) {
      statement.execute("CREATE SCHEMA north; CREATE TABLE north.t (id int PRIMARY KEY)");
      statement.execute("CREATE FEED f ON north.t KEEP 1 DAY");
      startAndRead(null, 1);
      statement.execute("INSERT INTO north.t VALUES (2)");
    }

    SourceRecord record = read(1).get(0);
    Struct source = ((Struct) record.value()).getStruct("source");
    assertThat(record.topic()).endsWith(".north.t");
    assertThat(source.get("schema") + " " + source.get("table")).isEqualTo("north t");
  }

  @Test
  void feedOfAnAdditionalDatabaseIsRead() throws Exception {
    settings.remove("record.format");
    createTable("id INTEGER PRIMARY KEY");
    execute("CREATE DATABASE billing");
    String billing = url.replace("/shop?", "/billing?");
    settings.putAll(
        Map.of("database.url", billing, "database.user", "admin", "database.password", "a"));
    try (Connection other = DriverManager.getConnection(billing, "admin", "a");
        Statement statement = other.createStatement()) {
      statement.execute("CREATE TABLE T (id INTEGER PRIMARY KEY)");
      statement.execute("CREATE FEED f ON t KEEP 1 DAY");
      startAndRead(null, 1);
      execute("INSERT INTO T VALUES (1)");
      statement.execute("INSERT INTO T VALUES (2)");
    }

    SourceRecord record = read(1).get(0);
    assertThat(summary(record)).isEqualTo("{id=2} c null {id=2}");
    assertThat(((Struct) record.value()).getStruct("source").get("db")).isEqualTo("billing");
  }

  @Test
  void offsetOfTheFirstFormatKeepsTheFirstSchemas() throws Exception {
    settings.remove("record.format");
    createTable("a TIMESTAMP");
    long start = ChangeFeed.endPosition(connection, "f");
    execute("INSERT INTO T VALUES ('1970-01-01 00:00:01'), ('1970-01-01 00:00:02')");
    task.start(
        settings,
        Map.of(
            "format",
            1,
            "position",
            start,
            "sent",
            0,
            "copying",
            false,
            "tables",
            "eJxjYGBgZGAMYQBTiQycIZ6+rsEhjr4BQBEGACbuA3c="));

    assertThat(summaries(startAndRead(read(2).get(0), 1)))
        .containsExactly("null c null {a=1970-01-01T00:00:02Z}");
    assertThat(summaries(startAndRead(null, 3))).contains("null r null {a=2000000}");
  }

  @ParameterizedTest
  @CsvSource({"1,auto,truncate,c", "2,auto,truncate,u", "2,none,null t null null,u"})
  void manualRebuildTruncatesNoSinkUnlessAsked(
      String format, String skipped, String truncation, String copy) throws Exception {
    settings.putAll(Map.of("record.format", format, "skipped.operations", skipped));
    // A key without a name would get one before the renaming, which is a further notice.
    createTable("id INT CONSTRAINT pk PRIMARY KEY");
    execute("INSERT INTO T VALUES (1)");
    startAndRead(null, 2);
    execute("ALTER TABLE T RENAME TO U; ALTER TABLE U RENAME TO \"T\"");

    assertThat(summaries(read(3)))
        .containsExactly(truncation, "schema", "{id=1} " + copy + " null {id=1}");
  }

  @Test
  void secondFormatRoundsToTheColumnsScale() throws Exception {
    settings.put("record.format", "2");
    useSqliteKind();
    createTable("price DECIMAL(10,2)");
    execute("INSERT INTO T VALUES (19.99 * 1.1)");
    assertThat(summaries(startAndRead(null, 2))).contains("null r null {price=21.99}");
  }

  @Test
  void interruptedCopyLosesNoDelete() throws Exception {
    settings.put("max.batch.size", "1");
    createTable("id INTEGER PRIMARY KEY");
    execute("INSERT INTO T VALUES (1), (2)");
    SourceRecord first = startAndRead(null, 1).get(0);
    execute("DELETE FROM T WHERE id = 1");

    assertThat(summaries(startAndRead(first, 4)))
        .containsExactly(
            "{id=2} r null {id=2}", "ready", "{id=1} d {id=1} null", "{id=1} tombstone");
  }

  @Test
  void copyHasOneSnapshotAlthoughTheUrlAsksForReadCommitted() throws Exception {
    settings.put("database.url", url + "&isolation=readCommitted");
    settings.put("max.batch.size", "1");
    execute(
        "CREATE TABLE T (id INTEGER PRIMARY KEY)",
        "CREATE TABLE U (id INTEGER PRIMARY KEY)",
        "INSERT INTO T VALUES (1)",
        "INSERT INTO U VALUES (1)",
        "CREATE FEED f ON t, u KEEP 1 DAY",
        "GRANT SELECT ON T, U, f TO kafka");
    startAndRead(null, 1);
    execute("INSERT INTO T VALUES (2)", "INSERT INTO U VALUES (2)");

    assertThat(summaries(read(2))).containsExactly("{id=1} r null {id=1}", "ready");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void copyAndFeedGiveTheSameTypedValues(boolean isSqliteKind) throws Exception {
    if (isSqliteKind) {
      useSqliteKind();
    }
    createTable(
        (isSqliteKind ? "a INT" : "a BIGINT")
            + ", b BOOLEAN, c DECIMAL(10,2), d NUMERIC, e REAL, f DATE, g TIME, h TIMESTAMP, i"
            + " BLOB, j JSON, k INT, l DECIMAL(10,2), m bytea, n uuid, o CHAR(4)");
    String insert =
        "INSERT INTO T VALUES (9223372036854775807, 1, 19.9, 0.125, 0.1, '1970-01-03',"
            + " '00:00:01.5', '9999-12-31 23:59:59.123456', x'00ff', '7', NULL, 0.3 - 0.1,"
            + " x'01', x'123e4567e89b12d3a456426614174000', 'ab')";
    execute(insert);
    SourceRecord copied = startAndRead(null, 2).get(0);
    execute(insert);

    for (SourceRecord record : List.of(copied, read(1).get(0))) {
      Struct row = ((Struct) record.value()).getStruct("after");
      assertThat(record.topic()).isEqualTo("p.T");
      assertThat(row.schema().fields().stream().map(row::get))
          .containsExactly(
              Long.MAX_VALUE,
              true,
              new BigDecimal("19.90"),
              "0.125",
              0.1,
              2,
              1_500_000_000L,
              "9999-12-31T23:59:59.123456Z",
              new byte[] {0, -1},
              "7",
              null,
              new BigDecimal("0.20"),
              new byte[] {1},
              "123e4567-e89b-12d3-a456-426614174000",
              "ab");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "INT|1.5",
        "INT|'many'",
        "REAL|'many'",
        "BOOLEAN|'maybe'",
        "DECIMAL(5,2)|0.125",
        "DATE|'soon'",
        "TEXT|x'ff'"
      })
  void valueThatDoesNotFitStopsTheTaskUntilItsColumnIsExcluded(String type, String value)
      throws Exception {
    // PostgreSQL's kind never stores the other values.
    if (!type.equals("TEXT")) {
      useSqliteKind();
    }
    createTable("id INTEGER PRIMARY KEY, odd " + type);
    SourceRecord ready = startAndRead(null, 1).get(0);
    execute("INSERT INTO T VALUES (1, " + value + ")");

    assertThatThrownBy(() -> read(1)).hasMessageContaining("T.odd");
    assertThatThrownBy(() -> startAndRead(null, 1)).hasMessageContaining("T.odd");
    settings.put("column.exclude.list", "t.odd");
    assertThat(summaries(startAndRead(ready, 1))).containsExactly("{id=1} c null {id=1}");
  }

  @Test
  void rebuiltTableShowsNoExcludedColumnUnderAnotherName() throws Exception {
    settings.put("column.exclude.list", "t.secret");
    createTable("id INTEGER PRIMARY KEY, n INT, secret TEXT");
    execute(
        "DROP FEED f",
        "CREATE FEED f ON ALL TABLES KEEP 1 HOUR",
        "GRANT SELECT ON f TO kafka",
        "INSERT INTO T VALUES (1, 1, 'hidden')");
    startAndRead(null, 2);

    execute("ALTER TABLE T ALTER n TYPE TEXT");

    assertThat(nextRecords().records())
        .isNotEmpty()
        .noneMatch(record -> record.toString().matches(".*(hidden|_new|_old).*"));
  }

  @Test
  void largeSumsIntervalsAndSimilarNamesKeepTheirValues() throws Exception {
    createTable("d DECIMAL(19, 4), i INTERVAL, \"Ä\" INT, \"ä\" INT");
    execute("INSERT INTO T VALUES (123456789.1 + 0.1, '1 day', 2, 3)");

    assertThat(summary(startAndRead(null, 2).get(0)))
        .isEqualTo("null r null {d=123456789.2000,i=1 day,Ä=2,ä=3}");
  }

  @Test
  void pageInsideATransactionHasNoCommitPoint() throws Exception {
    settings.put("max.batch.size", "2");
    createTable("id INT");
    startAndRead(null, 1);
    execute("INSERT INTO T VALUES (1), (2), (3)", "INSERT INTO T VALUES (4), (5)");

    assertThat(nextRecords().commitPoint()).isNull();
    assertThat(summary(nextRecords().commitPoint())).isEqualTo("null c null {id=3}");
  }

  @Test
  void rowsAndTruncationsCanBeLeftOutAndAHeartbeatRepeatsTheOffset() throws Exception {
    settings.putAll(
        Map.of(
            "snapshot.mode", "no_data", "skipped.operations", "t", "heartbeat.interval.ms", "1"));
    createTable("id INT");
    execute("INSERT INTO T VALUES (1)");
    List<SourceRecord> records = startAndRead(null, 1);
    execute("DROP TABLE T");
    records.addAll(read(2));

    assertThat(summaries(records)).containsExactly("ready", "truncate", "heartbeat");
    assertThat(records.get(2).sourceOffset()).isEqualTo(records.get(1).sourceOffset());
  }

  @Test
  void taskOutlastsAClusterThatIsDown() throws Exception {
    createTable("id INT");
    SourceRecord ready = startAndRead(null, 1).get(0);
    settings.put("database.url", cluster.jdbcUrl() + "?loginTimeout=5s&failoverTimeout=2s");
    execute("INSERT INTO T VALUES (1)");
    startAndRead(ready, 1);
    execute("INSERT INTO T VALUES (2)");

    cluster.stop("n1");
    try {
      assertThat(task.nextPage().records()).isEmpty();
    } finally {
      cluster.start("n1");
    }

    assertThat(summaries(read(1))).containsExactly("null c null {id=2}");
  }

  @Test
  void offsetOfAnEarlierFeedStopsTheTask() throws Exception {
    createTable("id INT");
    SourceRecord ready = startAndRead(null, 1).get(0);
    execute("DROP FEED f", "CREATE FEED f ON t KEEP 1 DAY", "GRANT SELECT ON f TO kafka");

    assertThatThrownBy(() -> startAndRead(ready, 1))
        .hasCauseInstanceOf(ChangesMissedException.class)
        .hasMessageContaining("reset");
  }

  @ParameterizedTest
  @CsvSource({"database.url,db1:7400", "feed,''", "topic.prefix,a b", "column.exclude.list,("})
  void wrongSettingIsNamed(String name, String value) {
    settings.put(name, value);

    assertThatThrownBy(() -> task.start(settings, null))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(name);
  }

  @Test
  void charactersThatKafkaForbidsAreEscapedInTopics() throws SQLException {
    TableTopic topic =
        new TableTopic(
            new SourceConfig(settings), RecordFormat.V1, connection, "grüne Ware", List.of());
    Change truncation =
        new Change(1, 1, Instant.EPOCH, "", Change.Operation.TRUNCATE, null, null, true);

    assertThat(topic.changed(truncation).get(0).topic()).isEqualTo("p.gr_u00fcne_u0020Ware");
  }

  private List<SourceRecord> startAndRead(SourceRecord after, int count)
      throws InterruptedException {
    task.stop();
    task.start(settings, after == null ? null : after.sourceOffset());
    return read(count);
  }

  private List<SourceRecord> read(int count) throws InterruptedException {
    List<SourceRecord> records = new ArrayList<>();
    while (records.size() < count) {
      records.addAll(nextRecords().records());
    }
    return records;
  }

  private RecordReader.RecordPage nextRecords() throws InterruptedException {
    RecordReader.RecordPage page;
    do {
      page = task.nextPage();
    } while (page.records().isEmpty());
    return page;
  }

  private static List<String> summaries(List<SourceRecord> records) {
    return records.stream().map(LockstepSourceTaskIT::summary).toList();
  }

  private static String summary(SourceRecord record) {
    Struct value = (Struct) record.value();
    if (record.topic().equals("p")) {
      return value.getString("type");
    }
    String change =
        value == null
            ? "tombstone"
            : value.get("op") + " " + value.get("before") + " " + value.get("after");
    return (record.key() + " " + change).replace("Struct", "");
  }

  private void createTable(String columns) throws SQLException {
    execute("CREATE TABLE \"T\" (" + columns + ")", "CREATE FEED f ON t KEEP 1 DAY");
    if (connection.equals(first)) {
      execute("GRANT SELECT ON T TO kafka", "GRANT SELECT ON f TO kafka");
    }
  }

  private void execute(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }
}
