package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.DATABASE;
import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static dev.lockstep.server.apply.TestReplica.open;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.apply.TestReplica.Waiter;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.NewerFormatException;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.RandomKey;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The format that a cluster has agreed on, with versions of the product that read 1 and 2. */
final class ReplicaFormatTest {
  private static final RaiseFormat RAISE = new RaiseFormat(DATABASE, 2);

  @TempDir private Path directory;
  private TestReplica test;

  @BeforeEach
  void openNextVersion() {
    test = new TestReplica(directory.resolve("state"));
    reopenReading(2);
    test.apply(open(SESSION), execute(1, "CREATE TABLE t(v)"));
  }

  @AfterEach
  void close() {
    test.close();
  }

  private void reopenReading(int formatMax) {
    test.formatMax = formatMax;
    test.reopen();
  }

  /** An entry that only format 2 has. */
  private static byte[] newEntry(long sequence) {
    byte[] entry = execute(sequence, "INSERT INTO t VALUES ('new')").encode();
    entry[0] = 2;
    return entry;
  }

  private Waiter feed(byte[] entry) {
    Waiter waiter = new Waiter(entry);
    test.replica.apply(
        List.of(new CommittedEntry(test.index + 1, test.term, entry, waiter)).iterator());
    test.index++;
    return waiter;
  }

  @Test
  void whatIsNewIsRefusedUntilTheClusterHasAgreedOnIt() throws Exception {
    assertThat(test.replica.format()).isEqualTo(1);
    assertThat(test.replica.refusal(execute(2, "DELETE FROM t").encode())).isEmpty();
    assertThat(test.replica.refusal(newEntry(2)))
        .hasValueSatisfying(why ->
            assertThat(why)
                .startsWith("this needs format 2, and the cluster has agreed on format 1: it")
                .contains("available when all members run a version that reads format 2"));

    test.applyOne(RAISE);

    assertThat(test.replica.format()).isEqualTo(2);
    assertThat(test.replica.refusal(newEntry(2))).isEmpty();
    feed(newEntry(2)).result();
    assertThat(test.query("SELECT v FROM t")).containsExactly("new");
    test.reopen();
    assertThat(test.replica.format()).isEqualTo(2);
  }

  @Test
  void oldEntriesFindNoFunctionThatTheirVersionLacked() throws Exception {
    test.apply(
        execute(2, "CREATE TABLE s(next_val INT, increment_by INT)"),
        execute(3, "INSERT INTO s VALUES (7, 1)"));
    byte[] old = execute(4, "INSERT INTO t VALUES (nextval('s'))").encode();
    old[0] = 1;
    assertThat(feed(old).result())
        .isInstanceOfSatisfying(
            CommandResult.Failed.class, failed -> assertThat(failed.sqlState()).isEqualTo("42883"));

    test.applyOne(RAISE);
    feed(execute(5, "INSERT INTO t VALUES (nextval('s'))").encode());
    test.reopen();
    feed(execute(6, "INSERT INTO t VALUES (nextval('s'))").encode());
    assertThat(test.query("SELECT v FROM t")).containsExactly("7", "8");
  }

  /** Returns the random number that a statement draws with the seed 42 and the clock 1,000. */
  private String drawn(long sequence) throws Exception {
    test.applyOne(
        new ExecuteCommand(
            DATABASE,
            SESSION,
            sequence,
            1_000,
            42,
            false,
            List.of(TestReplica.statement("INSERT INTO t VALUES (random())"))));
    return test.query("SELECT v FROM t ORDER BY rowid DESC LIMIT 1").get(0);
  }

