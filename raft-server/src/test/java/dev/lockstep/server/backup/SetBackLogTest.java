package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.History;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.PointInTime.Target;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.store.DirectoryStore;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two logs share the entries 1 and 2. After those they have the same terms, but other commands. */
final class SetBackLogTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final long OLD = 1_000_000;
  private static final long NEW = 2_000_000;

  @TempDir Path directory;
  private boolean stored;
  private int runs;
  private final List<String> notices = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shorterLogBeginsAnewAndTheOldArchiveStaysRestorable(boolean inStore) throws Exception {
    stored = inStore;
    archive("n1", OLD, 9);
    Instant before = ArchiveMark.read(node("n1"), ArchiveMark.HEARTBEAT).orElseThrow().time();

    try (Node node = new Node("n1", NEW)) {
      node.apply(4);
      node.awaitBase(4);
      assertThat(node.status().get("archive.abandoned")).endsWith("/n1");
      assertThat(node.status().get("archive.directory")).endsWith("/n1.2");
      node.apply(5);
    }

    assertThat(restore(Target.LATEST).clockMillis()).isEqualTo(NEW + 5);
    assertThat(restore(Target.time(before)).clockMillis()).isEqualTo(OLD + 9);
    assertThat(restore(Target.LATEST, "abandoned-1").clockMillis()).isEqualTo(OLD + 9);
  }

  @ParameterizedTest
  @ValueSource(longs = {5, 8})
  void logThatHasReachedTheEndOfTheArchiveBeginsAnew(long last) throws Exception {
    archive("n1", OLD, 5);
    archive("n1", NEW, last);

    assertThat(node("n1").resolve(ArchiveMark.ABANDONED)).exists();
    assertThat(restore(Target.LATEST).clockMillis()).isEqualTo(NEW + last);
    assertThat(restore(Target.LATEST, "abandoned-1").clockMillis()).isEqualTo(OLD + 5);
  }

  @Test
  void baseBackupWithoutEntriesIsComparedToo() throws Exception {
    archive("n1", OLD, 5);
    for (Path segment : ArchiveDirectory.segments(node("n1"))) {
      Files.delete(segment);
    }
    archive("n1", NEW, 8);

    assertThat(node("n1").resolve(ArchiveMark.ABANDONED)).exists();
  }

  @Test
  void restartContinuesTheNewDirectoryAndASecondSetBackLeavesIt() throws Exception {
    archive("n1", OLD, 9);
    archive("n1", NEW, 4);
    try (Node node = new Node("n1", NEW)) {
      node.apply(6);
      node.awaitBase(4);
      assertThat(node.status()).doesNotContainKey("archive.abandoned");
    }
    assertThat(node("n1.3")).doesNotExist();

    archive("n1", 2 * NEW, 3);

    assertThat(restore(Target.LATEST).clockMillis()).isEqualTo(2 * NEW + 3);
    assertThat(restore(Target.LATEST, "abandoned-2").clockMillis()).isEqualTo(NEW + 6);
  }

  @Test
  void nodeThatIsMerelyBehindItsArchiveWaitsAndContinuesIt() throws Exception {
    archive("n1", OLD, 5);
    try (Node node = new Node("n1", OLD)) {
      node.log.hasLeader(false);
      node.apply(3);
    }
    try (Node node = new Node("n1", OLD)) {
      node.apply(7);
    }

    assertThat(node("n1.2")).doesNotExist();
    assertThat(restore(Target.LATEST).index()).isEqualTo(7);
  }

  @Test
  void endThatTheLogHasDroppedGetsANewBaseBackup() throws Exception {
    archive("n1", OLD, 5);
    try (Node node = new Node("n1", NEW)) {
      node.log.dropBefore(7);
      node.replica.apply(LongStream.rangeClosed(1, 8).mapToObj(node.entries).iterator());
      node.archive.stateMachine().beginSnapshot().close();
      node.apply(8);
      node.awaitBase(8);
    }

    assertThat(restore(Target.LATEST).clockMillis()).isEqualTo(NEW + 8);
  }

  @Test
  void directoryOfANodeThatNeverReturnsIsAbandonedWithTheOthers() throws Exception {
    archive("n1", OLD, 8);
    archive("gone", OLD, 9);
    archive("n1", NEW, 4);

    assertThat(restore(Target.LATEST).clockMillis()).isEqualTo(NEW + 4);
    assertThat(restore(Target.LATEST, "abandoned-1").clockMillis()).isEqualTo(OLD + 9);
  }

  @Test
  void laterHeartbeatRefutesADirectoryThoughNoNodeHasNoticed() throws Exception {
    archive("n1", OLD, 2);
    archive("gone", OLD, 9);
    try (Node node = new Node("n1", NEW)) {
      node.log.advanceClock(120_000);
      node.apply(4);
    }

    assertThat(restore(Target.LATEST).clockMillis()).isEqualTo(NEW + 4);
  }

  /** The node ran only briefly, and never learnt from the others that its clock is wrong. */
  @Test
  void nodeWithAClockThatIsAheadRefutesNoDirectory() throws Exception {
    try (Node node = new Node("ahead", OLD)) {
      node.log.advanceClock(3_600_000);
      node.log.doubtClock();
      node.apply(4);
      node.awaitBase(4);
    }
    archive("n1", OLD, 9);

    assertThat(restore(Target.LATEST).index()).isEqualTo(9);
  }

  @Test
  void abandonedWritesAreNotRestoredWhileTheNewBaseBackupIsMissing() throws Exception {
    archive("n1", OLD, 9);
    archive("n1", NEW, 4);
    StateCopy.remove(node("n1.2"));

    assertThatThrownBy(() -> restore(Target.LATEST))
        .hasMessageContaining("was set back")
        .hasMessageContaining("abandoned-1-");
  }

  @Test
  void reportEndsAfterAnHour() throws Exception {
    archive("n1", OLD, 9);
    try (Node node = new Node("n1", NEW)) {
      node.apply(4);
      node.awaitBase(4);
      assertThat(node.status()).containsKey("archive.abandoned");

      node.log.advanceClock(ArchiveSupervisor.REPORT_MILLIS);

      assertThat(node.status()).doesNotContainKey("archive.abandoned");
    }
  }

  /** With 3 as the last entry, the database is idle. */
  @ParameterizedTest
  @ValueSource(longs = {3, 4})
  void directoryThatIsMountedLateIsComparedBeforeItIsContinued(long last) throws Exception {
    archive("n1", OLD, 9);
    Path volume = Files.move(node("n1"), directory.resolve("volume"));
    try (Node node = new Node("n1", NEW)) {
      node.apply(3);
      node.awaitBase(3);
      await().atMost(PATIENCE).until(() -> node.status().get("archive.index").equals("3"));
      Files.move(node("n1"), directory.resolve("hidden"));
      Files.move(volume, node("n1"));
      node.apply(last);
      await().atMost(PATIENCE).until(() -> node.status().containsKey("archive.abandoned"));
      node.awaitBase(last);
    }

    assertThat(restore(Target.LATEST).clockMillis()).isEqualTo(NEW + last);
    assertThat(restore(Target.LATEST, "abandoned-1").clockMillis()).isEqualTo(OLD + 9);
  }

  @Test
  void heartbeatTellsAnIdleDatabaseFromAnArchiveThatEnds() throws Exception {
    archive("n1", OLD, 3);
    Instant beat = ArchiveMark.read(node("n1"), ArchiveMark.HEARTBEAT).orElseThrow().time();

    assertThat(restore(Target.time(beat)).index()).isEqualTo(3);
    assertThat(notices).isEmpty();
    assertThatThrownBy(() -> restore(Target.time(beat.plusMillis(1))))
        .hasMessageContaining("the archive reaches only " + beat);
    restore(Target.LATEST);
    assertThat(notices).contains("the archive has every write up to " + beat);
  }

  @Test
  void nodeThatIsCutOffWritesNoHeartbeat() throws Exception {
    try (Node node = new Node("n1", OLD)) {
      node.log.hasLeader(false);
      node.apply(3);
      node.awaitBase(3);
    }

    assertThat(node("n1").resolve(ArchiveMark.HEARTBEAT)).doesNotExist();
    assertThat(restore(Target.time(Instant.now())).index()).isEqualTo(3);
    assertThat(notices).isNotEmpty().allMatch(notice -> notice.contains("has no heartbeats"));
  }

  @Test
  void heartbeatWaitsUntilTheArchiveHasItsEntries() throws Exception {
    TestLog log = new TestLog(TestArchives::entry);
    log.hasLeader(true);
    Heartbeats heartbeats = new Heartbeats(() -> 7);
    heartbeats.askIfDue(log);

    heartbeats.write(6, new DirectoryStore(directory), directory);
    assertThat(ArchiveMark.read(directory, ArchiveMark.HEARTBEAT)).isEmpty();
    heartbeats.write(7, new DirectoryStore(directory), directory);
    assertThat(ArchiveMark.read(directory, ArchiveMark.HEARTBEAT).orElseThrow().index())
        .isEqualTo(7);
  }

  @Test
  void olderVersionThatHasGoneOnAloneOnlyWarns() throws Exception {
    archive("n1", OLD, 3);
    archive("older", OLD, 5);
    Files.delete(node("older").resolve(ArchiveMark.HEARTBEAT));

    assertThat(restore(Target.time(Instant.now().plusSeconds(1))).index()).isEqualTo(5);
    assertThat(notices).isNotEmpty().allMatch(notice -> notice.contains("has no heartbeats"));
  }

  @Test
  void heartbeatShowsThatTheLastSegmentIsLost() throws Exception {
    archive("n1", OLD, 3);
    try (Node node = new Node("n1", OLD)) {
      node.apply(5);
    }
    Files.delete(ArchiveSegment.fileAfter(node("n1"), 3));

    assertThatThrownBy(() -> restore(Target.LATEST))
        .hasMessageContaining("no entries after index 3 up to 5");
  }

  private Path node(String name) {
    return directory.resolve("archive").resolve(name);
  }

  private void archive(String name, long line, long last) throws Exception {
    try (Node node = new Node(name, line)) {
      node.apply(last);
      node.awaitBase(last);
    }
  }

  /** Also asserts that the check without a replay has the same outcome. */
  private AppliedState restore(Target target, String... histories) throws IOException {
    Path root = directory.resolve("archive");
    recordOneHistory(root);
    PointInTime moment =
        new PointInTime(
            root,
            FileFetcher.NONE,
            target,
            new PointInTime.Progress() {
              @Override
              public void applied(AppliedState state) {}

              @Override
              public void notice(String text) {
                notices.add(text);
              }
            });
    List<BackupFile> bases =
        moment.bases(
            new ArchivedDatabases(root, FileFetcher.NONE)
                .named("", new HistoryChoice(List.of(histories), ""), target));
    AppliedState state;
    try {
      state = moment.run(bases, directory.resolve("restored-" + ++runs));
    } catch (IOException e) {
      assertThatThrownBy(() -> moment.check(bases)).hasMessage(e.getMessage());
      throw e;
    }
    assertThat(moment.check(bases)).isEqualTo(state);
    return state;
  }

  /** These logs have no members, and so record no history themselves. */
  private static void recordOneHistory(Path root) throws IOException {
    for (Path node : ArchiveDirectory.nodes(root)) {
      for (BackupFile base : ArchiveDirectory.bases(node)) {
        Files.writeString(
            BackupManifest.pathFor(base.file()),
            "history=" + History.of("h1").text() + "\n",
            StandardOpenOption.APPEND);
      }
    }
  }

  /** A node that starts with an empty disk, and replays one of the logs. */
  private final class Node implements AutoCloseable {
    final LongFunction<CommittedEntry> entries;
    final TestLog log;
    final Replica replica;
    final Archive archive;
    private long applied;
    private boolean hasLog;

    Node(String name, long line) throws IOException {
      Path data = directory.resolve("data-" + ++runs);
      entries =
          index -> {
            long clock = index + (index > 2 ? line : 0);
            OpenSession command = new OpenSession("shop", new SessionId(1, index), clock);
            return new CommittedEntry(index, 1, command.encode(), null);
          };
      log = new TestLog(entries);
      log.hasLeader(true);
      replica = TestArchives.openReplica(data.resolve("state"));
      String place = stored ? "s3://bucket/archive" : directory.resolve("archive").toString();
      archive =
          Archive.open(
              replica,
              ArchiveOptions.of(place, 86_400_000, 7).ofNode(name, data.resolve("spool")),
              this::openStore,
              new BaseBackups.Origin("c1", "shop", name, TestArchives.sqliteVersion(), "1"));
    }

    private ObjectStore openStore(StoreLocation location) throws IOException {
      return new DirectoryStore(Files.createDirectories(directory.resolve(location.path())));
    }

    void apply(long last) {
      log.commit(last);
      archive
          .stateMachine()
          .apply(LongStream.rangeClosed(applied + 1, last).mapToObj(entries).iterator());
      applied = last;
      if (!hasLog) {
        hasLog = true;
        archive.logOpened(log);
      }
    }

    void awaitBase(long index) {
      await().atMost(PATIENCE).until(() -> TestArchives.baseOf(archive).equals("" + index));
    }

    Map<String, String> status() {
      Map<String, String> values = new HashMap<>();
      archive.describe(values);
      return values;
    }

    @Override
    public void close() throws InterruptedException {
      archive.prepareClose();
      archive.close();
      replica.close();
    }
  }
}
