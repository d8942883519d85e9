package dev.lockstep.server.state.snapshot;

import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.log.TermStarts;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.SetAside.Retention;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets condemned states aside. A state is condemned when it is known to be wrong and must be
 * replaced with a copy from another node.
 *
 * <p>Most such states are expendable: they were made from the log that the other nodes have too,
 * and no client has relied on their results. Of those, the last two are kept while the disk has
 * room. All others stay until an operator deletes them.
 *
 * <p>One thread at a time changes the files; {@link #describe} is for any thread.
 */
public final class StateQuarantine {
  private static final Logger LOG = LoggerFactory.getLogger(StateQuarantine.class);

  /** Begins the reason for condemning a state whose entries the log has since replaced. */
  public static final String LOST_ENTRIES = "it has applied entries that the other nodes have lost";

  /** The reason of {@code lockstep rebuild}. The operator may have chosen the wrong node. */
  public static final String OPERATORS_WISH = "its operator wants it replaced by another node's";

  private final Path directory;
  private final Path state;
  private final String database;
  private final Supplier<String> history;
  private final FileOperations disk;
  private final SetAside aside;

  /**
   * Creates the quarantine of one database.
   *
   * @param directory the directory in which the condemned states are kept
   * @param state the state directory of the live database
   * @param history supplies the name of the database's history
   */
  public StateQuarantine(
      Path directory, Path state, String database, Supplier<String> history, FileOperations disk) {
    this.directory = directory;
    this.state = state;
    this.database = database;
    this.history = history;
    this.disk = disk;
    this.aside = new SetAside(directory, disk);
  }

  /** Adds values to the note about the live state. A failure is only logged. */
  public void note(Map<String, String> values) {
    try {
      aside.annotate(last(StateDirectory.numberedIn(state)), values);
    } catch (IOException e) {
      LOG.warn("the note about the condemned state was not written: {}", values, e);
    }
  }

  /** Whether the live state may be deleted once it is set aside for this reason. */
  public boolean isExpendable(String reason) throws IOException {
    return retention(reason) == Retention.EXPENDABLE;
  }

  /** Says what may happen to the live state once it is set aside for this reason. */
  public Retention retention(String reason) throws IOException {
    return retentionOf(last(StateDirectory.numberedIn(state)), reason);
  }

  /** Returns the states that have been set aside, the oldest first. */
  public List<SetAside.Copy> list() throws IOException {
    return aside.list();
  }

  private static Retention retentionOf(Path generation, String reason) {
    // A leader that has diverged has answered clients from its own data.
    String led = SetAside.valuesOf(generation).getOrDefault("divergence.leader", "no");
    if (reason.startsWith(LOST_ENTRIES) || !led.equals("no")) {
      return Retention.EXAMINE;
    }
    return reason.equals(OPERATORS_WISH) ? Retention.KEEP : Retention.EXPENDABLE;
  }

  /**
   * Takes the live state out of use. The replica must be closed, and will reopen with an empty
   * database. Safe to repeat after a crash.
   *
   * @throws IOException if a state that is not expendable cannot be kept; it then stays in place
   */
  public void setAside(String reason) throws IOException {
    if (!Files.exists(state)) {
      return;
    }
    List<Path> generations = StateDirectory.numberedIn(state);
    if (!generations.isEmpty()) {
      // The highest-numbered directory holds the live database. Delete the older directories first,
      // or one of them would become the live database after a crash.
      for (Path former : generations.subList(0, generations.size() - 1)) {
        disk.deleteTree(former);
      }
      disk.force(state);
      keep(last(generations), reason);
    }
    disk.deleteTree(state);
    disk.force(state.getParent());
  }

  private void keep(Path generation, String reason) throws IOException {
    long index = appliedIndexIn(state);
    if (index == 0) {
      // No log entry was ever applied to this database, so there is nothing to examine. It is the
      // empty placeholder that a node uses while it waits for a copy from a peer.
      return;
    }
    Retention retention = retentionOf(generation, reason);
    try {
      aside.keep(generation, new SetAside.Note(database, history.get(), index, reason, retention));
      aside.prune(database);
    } catch (IOException e) {
      if (retention != Retention.EXPENDABLE) {
        throw e;
      }
      LOG.error("the condemned state cannot be kept in {}", directory, e);
    }
  }

  /**
   * Returns the last entry applied to a closed state: 0 if there is no state, or {@link
   * SetAside#UNKNOWN_INDEX}.
   */
  public static long appliedIndexIn(Path state) throws IOException {
    return lastEntryIn(state).index();
  }

  /** Says that a state has applied entries which the others lack; empty if their terms fit it. */
  public static Optional<String> lossOf(long index, long term, TermStarts theirs) {
    return theirs.mismatch(index, term).map(why -> LOST_ENTRIES + ": " + why);
  }

  /** Like {@link #lossOf}, for the state in a directory. */
  public static Optional<String> lossIn(Path state, TermStarts theirs) throws IOException {
    LastEntry last = lastEntryIn(state);
    return lossOf(last.index(), last.term(), theirs);
  }

  private record LastEntry(long index, long term) {
    static final LastEntry NONE = new LastEntry(0, 0);
    static final LastEntry UNKNOWN = new LastEntry(SetAside.UNKNOWN_INDEX, 0);
  }

  private static LastEntry lastEntryIn(Path state) throws IOException {
    List<Path> generations = StateDirectory.numberedIn(state);
    // The file is missing if a crash has interrupted the deletion of its directory.
    if (generations.isEmpty() || !Files.exists(last(generations).resolve(StateDirectory.FILE))) {
      return LastEntry.NONE;
    }
    Path file = last(generations).resolve(StateDirectory.FILE);
    try (SqliteReader reader = SqliteReader.open(file);
        Statement statement = reader.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT applied_index, applied_term FROM sqlite_lockstep_state")) {
      return row.next() ? new LastEntry(row.getLong(1), row.getLong(2)) : LastEntry.UNKNOWN;
    } catch (SQLException e) {
      LOG.warn("the state in {} cannot be read: {}", file, e.getMessage());
      return LastEntry.UNKNOWN;
    }
  }

  /**
   * Frees disk space for the node's new database by deleting expendable states, the oldest first.
   * Deletes nothing if that would not free enough space. Their notes are always kept.
   */
  public void makeRoom(long bytes) throws IOException {
    List<Path> expendable = aside.expendable().stream().map(SetAside.Copy::directory).toList();
    long freeable = expendable.stream().mapToLong(StateQuarantine::bytesOf).sum();
    if (freeable == 0 || !hasRoom(bytes - freeable)) {
      return;
    }
    for (Path one : expendable) {
      if (!hasRoom(bytes)) {
        LOG.warn("the condemned state in {} is deleted: the new state needs the disk space", one);
        for (Path file : databaseFilesOf(one)) {
          disk.delete(file);
        }
      }
    }
  }

  private boolean hasRoom(long bytes) throws IOException {
    try {
      DiskSpace.require(disk, directory, bytes, "the new state");
      return true;
    } catch (DiskFullException e) {
      return false;
    }
  }

  /**
   * Adds to the node's status the details of the most recent database that was found to be wrong,
   * including the path of its file if that is still kept.
   */
  public void describe(Map<String, String> values) {
    try {
      List<Path> kept = StateDirectory.numberedIn(directory);
      long bytes = kept.stream().mapToLong(StateQuarantine::bytesOf).sum();
      values.put("condemned.bytes", String.valueOf(bytes));
      List<Path> generations = StateDirectory.numberedIn(state);
      if (!generations.isEmpty() && Files.exists(last(generations).resolve(SetAside.NOTE))) {
        // The diagnostic note is still in the live database's directory, so the incorrect database
        // has not been moved aside yet.
        values.putAll(SetAside.valuesOf(last(generations)));
      } else if (!kept.isEmpty()) {
        Path file = last(kept).resolve(StateDirectory.FILE);
        values.put("condemned.directory", last(kept).toString());
        values.put("condemned.file", Files.exists(file) ? file.toString() : "");
        values.putAll(SetAside.valuesOf(last(kept)));
      }
    } catch (IOException e) {
      LOG.debug("the condemned states in {} cannot be listed", directory, e);
    }
  }

  private static long bytesOf(Path generation) {
    return databaseFilesOf(generation).stream().mapToLong(file -> file.toFile().length()).sum();
  }

  /**
   * Returns a database's files in deletion order. The main file comes first, because without its
   * WAL it would look like a valid older database.
   */
  private static List<Path> databaseFilesOf(Path generation) {
    return List.of(
        generation.resolve(StateDirectory.FILE),
        generation.resolve(StateDirectory.FILE + "-wal"),
        generation.resolve(StateDirectory.FILE + "-shm"));
  }

  private static Path last(List<Path> directories) throws IOException {
    if (directories.isEmpty()) {
      throw new IOException("there is no state");
    }
    return directories.get(directories.size() - 1);
  }
}
