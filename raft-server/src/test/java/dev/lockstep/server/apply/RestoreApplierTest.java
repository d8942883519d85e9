package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.DATABASE;
import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.History;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.RecordHistory;
import dev.lockstep.server.command.RestartFeeds;
import dev.lockstep.server.command.RestoreUpload;
import dev.lockstep.server.command.SetClock;
import dev.lockstep.server.command.SetMembers;
import dev.lockstep.server.command.UploadPart;
import dev.lockstep.server.state.SkippedEntries;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.snapshot.Provenance;
import dev.lockstep.server.state.snapshot.SnapshotManifest;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.state.snapshot.UploadedState;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.stored.AccessTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RestoreApplierTest {
  private static final long TOKEN = 7;
  private static final List<Command> BEGINNING =
      List.of(
          new RaiseFormat(DATABASE, FirstFormat.RESTORE_IN_PLACE),
          TestReplica.open(SESSION),
          execute(1, "CREATE TABLE old (v)"));

  @TempDir Path directory;
  private TestReplica node;
  private byte[] backup;

  /** The backup has another page size than the database. */
  @BeforeEach
  void prepareBackup() throws Exception {
    node = new TestReplica(directory.resolve("one/state"));
    node.apply(BEGINNING);
    Path file = StateCopy.fileIn(Files.createDirectory(directory.resolve("backup")));
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA page_size = 1024");
      statement.execute("CREATE TABLE t AS SELECT 'restored' AS v");
    }
    prepare(file);
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void resultDependsNeitherOnBatchesNorOnRestarts() throws Exception {
    List<Command> log =
        List.of(
            firstPart(TOKEN),
            execute(2, "INSERT INTO old VALUES ('meanwhile')"),
            secondPart(),
            restore(true),
            execute(2, "INSERT INTO old VALUES ('meanwhile')"),
            execute(3, "INSERT INTO t VALUES ('later')"));

    List<CommandResult> results = node.apply(log);

    assertThat(results).noneMatch(CommandResult.Failed.class::isInstance);
    assertThat(node.query("SELECT v FROM t")).containsExactly("restored", "later");
    try (TestReplica other = new TestReplica(directory.resolve("other/state"))) {
      other.apply(BEGINNING);
      for (Command command : log) {
        other.applyOne(command);
        other.reopen();
      }
      assertThat(other.replica.applied()).isEqualTo(node.replica.applied());
      assertThat(TestReplica.dump(other.replica.currentFile()))
          .isEqualTo(TestReplica.dump(node.replica.currentFile()));
    }
    assertThat(TestReplica.dump(directory.resolve("one/condemned/1/data.db")))
        .anyMatch(line -> line.contains("meanwhile"));
  }

  @Test
  void databaseWithContentIsReplacedOnlyIfItIsToBeSetBack() throws Exception {
    node.apply(firstPart(TOKEN), secondPart());

    assertThat(node.applyOne(restore(false)).toString()).contains("is not empty");
    assertThat(node.query("SELECT count(*) FROM old")).containsExactly("0");
  }

  @Test
  void settingOfTheClusterOutlivesARestore() throws Exception {
    node.applyOne(new RecordHistory(DATABASE, History.founded("a", 7), true));
    assertThat(node.replica.settings().replaceCopiesAfter()).contains(Duration.ofMinutes(10));

    node.apply(firstPart(TOKEN), secondPart(), restore(true));

    assertThat(node.query("SELECT v FROM t")).containsExactly("restored");
    assertThat(node.replica.settings().replaceCopiesAfter()).contains(Duration.ofMinutes(10));
  }

  @Test
  void partsOfTwoUploadsAreNotMixed() throws Exception {
    node.apply(firstPart(TOKEN), firstPart(TOKEN + 1), secondPart());

    assertThat(node.applyOne(restore(true)).toString()).contains("another restore");
    assertThat(node.query("SELECT count(*) FROM old")).containsExactly("0");
  }

  @Test
  void repeatedEntryUndoesNoLaterWrite() throws Exception {
    node.apply(firstPart(TOKEN), secondPart(), restore(true), execute(2, "DELETE FROM t"));

    assertThat(node.applyOne(restore(true))).isInstanceOf(CommandResult.Failed.class);
    assertThat(node.query("SELECT v FROM t")).isEmpty();
  }

  @Test
  void restoreWithoutPartsIsRefused() {
    assertThat(node.applyOne(new RestoreUpload(DATABASE, TOKEN, 0, true, 2_000)))
        .isInstanceOf(CommandResult.Failed.class);
  }

  @Test
  void uploadThatGivesUpDeletesOnlyItsOwnParts() throws Exception {
    node.apply(firstPart(TOKEN + 1), discard(TOKEN + 1));
    assertThat(node.query("SELECT 1 FROM sqlite_lockstep_upload")).isEmpty();

    node.apply(firstPart(TOKEN + 1), firstPart(TOKEN), discard(TOKEN + 1), secondPart());

    assertThat(node.applyOne(restore(true))).isEqualTo(CommandResult.Done.INSTANCE);
  }

  /** The images have the copy that was set aside, half a work file, and a part of the WAL. */
  @Test
  void crashDuringTheRestoreLeavesTheOldOrTheNewState() throws Exception {
    node.apply(firstPart(TOKEN), secondPart());
    List<String> before = node.dump();
    Path wal = Path.of(node.replica.currentFile() + "-wal");
    int begin = (int) Files.size(wal);
    node.apply(restore(true));
    byte[] frames = Files.readAllBytes(wal);

    for (int end : List.of(begin, (begin + frames.length) / 2, frames.length - 1, frames.length)) {
      Path image = directory.resolve("image" + end);
      KilledState.copy(node.directory, image.resolve("state"), null);
      Files.write(image.resolve("state/1/data.db-wal"), Arrays.copyOf(frames, end));
      Files.write(
          StateCopy.fileIn(Files.createDirectory(image.resolve("state/restore"))),
          Arrays.copyOf(backup, 1_000));
      Path kept = Files.createDirectories(image.resolve("condemned/1"));
      for (String name : List.of("data.db", "note.properties")) {
        Files.copy(directory.resolve("one/condemned/1").resolve(name), kept.resolve(name));
      }

      try (TestReplica restarted = new TestReplica(image.resolve("state"))) {
        if (end < frames.length) {
          assertThat(restarted.dump()).isEqualTo(before);
          restarted.apply(restore(true));
        }
        assertThat(restarted.dump()).isEqualTo(node.dump());
        assertThat(StateDirectory.numberedIn(kept.getParent())).containsExactly(kept);
      }
    }
  }

  @Test
  void openReaderSeesTheNewSchemaEvenIfTheFileHadTheSameVersion() throws Exception {
    node.apply(firstPart(TOKEN));
    int version = node.replica.version().schemaVersion();
    Path file = Files.write(directory.resolve("same.db"), backup);
    change(file, "PRAGMA schema_version = " + version);
    backup = Files.readAllBytes(file);

    try (Connection reader =
            DriverManager.getConnection("jdbc:sqlite:" + node.replica.currentFile());
        Statement statement = reader.createStatement()) {
      TestReplica.query(statement, "SELECT * FROM old");
      node.apply(firstPart(TOKEN), secondPart(), restore(true));

      assertThat(node.replica.version().schemaVersion()).isGreaterThan(version);
      assertThatThrownBy(() -> TestReplica.query(statement, "SELECT * FROM old"))
          .hasMessageContaining("no such table");
    }
  }

  @Test
  void recordOfTheHistoryCountsAsAChangeOfTheSchema() throws Exception {
    begin(History.of("own"));

    assertThat(node.query("PRAGMA schema_version"))
        .containsExactly(String.valueOf(node.replica.version().schemaVersion()));
  }

  /** Nodes stop serving a history that a peer's history replaces. */
  @Test
  void backupOfASuccessorDoesNotMakeAHistoryReplaceItself() throws Exception {
    History own = History.of("own");
    History successor = own.recovered("successor", 5);
    begin(own);

    History after = restoreFrom(new Provenance(successor, 9, true));

    assertThat(after.replaces(successor)).isTrue();
    assertThat(after.descendsFrom(own)).isFalse();
  }

  @Test
  void repeatedRestoresDoNotDisplaceAReplacedAncestor() throws Exception {
    History former = History.of("former");
    begin(former.recovered("own", 5));
    Provenance nightly = new Provenance(History.of("production"), 9, false);
    restoreFrom(nightly);

    History after = restoreFrom(nightly);

    assertThat(after.ancestors()).hasSize(2);
    assertThat(nightly.isRecordedIn(after)).isTrue();
    assertThat(restoreFrom(new Provenance(former, 3, false)).replaces(former)).isTrue();
  }

  @Test
  void feedRestartsAfterAllPositionsThatItReachedDuringTheUpload() throws Exception {
    String create = "CREATE FEED f ON old KEEP 1 DAY";
    String positions = "SELECT position FROM " + Feed.storageOf("f");
    node.apply(execute(2, create));
    prepare(copyOfTheState());
    long later = System.currentTimeMillis() + Duration.ofHours(1).toMillis();
    node.apply(new SetClock(DATABASE, later), new RestartFeeds(DATABASE, later));
    long reached = Long.parseLong(node.query(positions).get(0));

    node.apply(
        firstPart(TOKEN),
        secondPart(),
        new RestoreUpload(DATABASE, TOKEN, backup.length, true, later + 1));

    assertThat(Long.parseLong(node.query(positions).get(0))).isGreaterThan(reached);
  }

  @Test
  void fileThatWouldStopTheReplicasFailsItsTrialAndCanBeSkipped() throws Exception {
    begin(History.of("own"));
    Path file = copyOfTheState();
    change(
        file,
        "UPDATE sqlite_schema SET sql = replace(sql, 'raft_port', 'other')"
            + " WHERE name = 'sqlite_lockstep_member'");
    prepare(file);

    assertThatThrownBy(() -> RestoreTrial.run(node.replica, file))
        .hasMessageContaining("raft_port");

    node.apply(firstPart(TOKEN), secondPart());
    assertThatThrownBy(() -> node.apply(restore(true))).hasMessageContaining("raft_port");
    SkippedEntries.add(node.directory, node.index--);
    node.reopen();
    assertThat(node.applyOne(restore(true)).toString()).contains("skipped");
  }

  @Test
  void fileThatWouldLeaveNoAdministratorFailsItsTrial() throws Exception {
    Path file = copyOfTheState();
    change(file, AccessTable.INSERT_INTO + " VALUES ('app', 'user', '', 0, 'password')");
    prepare(file);

    assertThatThrownBy(() -> RestoreTrial.run(node.replica, file))
        .isInstanceOf(StateException.class)
        .hasMessageContaining("superuser");
  }

  private void begin(History history) {
    ClusterMember member = new ClusterMember("n1", "host", 1, 2, ClusterMember.Role.VOTER, "i");
    node.apply(
        new SetMembers(DATABASE, history.clusterId(), List.of(member)),
        new RecordHistory(DATABASE, history));
  }

  private History restoreFrom(Provenance provenance) throws Exception {
    Path file = copyOfTheState();
    provenance.writeTo(file);
    prepare(file);
    node.apply(firstPart(TOKEN), secondPart(), restore(true));
    return node.replica.members().history().orElseThrow();
  }

  private Path copyOfTheState() throws Exception {
    return node.replica
        .snapshots()
        .copyState(directory.resolve("copy" + node.index), () -> true)
        .file();
  }

  private void prepare(Path file) throws Exception {
    Files.deleteIfExists(file.resolveSibling(SnapshotManifest.FILE));
    UploadedState.prepare(file.getParent(), node.replica.currentFile(), true);
    backup = Files.readAllBytes(file);
  }

  private static void change(Path file, String sql) throws Exception {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA writable_schema = ON");
      statement.execute(sql);
    }
  }

  private static Command discard(long token) {
    return new UploadPart(DATABASE, token, 0, new byte[0]);
  }

  private Command firstPart(long token) {
    return new UploadPart(DATABASE, token, 0, Arrays.copyOf(backup, 1_000));
  }

  private Command secondPart() {
    return new UploadPart(DATABASE, TOKEN, 1_000, Arrays.copyOfRange(backup, 1_000, backup.length));
  }

  private Command restore(boolean setBack) {
    return new RestoreUpload(DATABASE, TOKEN, backup.length, setBack, 2_000);
  }
}
