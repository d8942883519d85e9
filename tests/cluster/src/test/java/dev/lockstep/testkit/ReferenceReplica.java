package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.BackupFile;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.StateCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * A replica that takes no shortcut. It is opened anew for each entry, so it has no cache, shares no
 * SQLite transaction between entries and commits nothing in place.
 */
public final class ReferenceReplica implements AutoCloseable {
  /** Each closing syncs the file, which takes no time in memory. */
  private static final Path MEMORY = Path.of("/dev/shm");

  private final StateOptions options;
  private Path file;

  private ReferenceReplica(String cluster, String database) throws IOException {
    Path directory =
        Files.isWritable(MEMORY)
            ? Files.createTempDirectory(MEMORY, "lockstep-reference")
            : Files.createTempDirectory("lockstep-reference");
    options = new StateOptions(directory.resolve("state"), cluster, database);
  }

  /** Begins before the first entry of a log. */
  public static ReferenceReplica empty(String cluster, String database) throws IOException {
    return new ReferenceReplica(cluster, database);
  }

  /** Begins with the state of a backup. */
  public static ReferenceReplica of(BackupFile base) throws IOException {
    ReferenceReplica reference = empty(base.manifest().cluster(), base.manifest().database());
    try {
      Path generation = Files.createDirectories(reference.options.directory().resolve("1"));
      reference.file = Files.copy(base.file(), StateCopy.fileIn(generation));
      return reference;
    } catch (IOException e) {
      reference.close();
      throw e;
    }
  }

  public CommandResult apply(long index, long term, byte[] command) {
    Outcome outcome = new Outcome(command);
    try (Replica replica = Replica.open(options)) {
      replica.apply(List.of(new CommittedEntry(index, term, command, outcome)).iterator());
      file = replica.currentFile();
    }
    assertThat(outcome.result).as("entry %d has failed: %s", index, outcome.failure).isNotNull();
    return outcome.result;
  }

  /** Compares the content, and the running digest, which covers the result of every entry. */
  public void assertSameAs(Path other) throws SQLException {
    String results = "applied_index || ' ' || hex(digest)";
    assertThat(ofState(other, results)).as("index and digest").isEqualTo(ofState(file, results));
    assertThat(ContentComparison.firstDifference(file, other)).isEmpty();
  }

  public static long appliedIndexOf(Path file) throws SQLException {
    return Long.parseLong(ofState(file, "applied_index"));
  }

  private static String ofState(Path file, String expression) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery("SELECT " + expression + " FROM sqlite_lockstep_state")) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }

  @Override
  public void close() throws IOException {
    StateCopy.remove(options.directory().getParent());
  }

  private static final class Outcome implements CommandProposal {
    private final byte[] command;
    private CommandResult result;
    private LogFailure failure;

    Outcome(byte[] command) {
      this.command = command;
    }

    @Override
    public byte[] command() {
      return command;
    }

    @Override
    public void applied(long index, CommandResult applied) {
      result = applied;
    }

    @Override
    public void failed(LogFailure reason) {
      failure = reason;
    }
  }
}
