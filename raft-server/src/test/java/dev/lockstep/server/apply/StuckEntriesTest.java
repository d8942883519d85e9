package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.DATABASE;
import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.backup.Archive;
import dev.lockstep.server.backup.ArchiveOptions;
import dev.lockstep.server.backup.FileFetcher;
import dev.lockstep.server.backup.PointInTime;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.SetMembers;
import dev.lockstep.server.command.VoidedWrite;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.state.ApplyingMark;
import dev.lockstep.server.state.CommitDoubt;
import dev.lockstep.server.state.SkippedEntries;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.failure.NoHeapException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.Function;

/** A real replica whose only peer is scripted. Only Linux tells a restart from a reboot. */
@EnabledOnOs(OS.LINUX)
final class StuckEntriesTest {
  private static final String FATAL =
      "INSERT OR IGNORE INTO t VALUES (~(1 << 63), 'a'), (NULL, 'b')";
  private static final String HARMLESS = "INSERT INTO t (v) VALUES ('c')";

  /** The index of the first entry of each test. */
  private static final long NEXT = 5;

  @TempDir private Path directory;
  private TestReplica test;

  /** The peer's next answers. When they run out, the log closes. */
  private final Deque<VoidReport> answers = new ArrayDeque<>();

  @BeforeEach
  void open() {
    test = new TestReplica(directory.resolve("state"));
    connect("n1", 0);
    test.apply(
        new RaiseFormat(DATABASE, FirstFormat.VOIDED_WRITES),
        new SetMembers(DATABASE, "id", List.of(member("n1"), member("n2"))),
        TestReplica.open(SESSION),
        execute(
            1,
            "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, v UNIQUE)",
            "INSERT INTO t (v) VALUES ('a')"));
  }

  @AfterEach
  void close() {
    test.close();
  }

  @Test
  void onlyTheFailingEntryOfABatchIsVoidedAndItsRetryGetsTheSameError() throws Exception {
    answers.add(promising(NEXT + 1));

    List<CommandResult> results =
        test.apply(
            execute(2, HARMLESS),
            execute(3, FATAL),
            execute(3, FATAL),
            execute(4, "INSERT INTO t (v) VALUES ('d')"));

    assertThat(results.subList(1, 3)).containsOnly(VoidedWrite.RESULT);
    assertThat(test.query("SELECT id || v FROM t ORDER BY id")).containsExactly("1a", "2c", "3d");
  }

  @Test
  void promiseBindsAfterARestartUntilAnotherMemberHasAppliedTheEntry() throws Exception {
    die(2);
    answers.add(new VoidReport("n2", "n2", NEXT - 1, NEXT, 0, new TreeSet<>()));
    assertUndecided(HARMLESS);
    test.close();
    Files.delete(directory.resolve("state.applying"));
    restart();

    assertUndecided(HARMLESS);

    restart();
    answers.add(past());
    assertThat(test.applyOne(execute(2, HARMLESS))).isInstanceOf(CommandResult.Executed.class);
  }

  @Test
  void oneDeathIsNotBlamedOnTheEntry() throws Exception {
    die(1);
    assertThat(test.applyOne(execute(2, HARMLESS))).isInstanceOf(CommandResult.Executed.class);
  }

  @Test
  void nodeThatKeepsDyingOfWhatAnotherHasAppliedAsksForACopy() throws Exception {
    die(FailingEntry.DEATHS_MAX);
    answers.add(past());

    test.replica.apply(List.of(entry(NEXT, execute(2, HARMLESS))).iterator());

    assertThat(test.replica.condemnation().orElseThrow()).contains("VALUES (?)");
    assertThat(directory.resolve("state.doubt")).doesNotExist();
  }

  @Test
  void rebootedNodePromisesNothingAndAnOperatorCanSkip() throws Exception {
    CommitDoubt.forget(test.directory);
    restart();
    answers.add(promising(NEXT));
    assertUndecided(FATAL);

    SkippedEntries.add(test.directory, NEXT);
    restart();
    assertThat(test.applyOne(execute(2, FATAL))).isEqualTo(VoidedWrite.RESULT);
  }

  @Test
  void promiseOfAnotherDataDirectoryDoesNotCount() {
    answers.add(new VoidReport("n2", "other", NEXT - 1, NEXT, NEXT, new TreeSet<>()));
    assertUndecided(FATAL);
  }

  @Test
  void vacuumIsNotVoidedAfterADeath() throws Exception {
    die(2);
    answers.add(promising(NEXT));
    assertUndecided("VACUUM");
  }

  @Test
  void newMemberDoesNotRunAVoidedEntryThatWouldSucceed() {
    test.reopen();
    connect("new", 0);
    answers.add(past(NEXT));
    assertThat(test.applyOne(execute(2, HARMLESS))).isEqualTo(VoidedWrite.RESULT);
  }

  @Test
  void newMemberNeedsNoPeerUntilTheFormatAllowsVoiding() {
    test.close();
    test = new TestReplica(directory.resolve("older"));
    connect("new", 0);

    assertThatThrownBy(() ->
            test.apply(
                TestReplica.open(SESSION),
                execute(1, "CREATE TABLE t (v)"),
                new RaiseFormat(DATABASE, FirstFormat.VOIDED_WRITES),
                execute(2, HARMLESS)))
        .isInstanceOf(ApplyAbandoned.class);

    assertThat(test.replica.appliedIndex()).isEqualTo(3);
  }

