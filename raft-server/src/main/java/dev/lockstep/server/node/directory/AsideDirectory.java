package dev.lockstep.server.node.directory;

import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.SetAside.Retention;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The directory {@code node.aside}, which keeps whole copies of databases that a node must no
 * longer use. A copy of another history has the layout of a data directory, and only an operator
 * deletes it. A copy that has lost its log is usually expendable. Thread-safe.
 */
public final class AsideDirectory {
  private static final String NAME = "node.aside";

  /** Collects the files of the first database, so that they get their number by one rename. */
  private static final String UNFINISHED = "unfinished";

  private static final Set<String> STAYING =
      Set.of(NAME, ClaimMark.NAME, DataDirectory.LOCK_FILE, DataDirectory.LIBRARIES, "lost+found");

  private final Path data;
  private final FileOperations disk;
  private final SetAside aside;

  /** Refers to the directory in a node's data directory. */
  public AsideDirectory(Path data, FileOperations disk) {
    this.data = data;
    this.disk = disk;
    this.aside = new SetAside(data.resolve(NAME), disk);
  }

  public List<SetAside.Copy> list() throws IOException {
    return aside.list();
  }

  /** Whether an existing file is on the same file system, so that it can be moved here. */
  public boolean isOnDiskOf(Path file) throws IOException {
    return Files.getFileStore(file).equals(Files.getFileStore(data));
  }

  /** Takes the closed data directory of an additional database. */
  public void takeCopy(Path directory, String database, String history, String reason)
      throws IOException {
    long index = StateQuarantine.appliedIndexIn(directory.resolve(database).resolve("state"));
    aside.keep(directory, new SetAside.Note(database, history, index, reason, Retention.EXAMINE));
  }

  /**
   * Takes the folder of a closed copy, if it exists, and deletes the oldest expendable copies of
   * that database.
   */
  public synchronized void takeFolder(SetAside.Copy copy) throws IOException {
    if (Files.exists(copy.directory())) {
      aside.keep(copy.directory(), copy.note());
    }
    aside.prune(copy.note().database());
  }

  /**
   * Checks that {@link #makeRoom} would succeed. Deletes nothing.
   *
   * @throws DiskFullException if it would not
   */
  public synchronized void requireRoom(long bytes) throws IOException {
    long freeable = aside.expendable().stream().mapToLong(SetAside.Copy::bytes).sum();
    DiskSpace.require(disk, data, bytes - freeable, "a new copy");
  }

  /** Deletes expendable copies, the oldest first, until the disk has room for so many bytes. */
  public synchronized void makeRoom(long bytes) throws IOException {
    for (SetAside.Copy copy : aside.expendable()) {
      try {
        DiskSpace.require(disk, data, bytes, "a new copy");
        return;
      } catch (DiskFullException e) {
        aside.delete(copy, "a new copy needs the disk space");
      }
    }
  }

  /** Takes the condemned states that must outlive the copy of a database in which they lie. */
  public void takeStates(Path condemned) throws IOException {
    for (SetAside.Copy state : new SetAside(condemned, disk).list()) {
      if (state.note().retention() != Retention.EXPENDABLE) {
        aside.keep(state.directory(), state.note());
      }
    }
  }

  /**
   * Takes the closed first database, and leaves the identity and the additional databases. The node
   * must not start with that identity again. Safe to repeat after a crash.
   */
  public void takeFirst(String database, String history, String reason) throws IOException {
    if (Files.exists(data.resolve(database))) {
      Path identity = unfinished().resolve(DataDirectory.IDENTITY_FILE);
      Files.copy(
          data.resolve(DataDirectory.IDENTITY_FILE), identity, StandardCopyOption.REPLACE_EXISTING);
      disk.force(identity);
      collect(data.resolve(database));
    }
    if (Files.exists(data.resolve(NAME).resolve(UNFINISHED))) {
      takeCopy(unfinished(), database, history, reason);
    }
  }

  /**
   * Takes all data of a stopped founder, whose directory then counts as empty. The {@link
   * ClaimMark} stays, so that a start after a crash repeats this call. Does nothing once the node
   * has begun to join.
   */
  public void takeAll(String reason) throws IOException, NodeStartException {
    FileChannel lock = DataDirectory.lock(data);
    try (lock) {
      Identity present = DataDirectory.identityIn(data);
      if (present == null || !present.joined()) {
        collectAll();
        numberUnfinished(reason);
      }
    }
  }

  private void collectAll() throws IOException {
    Path identity = data.resolve(DataDirectory.IDENTITY_FILE);
    if (Files.exists(identity)) {
      // An identity without its log would vote as if it had never acknowledged anything.
      collect(identity);
    }
    try (Stream<Path> entries = Files.list(data)) {
      for (Path entry : entries.toList()) {
        if (!STAYING.contains(entry.getFileName().toString())) {
          collect(entry);
        }
      }
    }
  }

  private void numberUnfinished(String reason) throws IOException, NodeStartException {
    if (!Files.exists(data.resolve(NAME).resolve(UNFINISHED))) {
      return;
    }
    Identity owner = DataDirectory.identityIn(unfinished());
    String database = DataDirectory.databaseIn(unfinished());
    takeCopy(
        unfinished(),
        database == null ? "" : database,
        owner == null ? "" : owner.history().name(),
        reason);
  }

  private void collect(Path entry) throws IOException {
    disk.rename(entry, unfinished().resolve(entry.getFileName()));
    disk.force(unfinished());
    disk.force(data);
  }

  private Path unfinished() throws IOException {
    Path unfinished = Files.createDirectories(data.resolve(NAME).resolve(UNFINISHED));
    disk.force(unfinished.getParent());
    return unfinished;
  }
}
