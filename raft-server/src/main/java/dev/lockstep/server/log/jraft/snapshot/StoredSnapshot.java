package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.log.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of this member's snapshots, and what is known about the soundness of its files. Thread-safe.
 *
 * <p>A check reads all files. So a download asks for one only if it is the first, or if an earlier
 * one got far enough to be refused by its receiver.
 */
final class StoredSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(StoredSnapshot.class);

  private final long index;
  private final Path directory;

  /** The engine's own file of the snapshot, as first seen; empty if it could not be read. */
  private final byte[] description;

  private final AtomicBoolean checkDue = new AtomicBoolean();
  private final AtomicBoolean checkWithNextDownload = new AtomicBoolean(true);
  private volatile String damage = "";

  StoredSnapshot(Path snapshots, long index) {
    this.index = index;
    this.directory = snapshots.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index);
    this.description = readDescription();
  }

  long index() {
    return index;
  }

  /** Returns what is wrong with the files, or an empty string if nothing is known to be. */
  String damage() {
    return damage;
  }

  void damaged(String reason) {
    damage = "the snapshot at index " + index + " is damaged: " + reason;
  }

  void requestCheck() {
    checkDue.set(true);
  }

  boolean takeCheckRequest() {
    return checkDue.getAndSet(false);
  }

  void downloadBegins() {
    if (checkWithNextDownload.getAndSet(false)) {
      requestCheck();
    }
  }

  void fileSent() {
    checkWithNextDownload.set(true);
  }

  /** Throws if a file is missing or damaged. */
  void check(StateMachine machine) throws Exception {
    restoreDescription();
    LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
    if (!table.loadFromFile(descriptionIn(directory).toString())) {
      throw new NoSuchFileException(descriptionIn(directory).toString());
    }
    for (String name : table.listFiles()) {
      if (!Files.exists(directory.resolve(name))) {
        throw new NoSuchFileException(directory.resolve(name).toString());
      }
    }
    machine.checkSnapshot(directory.resolve(SnapshotFiles.STATE_DIRECTORY));
  }

  /**
   * Writes the description again if it has changed or is gone. Without it, SOFAJRaft would stop a
   * leader that must send the snapshot, and the member could not start again.
   */
  synchronized void restoreDescription() {
    if (description.length == 0 || Arrays.equals(description, readDescription())) {
      return;
    }
    requestCheck();
    try {
      Path written = Files.createDirectories(directory).resolve("description.new");
      AtomicFile.move(Files.write(written, description), descriptionIn(directory));
    } catch (IOException e) {
      LOG.warn("the description of {} cannot be written again", directory, e);
    }
  }

  /**
   * Replaces the files by those of another snapshot at the same index. A crash in between leaves a
   * snapshot that is still damaged, and is replaced after the next start.
   */
  synchronized void replaceFiles(Path fresh) throws IOException {
    Path state = Files.createDirectories(directory).resolve(SnapshotFiles.STATE_DIRECTORY);
    PartialSnapshot.remove(state);
    AtomicFile.move(descriptionIn(fresh), descriptionIn(directory));
    AtomicFile.move(fresh.resolve(SnapshotFiles.STATE_DIRECTORY), state);
  }

  private byte[] readDescription() {
    try {
      return Files.readAllBytes(descriptionIn(directory));
    } catch (IOException e) {
      return new byte[0];
    }
  }

  private static Path descriptionIn(Path snapshot) {
    return snapshot.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
  }
}