  @Test
  void lastingLackOfMemoryVoidsTheEntry() {
    test.replica.addListener(
        new ReplicaListener() {
          @Override
          public void applying(CommittedEntry entry, Command command) {
            try {
              Function.create(
                  test.replica.access().connection().writer().connection(),
                  "greedy",
                  new Function() {
                    @Override
                    protected void xFunc() throws SQLException {
                      throw NoHeapException.INSTANCE;
                    }
                  });
            } catch (SQLException e) {
              throw new AssertionError(e);
            }
          }
        });
    answers.add(promising(NEXT));
    assertThat(test.applyOne(execute(2, "INSERT INTO t (v) VALUES (greedy())")))
        .isEqualTo(VoidedWrite.RESULT);
  }

  @Test
  void entryThatMeetsABugOnAllMembersIsVoided() throws Exception {
    plantBug(NEXT + 1, () -> !answers.isEmpty());
    answers.add(promising(NEXT + 1));

    List<CommandResult> results =
        test.apply(
            execute(2, HARMLESS),
            execute(3, "INSERT INTO t (v) VALUES ('bug')"),
            execute(4, "INSERT INTO t (v) VALUES ('d')"));

    assertThat(results.get(1)).isEqualTo(VoidedWrite.RESULT);
    assertThat(test.query("SELECT id || v FROM t ORDER BY id")).containsExactly("1a", "2c", "3d");
  }

  @Test
  void bugThatAnotherMemberDoesNotMeetStopsThisOne() {
    plantBug(NEXT, () -> true);
    answers.add(past());

    assertThatThrownBy(() -> test.applyOne(execute(2, HARMLESS)))
        .isInstanceOf(NullPointerException.class);
    assertThat(answers).isEmpty();
    assertThat(test.replica.appliedIndex()).isEqualTo(NEXT - 1);
  }

  /** Breaks the open connection's runner before each batch with this entry. */
  private void plantBug(long index, BooleanSupplier active) {
    test.replica.addListener(
        new ReplicaListener() {
          @Override
          public void applying(CommittedEntry entry, Command command) {
            if (entry.index() == index && active.getAsBoolean()) {
              try {
                Field statements = ScriptRunner.class.getDeclaredField("statements");
                statements.setAccessible(true);
                statements.set(test.replica.access().runner(), null);
              } catch (ReflectiveOperationException e) {
                throw new LinkageError("the bug cannot be planted", e);
              }
            }
          }
        });
  }

  @Test
  void restoreToTheVoidedEntryDoesNotRunIt() throws Exception {
    Path place = directory.resolve("archive");
    die(2);
    List<CommittedEntry> log =
        List.of(entry(NEXT - 1, execute(1, "SELECT 1")), entry(NEXT, execute(2, HARMLESS)));
    try (Archive archive =
        Archive.open(
            test.replica,
            ArchiveOptions.of(place.toString(), 86_400_000, 7),
            TestReplica.CLUSTER,
            DATABASE,
            "n1",
            "3",
            "1")) {
      assertThatThrownBy(() -> archive.stateMachine().apply(log.iterator()))
          .isInstanceOf(ApplyAbandoned.class);
      test.replica.opening();
      await().atMost(Duration.ofMinutes(3)).until(() -> hasBase(archive));
      answers.add(promising(NEXT));
      archive.stateMachine().apply(log.iterator());
    }

    Path file = directory.resolve("restored.db");
    PointInTime restore =
        new PointInTime(place, FileFetcher.NONE, PointInTime.Target.index(NEXT), state -> {});

    assertThat(restore.run(restore.bases(), file)).isEqualTo(test.replica.applied());
    assertThat(TestReplica.dump(file)).isEqualTo(test.dump());
    assertThat(test.query("SELECT v FROM t")).containsExactly("a");
  }

  private static boolean hasBase(Archive archive) {
    Map<String, String> status = new HashMap<>();
    archive.describe(status);
    return !status.get("archive.base.index").isEmpty();
  }

  private void assertUndecided(String sql) {
    assertThatThrownBy(() -> test.applyOne(execute(2, sql))).isInstanceOf(ApplyAbandoned.class);
    assertThat(test.replica.appliedIndex()).isEqualTo(NEXT - 1);
  }

  private void die(int times) throws IOException {
    for (int i = 0; i < times; i++) {
      test.replica.close();
      try (ApplyingMark mark = ApplyingMark.open(test.directory)) {
        mark.set(NEXT);
      }
      restart();
    }
  }

  private void restart() {
    test.reopen();
    test.index = NEXT - 1;
    connect("n1", NEXT);
  }

  private void connect(String self, long lastIndex) {
    test.replica.stuckEntries().connect(new ScriptedPeers(self));
    test.replica.stuckEntries().logOpened(lastIndex, 0);
  }

  private static CommittedEntry entry(long index, Command command) {
    return new CommittedEntry(index, 1, command.encode(), null);
  }

  private static ClusterMember member(String id) {
    return new ClusterMember(id, id, 1, 2, ClusterMember.Role.VOTER, id);
  }

  private static VoidReport promising(long index) {
    return new VoidReport("n2", "n2", index - 1, index, index, new TreeSet<>());
  }

  private static VoidReport past(Long... voided) {
    return new VoidReport("n2", "n2", NEXT, 0, 0, new TreeSet<>(List.of(voided)));
  }

  private final class ScriptedPeers implements ReplicaPeers {
    private final String self;

    ScriptedPeers(String self) {
      this.self = self;
    }

    @Override
    public boolean isSelf(ClusterMember member) {
      return member.id().equals(self);
    }

    @Override
    public boolean hasJoined() {
      return self.equals("new");
    }

    @Override
    public List<VoidReport> ask() {
      if (answers.isEmpty()) {
        throw new ApplyAbandoned();
      }
      return List.of(answers.remove());
    }

    @Override
    public String withoutLiterals(String sql) {
      return StatementStatistics.withoutLiterals(sql);
    }

    @Override
    public void compactLog() {}
  }
}
