package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.transaction.state.TransactionMode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQLite's documented way to rebuild a table that others refer to needs foreign keys off. */
final class ForeignKeysOffTest {
  private static final String DEFER = "PRAGMA defer_foreign_keys = ON";
  private static final String[] REBUILD = {
    "CREATE TABLE newer(id INTEGER PRIMARY KEY, name TEXT, country TEXT)",
    "INSERT INTO newer SELECT id, name, NULL FROM artist",
    "DROP TABLE artist",
    "ALTER TABLE newer RENAME TO artist"
  };

  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    cluster.execute(
        alice,
        "CREATE TABLE artist(id INTEGER PRIMARY KEY, name TEXT)",
        "CREATE TABLE album(id INTEGER PRIMARY KEY,"
            + " artist INTEGER REFERENCES artist ON DELETE CASCADE)");
    cluster.execute(alice, "INSERT INTO artist VALUES (1, 'Nina'), (2, 'Miles')");
    cluster.execute(alice, "INSERT INTO album VALUES (10, 1), (20, 2), (21, 2)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void assertRebuilt() throws Exception {
    assertThat(cluster.leader.query("SELECT id FROM album")).containsExactly("10", "20", "21");
    assertThat(cluster.leader.query("SELECT country IS NULL FROM artist")).hasSize(2);
    // Whatever comes later is checked again.
    CommandResult orphan = cluster.execute(bob, "INSERT INTO album VALUES (30, 3)");
    assertThat(orphan).isInstanceOf(Failed.class);
    assertThat(((Failed) orphan).sqlState()).isEqualTo("23503");
    cluster.execute(bob, "DELETE FROM artist WHERE id = 2");
    assertThat(cluster.leader.query("SELECT id FROM album")).containsExactly("10");
    cluster.assertEqual();
  }

  @Test
  void commandKeepsTheChildrenOfTheTableThatItRebuilds() throws Exception {
    ExecuteCommand plain = TestReplica.execute(alice, cluster.nextSequence(alice), REBUILD);
    ExecuteCommand command =
        new ExecuteCommand(
            plain.database(),
            plain.session(),
            plain.sequence(),
            plain.clockMillis(),
            plain.seed(),
            false,
            false,
            0,
            false,
            plain.statements());
    assertThat(command.entryFormat()).isEqualTo(2);
    assertThat(Command.decode(command.encode())).isEqualTo(command);
    assertThat(cluster.apply(command)).isInstanceOf(CommandResult.Executed.class);

    assertRebuilt();
  }

  @Test
  void transactionKeepsTheChildrenBesideOthersThatAreProposed() throws Exception {
    TestTransaction proposed = cluster.begin(bob);
    proposed.step("INSERT INTO album VALUES (22, 2)");
    proposed.commit();
    TestTransaction rebuild = cluster.beginWithoutForeignKeys(alice);
    rebuild.send(REBUILD[0]);
    cluster.deliverAll();
    rebuild.answer();
    for (String sql : List.of(REBUILD).subList(1, REBUILD.length)) {
      rebuild.step(sql);
    }
    TestTransaction other = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    other.step("DELETE FROM album WHERE id = 22");
    other.commit();
    cluster.deliverAll();
    rebuild.step("SELECT count(*) FROM newer");
    rebuild.commit();

    cluster.deliverAll();
    assertThat(other.committed()).isEqualTo(Done.INSTANCE);
    assertThat(rebuild.committed()).isEqualTo(Done.INSTANCE);
    assertRebuilt();
  }

  @Test
  void nobodyStandsOnATransactionWithoutForeignKeys() throws Exception {
    TestTransaction rebuild = cluster.beginWithoutForeignKeys(alice);
    rebuild.step("DELETE FROM artist WHERE id = 1");
    rebuild.commit();
    TestTransaction other = cluster.begin(bob, TransactionMode.OPTIMISTIC);
    other.step("UPDATE artist SET name = 'Miles Davis' WHERE id = 2");
    other.commit();
    cluster.deliverAll();

    assertThat(rebuild.committed()).isEqualTo(Done.INSTANCE);
    assertThat(other.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.leader.query("SELECT id FROM album")).containsExactly("10", "20", "21");
    cluster.assertEqual();
  }

  private CommandResult deferred(String... statements) {
    return cluster.execute(
        alice, Stream.concat(Stream.of(DEFER), Stream.of(statements)).toArray(String[]::new));
  }

  @Test
  void rebuildWithDeferredKeysIsRefusedWhereItLosesChildren() throws Exception {
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, 2));

    Failed refusal = (Failed) deferred(REBUILD);

    assertThat(refusal.sqlState()).isEqualTo("23503");
    assertThat(refusal.message()).contains("DROP TABLE artist", "foreign_keys = OFF");
    assertThat(cluster.leader.query("SELECT id FROM album")).hasSize(3);
    cluster.assertEqual();

    TestTransaction rebuild = cluster.begin(alice);
    for (String sql : List.of(DEFER, REBUILD[0], REBUILD[1], REBUILD[2])) {
      assertThat(rebuild.step(sql)).isInstanceOf(CommandResult.Executed.class);
    }
    assertThat(((Failed) rebuild.step(REBUILD[3])).message()).isEqualTo(refusal.message());
  }

  @Test
  void deferredKeysAllowARebuildWithoutChildrenAndDroppingEverything() throws Exception {
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, 2));
    cluster.execute(alice, "DELETE FROM album");
    assertThat(deferred(REBUILD)).isInstanceOf(CommandResult.Executed.class);
    // After a failed statement, setting the session's changes() again writes rows of its own.
    TestTransaction again = cluster.begin(alice);
    again.stepOfSeveral(DEFER, REBUILD[0], REBUILD[1]);
    assertThat(again.step(REBUILD[1])).isInstanceOf(Failed.class);
    assertThat(again.stepOfSeveral(REBUILD[2], REBUILD[3]))
        .isInstanceOf(CommandResult.Executed.class);
    again.commit();
    cluster.deliverAll();

    cluster.execute(alice, "INSERT INTO album VALUES (10, 1)");
    assertThat(deferred("DROP TABLE artist", "DROP TABLE album"))
        .isInstanceOf(CommandResult.Executed.class);
    cluster.assertEqual();
  }

  @Test
  void rebuildWithDeferredKeysInALogOfFormatOneIsAppliedAsBefore() throws Exception {
    assertThat(deferred(REBUILD)).isInstanceOf(CommandResult.Executed.class);
    assertThat(cluster.leader.query("SELECT id FROM album")).isEmpty();
  }

  @Test
  void scriptOfFormatOneIsReadAsBefore() {
    List<TransactionCommand.Step> steps =
        List.of(
            new TransactionCommand.Step(List.of(TestReplica.statement("SELECT 1")), Digest.ZERO));
    TransactionCommand enforced = new TransactionCommand("shop", alice, 1, 2, 3, 4, steps);
    TransactionCommand off = new TransactionCommand("shop", alice, 1, 2, 3, 4, 0, false, steps);
    assertThat(enforced.entryFormat()).isEqualTo(1);
    assertThat(off.entryFormat()).isEqualTo(2);
    assertThat(Command.decode(enforced.encode())).isEqualTo(enforced);
    assertThat(Command.decode(off.encode())).isEqualTo(off);
  }
}
