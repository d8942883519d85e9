package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.InitialState;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.file.ForeignFile;
import dev.lockstep.sql.file.PlainFile;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Defining, reading and copying feeds through the driver, in both SQL modes. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class FeedStatementsIT {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private static String url;
  private static TypedSession sql;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory.resolve("cluster"), 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
    url = cluster.jdbcUrl() + "?failoverTimeout=5m&loginTimeout=5m";
    sql = TypedSession.open(url);
    await()
        .atMost(Duration.ofMinutes(5))
        .ignoreExceptions()
        .until(() -> sql.run("DROP FEED IF EXISTS none") != null);
  }

  @AfterAll
  static void stop() throws SQLException {
    sql.close();
    cluster.close();
  }

  private static List<String> changes(String feed) throws SQLException {
    return sql.run(
        "SELECT concat_ws(' ', op, table_name, old_row, iif(op = 'schema', NULL, new_row)) FROM "
            + feed
            + " WHERE op <> 'start' ORDER BY position");
  }

  @Test
  void feedShowsRowsBeforeAndAfterWithTheirTransaction() throws SQLException {
    sql.run(
        """
        CREATE TABLE item (id INTEGER PRIMARY KEY, v UNIQUE);
        CREATE FEED item_changes ON item KEEP 3 DAYS;
        INSERT INTO item VALUES (1, json('[1]')), (2, x'00')
        """);
    sql.run("UPDATE item SET v = 0.1 + 0.2 WHERE id = 1");
    sql.run("REPLACE INTO item VALUES (3, x'00')");
    sql.run("INSERT INTO item VALUES (4, zeroblob(1048577))");

    assertThat(changes("item_changes"))
        .containsExactlyElementsOf(
            """
            insert item {"id":1,"v":"[1]"}
            insert item {"id":2,"v":{"hex":"00"}}
            update item {"id":1,"v":"[1]"} {"id":1,"v":0.30000000000000004}
            delete item {"id":2,"v":{"hex":"00"}}
            insert item {"id":3,"v":{"hex":"00"}}
            insert item {"id":4,"v":{"omitted":1048577}}
            """
                .lines()
                .toList());
    assertThat(sql.run("SELECT count(*) FROM item_changes GROUP BY tx ORDER BY min(position)"))
        .containsExactly("1", "2", "1", "2", "1");
    assertThat(
            sql.run(
                "SELECT concat_ws(' ', tables, keep_seconds, changes) FROM lockstep.feeds WHERE"
                    + " name = 'item_changes'"))
        .containsExactly("[\"item\"] 259200 6");
  }

  @Test
  void migrationInATransactionIsCapturedAndItsRollbackLeavesNothing() throws SQLException {
    sql.run("CREATE TABLE m (a, b); INSERT INTO m VALUES (1, 2); CREATE FEED mf ON m KEEP 1 HOUR");
    try (TypedSession migration = TypedSession.open(url)) {
      migration.connection().setAutoCommit(false);
      migration.run("DROP FEED mf");
      migration.connection().rollback();
      migration.run("ALTER TABLE m DROP COLUMN b");
      migration.run("UPDATE m SET a = 2 RETURNING (SELECT count(*) FROM m)");
      migration.run("CREATE TABLE m2 AS SELECT a * 10 AS c FROM m");
      migration.run("DROP TABLE m");
      migration.run("ALTER TABLE m2 RENAME TO m");
      migration.connection().commit();
    }
    assertThat(changes("mf"))
        .containsExactly(
            "schema m",
            "update m {\"a\":1} {\"a\":2}",
            "truncate m",
            "schema m",
            "insert m {\"c\":20}");
  }

  @Test
  void alterChangesTheTablesAndDropRemovesEverything() throws SQLException {
    sql.run("CREATE TABLE one (a); CREATE TABLE \"t'w\"\"o\" (\"b\"\"'\" INT PRIMARY KEY)");
    sql.run("CREATE FEED \"It's\" ON one KEEP 1 DAY; INSERT INTO [t'w\"o] VALUES (5)");
    sql.run("CREATE FEED IF NOT EXISTS [it's] ON ALL TABLES KEEP 1 DAY");
    sql.run(
        "ALTER FEED [it's] ON [T'w\"o]; ALTER FEED [it's] KEEP 2 HOURS; INSERT INTO one VALUES"
            + " (1)");

    assertThat(changes("[it's]"))
        .containsExactly("truncate one", "schema t'w\"o", "insert t'w\"o {\"b\\\"'\":5}");
    assertThat(sql.run("SELECT new_row ->> '$.columns[0].key' FROM [it's] WHERE op = 'schema'"))
        .containsExactly("1");

    sql.run("DROP VIEW [it's]; DELETE FROM [t'w\"o]");
    assertThat(
            sql.run(
                "SELECT name FROM sqlite_schema WHERE name LIKE '%it''s' OR name LIKE 'dropped%'"))
        .isEmpty();
    assertThat(sql.run("PRAGMA integrity_check")).containsExactly("ok");
  }

  @Test
  void mistakesAreRefusedWithTheirCause() throws SQLException {
    sql.run(
        "CREATE TABLE e (a); CREATE SEQUENCE es; CREATE VIRTUAL TABLE ev USING rtree(id, x, y)");
    sql.run("CREATE FEED ef ON e KEEP 1 DAY");
    String cases =
        """
        42601 CREATE FEED x ON e
        42601 CREATE FEED x KEEP 1 DAY
        42601 CREATE FEED x ON e KEEP 1.5 DAYS
        42601 ALTER FEED ef
        42601 DROP FEED "ef_
        22023 CREATE FEED x ON e KEEP 0 HOURS
        22023 CREATE FEED x ON e KEEP 99999999999999999999 DAYS
        42P01 CREATE FEED x ON missing KEEP 1 DAY
        42P01 DROP FEED missing
        42P07 CREATE FEED e ON e KEEP 1 DAY
        42809 CREATE FEED x ON es KEEP 1 DAY
        42809 CREATE FEED x ON ev KEEP 1 DAY
        42809 CREATE FEED x ON ev_node KEEP 1 DAY
        42809 ALTER FEED ef ON ef
        42809 DROP FEED e
        42939 CREATE FEED pragma_table_list ON e KEEP 1 DAY
        42501 DELETE FROM 'sqlite_lockstep_feed_ef'
        42501 INSERT INTO e VALUES (sqlite_lockstep_tx())
        0AL01 INSERT INTO e VALUES (1) RETURNING (SELECT max(position) FROM ef)
        0AL01 INSERT INTO e SELECT name FROM sqlite_temp_schema
        """;
    cases.lines().forEach(line -> sql.assertRefused(line.substring(0, 5), line.substring(6)));
  }

  @Test
  void returningReachesNoFeedIndirectly() throws SQLException {
    sql.run("CREATE TABLE ind (a); CREATE FEED indf ON ind KEEP 1 HOUR; CREATE SEQUENCE inds");
    sql.run("CREATE VIRTUAL TABLE indt USING fts5(new_row, content=indf, content_rowid=position)");
    assertThat(sql.run("INSERT INTO ind VALUES (1) RETURNING nextval('inds')")).hasSize(1);
    sql.run("CREATE TRIGGER indg AFTER UPDATE ON inds BEGIN INSERT INTO ind VALUES (0); END");

    sql.assertRefused("0AL01", "INSERT INTO ind VALUES (1) RETURNING (SELECT count(*) FROM indt)");
    sql.assertRefused("0AL01", "INSERT INTO ind VALUES (1) RETURNING nextval('inds')");
    sql.run("DROP TABLE indt; DROP SEQUENCE inds; DROP FEED indf");
  }

  @Test
  void feedStatementCanBeExplained() throws SQLException {
    assertThat(sql.run("EXPLAIN LOCKSTEP CREATE FEED x ON ALL TABLES KEEP 1 DAY"))
        .contains("writes yes");
  }

  @Test
  void leaderTrimsOnlyExpiredChangesAndReportsTheRest() throws SQLException {
    sql.run("CREATE TABLE k (a); CREATE FEED brief ON k KEEP 1 HOUR");
    sql.run("CREATE FEED ample ON k KEEP 3 HOURS");
    cluster.tamper(
        "n1",
        command -> command instanceof ExecuteCommand write ? twoHoursEarlier(write) : command);
    sql.run(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 10500) INSERT INTO k"
            + " SELECT i FROM n");
    cluster.tamper("n1", command -> command);
    sql.run("INSERT INTO k VALUES (0)");

    await()
        .atMost(Duration.ofMinutes(5))
        .until(() -> "1".equals(cluster.status("n1").values().get("feed.changes.brief")));
    assertThat(changes("brief")).containsExactly("insert k {\"a\":0}");
    assertThat(cluster.status("n1").values()).containsEntry("feed.changes.ample", "10501");
  }

  private static Command twoHoursEarlier(ExecuteCommand write) {
    return new ExecuteCommand(
        write.database(),
        write.session(),
        write.sequence(),
        write.clockMillis() - Duration.ofHours(2).toMillis(),
        write.seed(),
        false,
        write.statements());
  }

  @Test
  void restoreRestartsFeedsAndAPlainFileKeepsTheirDefinitions() throws Exception {
    sql.run("CREATE TABLE r (a); CREATE FEED \"r f\" ON r KEEP 1 DAY; INSERT INTO r VALUES (1)");
    sql.run("CREATE VIEW r_ops AS SELECT op, position, copied FROM [r f]");
    Path restored = Files.createDirectory(directory.resolve("restored"));
    Path file = StateCopy.fileIn(restored);
    ForeignFile.copy(cluster.stateFile("n1"), file);
    sql.run("INSERT INTO r VALUES (2), (3)");
    String seen = sql.run("SELECT max(position) FROM [r f]").get(0);

    InitialState.found(restored, new StateOptions(restored, "another", "shop"));
    try (TypedSession state = TypedSession.open("jdbc:sqlite:" + file)) {
      assertThat(state.run("SELECT op || (position > " + seen + ") FROM [r f]"))
          .containsExactly("start1");
    }
    PlainFile.make(file);
    try (TypedSession plain = TypedSession.open("jdbc:sqlite:" + file)) {
      assertThat(plain.run("SELECT name FROM sqlite_schema WHERE sql LIKE '%sqlite_lockstep%'"))
          .isEmpty();
      assertThat(plain.run("SELECT * FROM r_ops")).isEmpty();
      assertThat(plain.run("PRAGMA integrity_check")).containsExactly("ok");
    }

    Path again = Files.createDirectory(directory.resolve("again"));
    Files.copy(file, StateCopy.fileIn(again));
    InitialState.found(again, new StateOptions(again, "third", "shop"));
    try (TypedSession state = TypedSession.open("jdbc:sqlite:" + StateCopy.fileIn(again))) {
      assertThat(state.run("SELECT op || (position > " + seen + ") FROM r_ops"))
          .containsExactly("start1");
      assertThat(state.run("SELECT format FROM sqlite_lockstep_state"))
          .containsExactly(String.valueOf(Command.FORMAT_VERSION));
    }
    sql.run("DROP VIEW r_ops");
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void standardModeKeepsFeedsAndDeliversExactValuesThroughARebuild() throws SQLException {
    sql.run(
        "CREATE TABLE bill (sum DECIMAL(15,2), due DATE); CREATE FEED bills ON bill KEEP 1 DAY");
    sql.run("ALTER DATABASE SET sql_mode = standard");
    sql.close();
    sql = TypedSession.open(cluster.jdbcUrl());
    sql.run("INSERT INTO bill VALUES (1234567890123.45 + 0.12, DATE '2026-02-28' + 1)");
    sql.run("ALTER TABLE bill ALTER COLUMN sum TYPE DECIMAL(15,1)");
    sql.run("ALTER FEED bills KEEP 2 DAYS; DELETE FROM bill");

    assertThat(changes("bills"))
        .containsExactlyElementsOf(
            """
            schema bill
            insert bill {"sum":1234567890123.57,"due":"2026-03-01"}
            schema bill
            update bill {"sum":1234567890123.57,"due":"2026-03-01"} {"sum":1234567890123.6,"due":"2026-03-01"}
            delete bill {"sum":1234567890123.6,"due":"2026-03-01"}
            """
                .lines()
                .toList());
    try (PreparedStatement query =
        sql.connection().prepareStatement("SELECT position, time FROM bills WHERE position > ?")) {
      long end = Long.parseLong(sql.run("SELECT max(position) FROM bills").get(0));
      query.setLong(1, end - 1);
      try (ResultSet row = query.executeQuery()) {
        assertThat(row.next()).isTrue();
        assertThat(row.getObject(1)).isEqualTo(end);
        assertThat(row.getMetaData().getColumnClassName(1)).isEqualTo("java.lang.Long");
      }
    }
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void rightsAreThoseOfAView() throws SQLException {
    sql.run(
        "CREATE TABLE g (a INT); CREATE FEED gf ON g KEEP 1 DAY; CREATE FEED other ON g KEEP 1"
            + " DAY");
    sql.run(
        """
        CREATE USER boss SUPERUSER PASSWORD 'b'; CREATE USER ann PASSWORD 'a';
        GRANT SELECT ON gf TO ann; GRANT INSERT ON g TO ann
        """);
    try (TypedSession ann = TypedSession.open(url + "&user=ann&password=a")) {
      ann.run("INSERT INTO g VALUES (1)");
      assertThat(ann.run("SELECT new_row FROM gf WHERE op = 'insert'"))
          .containsExactly("{\"a\":1}");
      ann.assertRefused("42501", "SELECT * FROM other");
      ann.assertRefused("42501", "ALTER FEED gf ON ALL TABLES");
      ann.connection().setReadOnly(true);
      ann.connection().setAutoCommit(false);
      assertThat(
              ann.run(
                  "SELECT t.value FROM lockstep.feeds f, json_each(f.tables) t WHERE f.name ="
                      + " 'gf'"))
          .containsExactly("g");
    }
  }
}
