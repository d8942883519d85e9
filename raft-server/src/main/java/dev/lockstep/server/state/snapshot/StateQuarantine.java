package dev.lockstep.server.state.snapshot;

import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the last two condemned databases for an operator to examine. A database is condemned when
 * it is known to be wrong and must be replaced with a copy from another node. Its files are moved
 * into a numbered directory, together with a diagnostic note. The move needs no disk space and is
 * atomic, even across a crash.
 *
 * <p>Nothing is held in memory: an operator may delete a directory at any time. One thread at a
 * time changes the files; {@link #describe} is for any thread.
 */
public final class StateQuarantine {
  private static final Logger LOG = LoggerFactory.getLogger(StateQuarantine.class);

  static final int KEPT_MAX = 2;

  /**
   * The name of the file that describes why a database was found to be wrong. It is stored beside
   * the database file, and its property names are those of the node's status output.
   */
  static final String NOTE = "note.properties";

  private static final long UNREADABLE = -1;

  private final Path directory;
  private final Path state;
  private final FileOperations disk;

  /**
   * Creates a store for databases that are known to be wrong.
   *
   * @param directory the directory in which those databases are kept
   * @param state the state directory of the live database
   */
  public StateQuarantine(Path directory, Path state, FileOperations disk) {
    this.directory = directory;
    this.state = state;
    this.disk = disk;
  }

  /**
   * Adds values to the file that describes why the current database was found to be wrong. A write
   * failure is only logged.
   */
  public void note(Map<String, String> values) {
    try {
      Path generation = last(StateDirectory.numberedIn(state));
      Properties note = new Properties();
      note.putAll(noteOf(generation));
      note.putAll(values);
      StringWriter text = new StringWriter();
      note.store(text, "What is known about the condemned state in this directory");
      Path written = Files.writeString(generation.resolve(NOTE + ".new"), text.toString());
      disk.force(written);
      disk.rename(written, generation.resolve(NOTE));
      disk.force(generation);
    } catch (IOException e) {
      LOG.warn("the note about the condemned state was not written: {}", values, e);
    }
  }

  /**
   * Takes a database that is known to be wrong out of use, and keeps its files if possible. The
   * replica must be closed, and will reopen with an empty database. Safe to repeat after a crash.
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

  private void keep(Path generation, String reason) {
    long index = appliedIndexOf(generation.resolve(StateDirectory.FILE));
    if (index == 0) {
      // No log entry was ever applied to this database, so there is nothing to examine. It is the
      // empty placeholder that a node uses while it waits for a copy from a peer.
      return;
    }
    note(
        index == UNREADABLE
            ? Map.of("condemned.reason", reason)
            : Map.of("condemned.reason", reason, "condemned.index", String.valueOf(index)));
    try {
      Files.createDirectories(directory);
      disk.force(directory.getParent());
      List<Path> kept = StateDirectory.numberedIn(directory);
      long number = kept.isEmpty() ? 1 : StateDirectory.numberOf(last(kept)) + 1;
      for (Path old : kept.subList(0, Math.max(0, kept.size() - KEPT_MAX + 1))) {
        LOG.warn("the condemned state in {} is deleted for a newer one", old);
        disk.deleteTree(old);
      }
      Path target = directory.resolve(String.valueOf(number));
      disk.rename(generation, target);
      disk.force(directory);
      LOG.warn("the condemned state is kept in {}; delete it when you have examined it", target);
    } catch (IOException e) {
      LOG.error("the condemned state cannot be kept in {}", directory, e);
    }
  }

  private static long appliedIndexOf(Path file) {
    if (!Files.exists(file)) {
      // The database file is missing because a crash interrupted the deletion of its directory.
      return 0;
    }
    try (SqliteReader reader = SqliteReader.open(file);
        Statement statement = reader.connection().createStatement();
        ResultSet row = statement.executeQuery("SELECT applied_index FROM sqlite_lockstep_state")) {
      return row.next() ? row.getLong(1) : UNREADABLE;
    } catch (SQLException e) {
      LOG.warn("the condemned state in {} cannot be read: {}", file, e.getMessage());
      return UNREADABLE;
    }
  }

  /**
   * Frees disk space for the node's new database by deleting, oldest first, the faulty databases
   * that were kept for examination. Deletes nothing if that would not free enough space. Their
   * diagnostic notes are always kept.
   */
  public void makeRoom(long bytes) throws IOException {
    List<Path> kept = StateDirectory.numberedIn(directory);
    long keptBytes = 0;
    for (Path one : kept) {
      keptBytes += bytesOf(one);
    }
    if (keptBytes == 0 || !hasRoom(bytes - keptBytes)) {
      return;
    }
    for (Path one : kept) {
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
      if (!generations.isEmpty() && Files.exists(last(generations).resolve(NOTE))) {
        // The diagnostic note is still in the live database's directory, so the incorrect database
        // has not been moved aside yet.
        values.putAll(noteOf(last(generations)));
      } else if (!kept.isEmpty()) {
        Path file = last(kept).resolve(StateDirectory.FILE);
        values.put("condemned.directory", last(kept).toString());
        values.put("condemned.file", Files.exists(file) ? file.toString() : "");
        values.putAll(noteOf(last(kept)));
      }
    } catch (IOException e) {
      LOG.debug("the condemned states in {} cannot be listed", directory, e);
    }
  }

  private static Map<String, String> noteOf(Path generation) {
    Map<String, String> values = new TreeMap<>();
    try {
      Properties note = new Properties();
      note.load(new StringReader(Files.readString(generation.resolve(NOTE))));
      note.stringPropertyNames().forEach(name -> values.put(name, note.getProperty(name)));
    } catch (IOException | IllegalArgumentException e) {
      LOG.debug("{} has no note", generation, e);
    }
    return values;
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