  @Test
  void randomNumbersComeFromTheKeyThatComesWithTheFormat() throws Exception {
    String before = drawn(2);
    RandomKey key = new RandomKey(new byte[RandomKey.BYTES]);
    test.apply(
        execute(3, "INSERT INTO t VALUES ('before')"),
        new RaiseFormat(DATABASE, 2, key),
        execute(4, "INSERT INTO t VALUES ('behind')"));
    String after = drawn(5);

    // Stored logs depend on these numbers, so they must never change.
    assertThat(before).isEqualTo("6332618229526065668");
    assertThat(after).isEqualTo("8483070185568224659");

    test.apply(new RaiseFormat(DATABASE, 2, RandomKey.draw()));
    assertThat(drawn(6)).as("the first key stays").isEqualTo(after);
    test.reopen();
    assertThat(drawn(7)).isEqualTo(after);
  }

  @Test
  void keyBelongsToTheSnapshotAndToNobodyElse() throws Exception {
    test.applyOne(new RaiseFormat(DATABASE, 2, RandomKey.draw()));
    Path snapshot = directory.resolve("snapshot");
    test.replica.snapshots().copyState(snapshot, () -> true);
    String here = drawn(2);
    try (TestReplica other = new TestReplica(directory.resolve("other"))) {
      other.replica.loadSnapshot(snapshot, test.index - 1, test.term);
      other.index = test.index - 1;
      TestReplica mine = test;
      test = other;
      try {
        assertThat(drawn(2)).isEqualTo(here);
      } finally {
        test = mine;
      }
    }
    assertThat(new RaiseFormat(DATABASE, 2, RandomKey.draw()).toString()).contains("a secret");
    try (StatementAnalyzer analyzer = StatementAnalyzer.open(test.replica.currentFile())) {
      assertThatThrownBy(() -> analyzer.analyze("SELECT key FROM sqlite_lockstep_random"))
          .isInstanceOfSatisfying(
              StatementException.class, e -> assertThat(e.error().sqlState()).isEqualTo("42501"));
    }
  }

  @Test
  void agreedFormatNeverGoesDown() {
    test.apply(RAISE, new RaiseFormat(DATABASE, 1));

    assertThat(test.replica.format()).isEqualTo(2);
  }

  @Test
  void olderVersionStopsBeforeTheEntryAndTheNextOneGoesOn() throws Exception {
    reopenReading(1);
    long applied = test.replica.appliedIndex();

    assertThatThrownBy(() -> feed(RAISE.encode())).isInstanceOf(ReplicaFault.class);

    assertThat(test.replica.fault())
        .contains(
            "the entry at index 3 cannot be read: the log from here on is of format 2, and this"
                + " Lockstep reads up to format 1: it needs a newer version, such as the one that"
                + " made it");
    assertThat(test.replica.appliedIndex()).isEqualTo(applied);
    assertThat(test.query("SELECT format FROM sqlite_lockstep_state")).containsExactly("1");

    reopenReading(2);
    feed(RAISE.encode()).result();
    assertThat(test.replica.format()).isEqualTo(2);
  }

  @Test
  void olderVersionDoesNotOpenTheState() {
    test.applyOne(RAISE);

    assertThatThrownBy(() -> reopenReading(1))
        .isInstanceOf(NewerFormatException.class)
        .hasMessageContaining("is of format 2, and this Lockstep reads up to format 1");
  }

  @Test
  void snapshotBringsTheFormatAndIsRefusedByAnOlderVersion() throws Exception {
    test.applyOne(RAISE);
    Path snapshot = directory.resolve("snapshot");
    test.replica.snapshots().copyState(snapshot, () -> true);
    try (TestReplica other = new TestReplica(directory.resolve("other"))) {
      other.formatMax = 1;
      other.reopen();
      assertThatThrownBy(() -> other.replica.loadSnapshot(snapshot, test.index, test.term))
          .isInstanceOf(NewerFormatException.class);
      assertThat(other.replica.appliedIndex()).isZero();
      assertThat(other.replica.fault().orElseThrow()).contains("is of format 2");

      other.formatMax = 2;
      other.reopen();
      other.replica.loadSnapshot(snapshot, test.index, test.term);

      assertThat(other.replica.format()).isEqualTo(2);
      assertThat(other.dump()).isEqualTo(test.dump());
    }
  }
}
