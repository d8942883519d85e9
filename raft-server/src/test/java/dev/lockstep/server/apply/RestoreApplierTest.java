package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.DATABASE;
import static dev.lockstep.server.apply.TestReplica.SESSION;
import static dev.lockstep.server.apply.TestReplica.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.RestoreUpload;
import dev.lockstep.server.command.UploadPart;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.state.snapshot.UploadedState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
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
          new RaiseFormat(DATABASE, RestoreUpload.FORMAT),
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
    UploadedState.prepare(file.getParent(), node.replica.currentFile(), true);
    backup = Files.readAllBytes(file);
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
