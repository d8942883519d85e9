package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.InitialState;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.file.FileIntegrity;
import dev.lockstep.sql.file.FileIntegrity.Origin;
import dev.lockstep.sql.file.ForeignFile;
import dev.lockstep.sql.file.PlainFile;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Databases that begin in SQLite's mode, and get into the standard mode. */
@Tag("slow")
final class ModeSwitchIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String SWITCH = "ALTER DATABASE SET sql_mode = standard";
  private static final String SHOP =
      """
      CREATE TABLE account (name VARCHAR(20) PRIMARY KEY, balance DECIMAL(10,2), due DATE);
      CREATE TABLE audit (share DECIMAL(10,2));
      CREATE INDEX by_name ON account (lower(name));
      CREATE VIEW tripled AS SELECT sum(balance * 3) AS total FROM account;
      CREATE TRIGGER audited AFTER DELETE ON account BEGIN INSERT INTO audit VALUES (old.balance / 3); END;
      CREATE VIRTUAL TABLE notes USING fts5(text);
      INSERT INTO account VALUES ('Ölmann', 0.3 - 0.1, '2026-03-15'), ('Zoe', 10, NULL)
      """;

  @TempDir Path directory;
  private LocalCluster cluster;
  private String url;
  private TypedSession sql;

  private void start(int nodes) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, nodes);
    cluster.awaitLeader(PATIENCE);
    url = cluster.jdbcUrl() + "?connectTimeout=5m&failoverTimeout=5m&loginTimeout=5m";
    sql = TypedSession.open(url);
  }

  /** The switch ends the connections of SQLite's kind. */
  private void reconnect() throws SQLException {
    sql.close();
    sql = TypedSession.open(url);
  }

  @AfterEach
  void stop() throws SQLException {
    sql.close();
    cluster.close();
  }

  @Test
  void ordinaryUserIsToldWhoMustRunTheSwitch() throws Exception {
    start(1);
    try (TypedSession admin = TypedSession.open(url + "&user=sa&password=x")) {
      admin.run("CREATE USER sa SUPERUSER PASSWORD 'x'");
      admin.run("CREATE USER ann PASSWORD 'y'");
    }

    TypedSession.assertFails(
            "42501", () -> TypedSession.open(url + "&sqlMode=standard&user=ann&password=y"))
        .hasMessageContaining("An administrator must run " + SWITCH);
  }

  @Test
  void switchListsMisfitsAndRewritesTheSchemaOnceTheyAreRepaired() throws Exception {
    start(1);
    sql.run(SHOP + ", (NULL, 1, '2026-02-30')");
    String repair =
        "UPDATE \"account\" SET \"balance\" = lockstep_as(\"balance\", 'DECIMAL(10,2)')";

    TypedSession.assertFails("55000", () -> TypedSession.open(url + "&sqlMode=standard"))
        .hasMessageContaining(SWITCH);
    sql.assertRefused("22000", SWITCH)
        .hasMessageContainingAll(
            "account.balance is no DECIMAL(10,2) in 1 of 3 rows; try " + repair,
            "account.due is no DATE",
            "account.name is NULL");
    assertThat(sql.connection().getClientInfo("sqlMode")).isEqualTo("sqlite");

    sql.run(repair + "; DELETE FROM account WHERE name IS NULL; DELETE FROM audit");
    sql.connection().setAutoCommit(false);
    sql.run(SWITCH);
    sql.run("DELETE FROM account WHERE name = 'Zoe'");
    sql.connection().commit();
    reconnect();

    assertThat(sql.connection().getClientInfo("sqlMode")).isEqualTo("standard");
    assertThat(sql.run("SELECT total, share FROM tripled, audit")).containsExactly("0.60 3.33");
    assertThat(sql.run("SELECT name FROM account INDEXED BY by_name WHERE lower(name) = 'ölmann'"))
        .containsExactly("Ölmann");
    sql.assertRefused("23502", "INSERT INTO account DEFAULT VALUES");
    assertThat(cluster.status("n1").values()).containsEntry("setting.autoAnalyze", "on");
  }

  @Test
  void sqliteModeWarnsAndNamesTheSwitch() throws Exception {
    start(1);
    try (Statement statement = sql.connection().createStatement()) {
      statement.execute("CREATE TABLE t (price DECIMAL(6,2), half AS (price / 2))");
      assertThat(statement.getWarnings().getMessage()).contains("column price", SWITCH);
      sql.assertRefused("0AL01", SWITCH).hasMessageContaining("t.half");

      for (boolean autoCommit : new boolean[] {true, true, false}) {
        sql.connection().setAutoCommit(autoCommit);
        statement.execute("DELETE FROM t WHERE \"prize\" IS NOT NULL");
        assertThat(statement.getWarnings().getMessage()).contains("prize", SWITCH);
        statement.execute("SELECT \"price\" FROM t");
        assertThat((Throwable) statement.getWarnings()).isNull();
      }
    }
  }

  @Test
  void sqliteModeReportsEachOtherDifferenceOnce() throws Exception {
    start(1);
    String[][] cases = {
      {"CREATE TABLE IF NOT EXISTS a (s VARCHAR(3) NOT NULL PRIMARY KEY)", "lengths"},
      {"CREATE TABLE IF NOT EXISTS b (id INTEGER PRIMARY KEY, f BOOLEAN)", "BOOLEAN"},
      {"CREATE TABLE IF NOT EXISTS c (u UUID PRIMARY KEY) WITHOUT ROWID", "UUID"},
      {"CREATE TABLE IF NOT EXISTS d (s TEXT, PRIMARY KEY (s))", "primary key"},
      {"SELECT upper('like / order')", "upper()"},
      {"DELETE FROM a WHERE s LIKE 'z%'", "LIKE"},
      {"SELECT greatest(NULL, 7)", "greatest()"},
      {"SELECT 1 / 0", "division"},
      {"SELECT 0.30 - 0.10", "floating point"},
      {"SELECT s FROM a ORDER BY s", "NULL sorts"},
      {"SELECT (SELECT s FROM a)", "subquery"}
    };
    sql.connection().getMetaData().getColumns(null, null, "%", "%").close();
    try (Statement statement = sql.connection().createStatement()) {
      for (String[] each : cases) {
        statement.execute(each[0]);
        assertThat((Throwable) statement.getWarnings())
            .as(each[0])
            .hasMessageContainingAll(each[1], SWITCH);
        statement.execute(each[0]);
        assertThat((Throwable) statement.getWarnings()).as(each[0]).isNull();
      }
      statement.execute("CREATE TABLE e (s VARCHAR(9)); SELECT lower(s) FROM e");
      assertThat((Throwable) statement.getWarnings()).isNull();
    }
  }

  @Test
  void clientsThatPredateTheSwitchCannotGetAroundIt() throws Exception {
    start(1);
    String berlin = url + "&timeZone=Europe/Berlin";
    try (TypedSession zoned = TypedSession.open(berlin)) {
      zoned.assertRefused("55000", SWITCH);
      sql.connection().setAutoCommit(false);
      sql.run("CREATE TABLE unchecked (price DECIMAL(6,2))");

      TypedSession.open(url + "&sqlMode=standard").close();

      TypedSession.assertFails("40001", sql.connection()::commit);
      zoned.assertRefused("57P01", "SELECT 1");
      TypedSession.assertFails("55000", () -> TypedSession.open(berlin));
    }
  }

  @Test
  void writeThatPredatesTheSwitchDoesNotCommitAfterIt() throws Exception {
    start(1);
    sql.run("CREATE TABLE t (d DECIMAL(10,2)); INSERT INTO t VALUES (30)");
    sql.connection().setAutoCommit(false);
    sql.run("UPDATE t SET d = d / 4");
    try (TypedSession other = TypedSession.open(url)) {
      other.run(SWITCH);
    }

    TypedSession.assertFails("40001", sql.connection()::commit);
  }

  @Test
  void plainBackupIsSoundForSqliteAndRestoresTheMode() throws Exception {
    start(1);
    sql.run("CREATE VIEW lockstep_standard_mode AS SELECT 1; " + SHOP);
    reconnect();
    sql.run("ALTER TABLE account ADD twice DECIMAL(12,2) AS (balance * 2)");
    sql.run("CREATE VIEW each_tripled AS SELECT balance * 3 AS amount FROM account");
    Path restored = Files.createDirectory(directory.resolve("restored"));
    Path file = StateCopy.fileIn(restored);
    ForeignFile.copy(cluster.stateFile("n1"), file);

    PlainFile.make(file);
    try (TypedSession plain = TypedSession.open("jdbc:sqlite:" + file)) {
      assertThat(plain.run("PRAGMA integrity_check")).containsExactly("ok");
      assertThat(plain.run("SELECT min(amount) FROM each_tripled")).containsExactly("0.6");
      // A sum may have more than 15 digits, which only a node can compute.
      assertThatThrownBy(() -> plain.run("SELECT total FROM tripled"))
          .hasMessageContaining("no such function");
      assertThatThrownBy(() -> plain.run("UPDATE account SET due = due + 7"))
          .hasMessageContaining("CHECK");
    }
    assertThat(ForeignFile.problems(file, directory.resolve("scratch.db"))).isEmpty();

    InitialState.found(restored, new StateOptions(restored, "another", "shop"));
    assertThat(FileIntegrity.problems(file, Origin.UNKNOWN, 1)).isEmpty();
    BackupFile.checkIntegrity(file);
    try (TypedSession state = TypedSession.open("jdbc:sqlite:" + file)) {
      assertThat(DatabaseSettings.read(state.connection()).standardMode()).isTrue();
      String definitions =
          "SELECT sql FROM sqlite_schema AS stored_schema WHERE tbl_name IN ('account', 'tripled',"
              + " 'lockstep_standard_mode') AND type <> 'trigger' ORDER BY name";
      // Another program may have written the file, so its rows are no longer known to be full.
      assertThat(state.run(definitions))
          .isEqualTo(sql.run(definitions).stream().map(FullRows::unmarked).toList());
    }
  }

  @Test
  void plainBackupKeepsDefinitionsThatNeedANode() throws Exception {
    start(1);
    sql.run(SWITCH);
    reconnect();
    sql.run(
        """
        CREATE TABLE t (mail TEXT CHECK (mail ~ '@' AND mail = lower(mail)),
          host TEXT GENERATED ALWAYS AS (split_part(mail, '@', 2)) STORED);
        CREATE UNIQUE INDEX i ON t (md5(upper(btrim(mail))));
        INSERT INTO t (mail) VALUES ('ö@b')
        """);
    Path restored = Files.createDirectory(directory.resolve("restored"));
    Path file = StateCopy.fileIn(restored);
    ForeignFile.copy(cluster.stateFile("n1"), file);

    PlainFile.make(file);
    try (TypedSession plain = TypedSession.open("jdbc:sqlite:" + file)) {
      assertThat(plain.run("SELECT * FROM t")).containsExactly("ö@b b");
    }
    assertThat(ForeignFile.problems(file, directory.resolve("scratch.db"))).isEmpty();

    InitialState.found(restored, new StateOptions(restored, "another", "shop"));
    assertThat(FileIntegrity.problems(file, Origin.UNKNOWN, 1)).isEmpty();
    try (TypedSession state = TypedSession.open("jdbc:sqlite:" + file)) {
      String definitions =
          "SELECT sql FROM sqlite_schema AS stored_schema WHERE tbl_name = 't' ORDER BY name";
      assertThat(state.run(definitions)).isEqualTo(sql.run(definitions));
    }
  }

  @Test
  void writerGoesOnThroughSwitchMigrationsAndFailover() throws Exception {
    start(3);
    sql.run("CREATE TABLE till (cash DECIMAL(12,2)); INSERT INTO till VALUES (0)");
    AtomicBoolean done = new AtomicBoolean();
    FutureTask<Integer> payments = new FutureTask<>(() -> payUntil(done));
    new Thread(payments).start();
    try {
      await().atMost(PATIENCE).until(() -> !sql.run("SELECT 1 FROM till WHERE cash > 0").isEmpty());
      sql.run(SWITCH);
      reconnect();
      for (int i = 0; i < 20; i++) {
        sql.run("ALTER TABLE till ADD day" + i + " DATE");
        if (i == 10) {
          cluster.kill(cluster.awaitLeader(PATIENCE));
        }
      }
    } finally {
      done.set(true);
    }

    int count = payments.get();
    assertThat(sql.run("SELECT cash * 4 FROM till")).containsExactly(count + ".00");
  }

  private int payUntil(AtomicBoolean done) throws SQLException {
    int count = 0;
    while (!done.get()) {
      try (TypedSession cashier = TypedSession.open(url)) {
        for (; !done.get(); count++) {
          cashier.run("UPDATE till SET cash = cash + ? WHERE rowid = 1", new BigDecimal("0.25"));
        }
      } catch (SQLException e) {
        assertThat(e.getSQLState()).as("the switch ends the connection").isEqualTo("57P01");
      }
    }
    return count;
  }
}
