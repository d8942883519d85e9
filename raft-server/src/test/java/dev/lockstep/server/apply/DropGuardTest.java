package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drops of a parent p, whose child c cascades and whose grandchild g gets NULL. */
final class DropGuardTest {
  private static final String CREATE_P = "CREATE TABLE p (id INTEGER PRIMARY KEY);";
  private static final String CREATE_C =
      "CREATE TABLE c (id INTEGER PRIMARY KEY, p INT REFERENCES P ON DELETE CASCADE);";
  private static final String COPY_P =
      "CREATE TABLE n (id INTEGER PRIMARY KEY); INSERT INTO n SELECT * FROM p;";
  private static final String REBUILD = COPY_P + "DROP TABLE p; ALTER TABLE n RENAME TO p;";
  private static final String SAVE_C = "CREATE TABLE saved AS SELECT * FROM c;";
  private static final String RESTORE_C = "INSERT INTO c SELECT * FROM saved;";

  private LeaderAndFollower cluster;
  private SessionId session;

  @BeforeEach
  void open(@TempDir Path directory) {
    cluster = new LeaderAndFollower(directory);
    session = cluster.openSession(1);
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, 3));
    execute(CREATE_P + CREATE_C + "CREATE TABLE g (c INT REFERENCES c ON DELETE SET NULL)");
    execute("INSERT INTO p VALUES (1); INSERT INTO c VALUES (2, 1); INSERT INTO g VALUES (2)");
  }

  @AfterEach
  void close() throws Exception {
    try {
      cluster.assertEqual();
    } finally {
      cluster.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        REBUILD,
        "PRAGMA defer_foreign_keys = ON;" + REBUILD,
        COPY_P + "drop /* it */ table if exists main.'P'; alter table main.[n] rename to \"P\"",
        COPY_P + "DROP TABLE p;" + CREATE_P + "INSERT INTO p SELECT * FROM n",
        "ALTER TABLE p RENAME TO o;" + CREATE_P + "INSERT INTO p SELECT * FROM o; DROP TABLE o",
        "DROP TABLE g;" + REBUILD + "INSERT INTO c VALUES (3, 1), (4, 1)",
        "DROP TABLE g;" + REBUILD + "ALTER TABLE c RENAME TO d",
        "DROP TABLE g;" + REBUILD + "ALTER TABLE c RENAME p TO q",
        "DROP TABLE g;" + REBUILD + SAVE_C + "DROP TABLE c;" + CREATE_C + RESTORE_C,
        SAVE_C + REBUILD + RESTORE_C,
        SAVE_C + "DROP TABLE c;" + CREATE_C + RESTORE_C
      })
  void rebuildThatLosesRowsIsRolledBack(String script) throws Exception {
    upgrade();

    assertRolledBack(execute(script));
    assertRolledBack(commit(script));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DROP TABLE p",
        "DROP TABLE p; DROP TABLE c; DROP TABLE g;" + CREATE_P + CREATE_C,
        "DROP TABLE p;" + CREATE_P + "DROP TABLE c;" + CREATE_C + "DROP TABLE g",
        "DELETE FROM c;" + REBUILD,
        SAVE_C + REBUILD + RESTORE_C + "UPDATE g SET c = 2",
        "SAVEPOINT s; DROP TABLE p; ROLLBACK TO s; CREATE TABLE other (x); DELETE FROM c"
      })
  void otherDropsAreCommitted(String script) throws Exception {
    upgrade();

    assertThat(commit(script)).isEqualTo(Done.INSTANCE);
  }

  @Test
  void undoneDropOfTheChildrenExcusesNothing() throws Exception {
    upgrade();

    assertRolledBack(commit(REBUILD + "SAVEPOINT s; DROP TABLE g; DROP TABLE c; ROLLBACK TO s"));
  }

  @Test
  void dropInAFailedRequestIsForgotten() throws Exception {
    upgrade();
    TestTransaction transaction = cluster.begin(session);
    assertThat(transaction.stepOfSeveral("DROP TABLE p", "DROP TABLE p"))
        .isInstanceOf(Failed.class);
    transaction.step("DELETE FROM c");
    transaction.commit();
    cluster.deliverAll();

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
  }

  @Test
  void onlyADropThatChangesOtherTablesWarns() {
    upgrade();
    execute(
        "CREATE TABLE tree (id INTEGER PRIMARY KEY, up REFERENCES tree ON DELETE CASCADE);"
            + "INSERT INTO tree VALUES (1, 1), (2, 1)");

    assertThat(((Executed) execute("DROP TABLE p")).warning())
        .isEqualTo("DROP TABLE has deleted or changed rows of c, g that referred to p");
    assertThat(((Executed) execute("DROP TABLE c; DROP TABLE tree")).warning()).isEmpty();
  }

  @Test
  void emptyValuesAreKeysToo() {
    upgrade();
    execute(
        "CREATE TABLE a (x, y, PRIMARY KEY (x, y)); INSERT INTO a VALUES ('', x'');"
            + "CREATE TABLE b (x, y, FOREIGN KEY (x, y) REFERENCES a ON DELETE SET DEFAULT);"
            + "INSERT INTO b SELECT * FROM a");

    assertThat(((Executed) execute("DROP TABLE a")).warning()).contains("rows of b");
  }

  @Test
  void entryOfFormatThreeKeepsItsResult() throws Exception {
    assertThat(((Executed) execute(REBUILD)).warning()).isEmpty();
    assertThat(cluster.leader.query("SELECT * FROM c")).isEmpty();
  }

  @Test
  void resultWithAWarningHasFixedBytes() {
    Executed result = new Executed(List.of(), "w");
    WireWriter out = new WireWriter(16, 16);
    result.encode(out);

    assertThat(HexFormat.of().formatHex(out.toByteArray())).isEqualTo("05000177");
    assertThat(CommandResult.decode(new WireReader(out.toByteArray()))).isEqualTo(result);
  }

  private void assertRolledBack(CommandResult result) throws Exception {
    assertThat(result)
        .isInstanceOfSatisfying(
            Failed.class,
            failed -> {
              assertThat(failed.sqlState()).isEqualTo("23503");
              assertThat(failed.message()).contains("foreign_keys = OFF");
            });
    assertThat(cluster.leader.query("SELECT c.p FROM g JOIN c ON c.id = g.c")).containsExactly("1");
  }

  private void upgrade() {
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, 4));
  }

  private CommandResult execute(String script) {
    return cluster.execute(session, script.split("; ?"));
  }

  private CommandResult commit(String script) throws Exception {
    TestTransaction transaction = cluster.begin(session);
    for (String sql : script.split("; ?")) {
      assertThat(transaction.step(sql)).as(sql).isInstanceOf(Executed.class);
    }
    transaction.commit();
    cluster.deliverAll();
    return transaction.committed();
  }
}
