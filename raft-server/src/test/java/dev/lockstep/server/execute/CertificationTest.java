package dev.lockstep.server.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.transaction.state.TransactionMode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every replica notices a read that has changed, whichever texts it has seen before. */
final class CertificationTest {
  private static final String READ = "SELECT sum(a) FROM setting";

  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    for (String definition :
        List.of(
            "CREATE TABLE setting(id INTEGER PRIMARY KEY, a INTEGER, b TEXT)",
            "CREATE INDEX setting_a ON setting(a)",
            "CREATE TABLE parent(id INTEGER PRIMARY KEY)",
            "CREATE TABLE child(id INTEGER PRIMARY KEY, a INTEGER,"
                + " parent INTEGER REFERENCES parent ON DELETE CASCADE)",
            "CREATE TABLE source(a INTEGER)",
            "CREATE TRIGGER source_added AFTER INSERT ON source"
                + " BEGIN UPDATE setting SET a = a + new.a; END",
            "CREATE TABLE target(a INTEGER)",
            "CREATE VIEW seen AS SELECT a FROM setting")) {
      cluster.execute(alice, definition);
    }
    cluster.execute(alice, "INSERT INTO setting VALUES (1, 10, 'x'), (2, 20, 'y')");
    cluster.execute(alice, "INSERT INTO parent VALUES (1), (2)");
    cluster.execute(alice, "INSERT INTO child VALUES (1, 5, 1), (2, 6, 2)");
  }

  @AfterEach
  void close() throws Exception {
    cluster.assertEqual();
    cluster.close();
  }

  /** A transaction that reads, writes elsewhere, and commits behind what others have proposed. */
  private CommandResult readAndWrite(String read, String... meanwhile) throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.step(read);
    transaction.step("INSERT INTO target VALUES (1)");
    for (String sql : meanwhile) {
      cluster.propose(TestReplica.execute(bob, cluster.nextSequence(bob), sql));
    }
    transaction.commit();
    cluster.deliverAll();
    return transaction.committed();
  }

  /** Fills whatever the replicas remember about these texts. */
  private void makeKnown(String read, String... meanwhile) throws Exception {
    for (int i = 0; i < 2; i++) {
      readAndWrite(read, meanwhile);
    }
  }

  private static void assertLost(CommandResult result) {
    assertThat(result).isInstanceOf(Failed.class);
    assertThat(((Failed) result).cause()).isEqualTo(Cause.TRANSACTION_LOST);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SELECT sum(a) FROM setting | UPDATE setting SET a = a + 1",
        "SELECT sum(a) FROM setting | DELETE FROM setting",
        "SELECT sum(a) FROM setting | DELETE FROM setting WHERE id = 1",
        "SELECT sum(a) FROM setting | INSERT INTO source VALUES (1)",
        "SELECT a FROM seen | UPDATE setting SET a = a + 1",
        "SELECT a FROM setting INDEXED BY setting_a | UPDATE setting SET a = -a",
        "SELECT count(*) FROM child | DELETE FROM parent WHERE id = 1",
        "SELECT id FROM parent WHERE id IN (SELECT a FROM setting) | UPDATE setting SET a = 2",
        "SELECT max(rowid) FROM target | INSERT INTO target SELECT a FROM setting",
        "SELECT b FROM setting | REPLACE INTO setting VALUES (1, 1, 'z')",
        "SELECT b FROM setting | INSERT INTO setting VALUES (1, 1, 'z')"
            + " ON CONFLICT DO UPDATE SET b = 'z'",
      })
  void whatHasChangedIsNoticed(String read, String meanwhile) throws Exception {
    String harmless = "UPDATE child SET a = a WHERE 0";
    makeKnown(read, harmless);
    // The text of the change is known as well, without having changed anything for good.
    for (int i = 0; i < 2; i++) {
      TestTransaction undone = cluster.begin(bob);
      undone.step("SAVEPOINT s");
      undone.step(meanwhile);
      undone.step("ROLLBACK TO s");
      undone.commit();
      cluster.deliverAll();
    }

    assertLost(readAndWrite(read, meanwhile));
  }

  /** The bound value chooses the partial index, which the plan without values does not use. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void changeOfAPartialIndexIsNoticedWithAndWithoutARestart(boolean restart) throws Exception {
    cluster.execute(
        alice,
        "CREATE TABLE job(id INTEGER PRIMARY KEY, state TEXT, rank INTEGER, body TEXT)",
        "CREATE INDEX by_state ON job(state)",
        "CREATE INDEX open_by_rank ON job(state, rank) WHERE state = 'open'",
        "INSERT INTO job VALUES (1, 'open', 1, ''), (2, 'open', 2, '')");
    for (int i = 0; i < 3; i++) {
      assertThat(takeFirstJobWhileItGetsRank(1)).isEqualTo(Done.INSTANCE);
    }
    if (restart) {
      cluster.follower.reopen();
    }

    assertLost(takeFirstJobWhileItGetsRank(9));
  }

  private CommandResult takeFirstJobWhileItGetsRank(int rank) throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.step("SELECT id FROM job WHERE state = ? LIMIT 1", "open");
    transaction.step("INSERT INTO target VALUES (1)");
    cluster.propose(
        TestReplica.execute(
            bob,
            cluster.nextSequence(bob),
            List.of(TestReplica.statement("UPDATE job SET rank = ? WHERE id = 1", (long) rank))));
    transaction.commit();
    cluster.deliverAll();
    return transaction.committed();
  }

  @Test
  void valueThatIsNotReadMayChange() throws Exception {
    String read = "SELECT a FROM setting INDEXED BY setting_a";
    String meanwhile = "UPDATE setting SET b = b || 'x'";
    makeKnown(read, meanwhile);

    assertThat(readAndWrite(read, meanwhile)).isEqualTo(Done.INSTANCE);
  }

  @Test
  void whatTheScriptItselfHasWrittenIsRead() throws Exception {
    for (int i = 0; i < 3; i++) {
      TestTransaction transaction = cluster.begin(alice);
      // Counts the same whatever the source holds; what follows tells the difference.
      transaction.step("UPDATE setting SET a = (SELECT sum(a) FROM child)");
      transaction.step(READ);
      cluster.propose(
          TestReplica.execute(bob, cluster.nextSequence(bob), "UPDATE child SET a = a + 1"));
      transaction.commit();
      cluster.deliverAll();
      assertLost(transaction.committed());
    }
  }

  @Test
  void nothingStandsOnAProposalThatComesToNothing() throws Exception {
    String update = "UPDATE setting SET a = a + 1";
    makeKnown(READ, "UPDATE child SET a = a + 1");
    TestTransaction first = cluster.begin(bob);
    first.step(update);
    first.commit();
    TestTransaction second = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    second.step(READ);
    second.step("INSERT INTO target VALUES (1)");
    second.commit();

    cluster.fail(1);
    cluster.deliverAll();

    assertThat(second.committed()).isEqualTo(CommandResult.Done.INSTANCE);
  }

  @Test
  void numbersOfStatementsStayTheSame() throws Exception {
    makeKnown(READ, "UPDATE child SET a = a + 1");
    TestTransaction transaction = cluster.begin(alice);
    transaction.step(READ);
    transaction.step("INSERT INTO target VALUES (random())");
    transaction.step("SELECT a FROM target ORDER BY rowid DESC LIMIT 1");
    cluster.propose(
        TestReplica.execute(bob, cluster.nextSequence(bob), "UPDATE child SET a = a + 1"));
    transaction.commit();
    cluster.deliverAll();

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
  }

  /** The second statement of the text fails when it runs: the third one is never executed. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void numbersOfStatementsStayTheSameBehindATextOfWhichOneFailed(boolean elsewhere)
      throws Exception {
    cluster.execute(alice, "CREATE TABLE token(id INTEGER PRIMARY KEY, v DEFAULT (random()))");
    for (int i = 0; i < 4; i++) {
      TestTransaction transaction = cluster.begin(alice);
      transaction.stepOfSeveral("SELECT 1", "SELECT json_extract('not json', '$.a')", "SELECT 2");
      transaction.step("INSERT INTO token(id) VALUES (" + i + ") RETURNING v");
      if (elsewhere) {
        cluster.propose(
            TestReplica.execute(bob, cluster.nextSequence(bob), "UPDATE child SET a = a + 1"));
      }
      transaction.commit();
      cluster.deliverAll();
      assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
      cluster.assertEqual();
    }
  }

  /** Without foreign keys a text changes fewer tables; that must not be remembered of it. */
  @Test
  void whatACascadeHasChangedIsNoticedAlsoAfterATransactionWithoutForeignKeys() throws Exception {
    String read = "SELECT count(*) FROM child";
    String delete = "DELETE FROM parent WHERE id = 3";
    makeKnown(read, "UPDATE setting SET a = a");
    for (int i = 0; i < 3; i++) {
      TestTransaction without = cluster.beginWithoutForeignKeys(alice);
      without.step("SELECT count(*) FROM setting");
      without.step("INSERT INTO target VALUES (1)");
      cluster.propose(TestReplica.execute(bob, cluster.nextSequence(bob), delete));
      without.commit();
      cluster.deliverAll();
      assertThat(without.committed()).isEqualTo(Done.INSTANCE);
    }
    cluster.execute(bob, "INSERT INTO parent VALUES (3)");
    cluster.execute(bob, "INSERT INTO child VALUES (3, 7, 3)");

    assertLost(readAndWrite(read, delete));
  }
}
