package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static dev.lockstep.server.apply.TestReplica.open;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.state.ApplyingMark;
import dev.lockstep.server.state.SkippedEntries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries that no node survives. */
final class SkippedEntryTest {
  @TempDir private Path directory;

  @Test
  void skippedEntryIsRecordedAsFailedAndTheOthersOfItsBatchTakeEffect() throws Exception {
    Path state = directory.resolve("state");
    try (TestReplica test = new TestReplica(state)) {
      test.apply(open(SESSION), execute(1, "CREATE TABLE t(v)"));
      SkippedEntries.add(state, 4);
      SkippedEntries.add(state, 90);
      test.reopen();

      // Of the former format, which has no budget: it would never end.
      List<CommandResult> results =
          test.apply(
              execute(2, "INSERT INTO t VALUES (2)"),
              execute(
                  3,
                  "INSERT INTO t SELECT count(*) FROM (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL"
                      + " SELECT x + 1 FROM i) SELECT x FROM i)"),
              execute(4, "INSERT INTO t VALUES (4)"));

      assertThat(results.get(1))
          .isInstanceOfSatisfying(
              Failed.class, failed -> assertThat(failed.sqlState()).isEqualTo("58000"));
      assertThat(results.get(2)).isInstanceOf(Executed.class);
      assertThat(test.query("SELECT v FROM t")).containsExactly("2", "4");
      assertThat(ApplyingMark.read(state)).isZero();
    }
  }

  @Test
  void entryInProgressIsKnownWhenTheProcessIsGone() throws Exception {
    Path state = directory.resolve("state");
    assertThat(ApplyingMark.read(state)).isZero();

    try (ApplyingMark mark = ApplyingMark.open(state)) {
      mark.set(7);
    }

    assertThat(ApplyingMark.read(state)).isEqualTo(7);
  }

  @Test
  void nodeThatStopsInOrderLeavesNothingBesideItsState() throws Exception {
    Path state = directory.resolve("state");
    try (TestReplica test = new TestReplica(state)) {
      test.apply(open(SESSION), execute(1, "CREATE TABLE t(v)"));
    }

    try (Stream<Path> left = Files.list(directory)) {
      assertThat(left).containsExactly(state);
    }
  }

  @Test
  void nodeThatDiesOfAnEntryAgainAndAgainDoesNotApplyItForEver() throws Exception {
    Path state = directory.resolve("state");
    try (TestReplica test = new TestReplica(state)) {
      test.apply(open(SESSION), execute(1, "CREATE TABLE t(v)"));
      for (int i = 1; i < 10; i++) {
        die(test, 3);
        assertThat(test.replica.fault()).isEmpty();
      }

      die(test, 3);

      assertThat(test.replica.fault())
          .hasValueSatisfying(
              fault -> assertThat(fault).contains("recover --data DIR --skip-entry 3"));
      assertThat(test.replica.isTrusted()).isFalse();
      assertThat(ApplyingMark.read(state)).isEqualTo(3);

      SkippedEntries.add(state, 3);
      test.reopen();
      test.replica.opening();
      assertThat(test.applyOne(execute(2, "INSERT INTO t VALUES (2)"))).isInstanceOf(Failed.class);
      assertThat(test.applyOne(execute(3, "INSERT INTO t VALUES (3)")))
          .isInstanceOf(Executed.class);
      test.reopen();
      assertThat(ApplyingMark.read(state)).isZero();
    }
  }

  private static void die(TestReplica test, long applying) throws Exception {
    test.replica.close();
    try (ApplyingMark mark = ApplyingMark.open(test.directory)) {
      mark.set(applying);
    }
    test.reopen();
    test.replica.opening();
  }

  @Test
  void nobodyDiesOfAnEntryWhoWasAskedToStopOrWhoseMachineFailed() throws Exception {
    try (ApplyingMark mark = ApplyingMark.open(directory.resolve("state"))) {
      mark.takeOver(6, 1);
      mark.set(7);
      mark.takeOver(6, 1);
      assertThat(mark.deaths()).isEqualTo(1);

      mark.set(7);
      mark.stopping(true);
      mark.takeOver(6, 1);
      assertThat(mark.deaths()).isEqualTo(1);
      assertThat(mark.unfinished()).isEqualTo(7);

      mark.set(7);
      mark.takeOver(6, 2);
      assertThat(mark.deaths()).isEqualTo(1);

      // One that was applied, or another one, begins anew.
      mark.set(8);
      mark.takeOver(7, 2);
      assertThat(mark.deaths()).isEqualTo(1);
      mark.takeOver(8, 2);
      assertThat(mark.deaths()).isZero();
    }
  }
}
