package dev.lockstep.server.backup;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.store.DirectoryStore;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One of a node's directories in the archive, with the threads that upload segments and base
 * backups to it. They add nothing to the directory before {@link #permit}. Thread-safe.
 */
final class Destination implements AutoCloseable {
  private static final String READ = "end.read";

  private final ArchiveOptions options;
  private final ObjectStore store;
  private final BaseBackups bases;

  /** Uploads segments to an object store; null if the archive is a local directory. */
  private final SegmentUpload upload;

  private volatile boolean permitted;

  /** The identity of the local directory when its end was read. */
  private volatile Optional<Object> identity = Optional.empty();

  /** Creates clients of object stores. */
  interface Stores {
    ObjectStore open(StoreLocation location) throws IOException;
  }

  /** Creates the destination without contacting its store. */
  Destination(ArchiveOptions options, Stores stores, BaseBackups.Origin origin, Replica replica)
      throws IOException {
    this.options = options;
    // Each background thread has its own client of the store.
    this.store = open(stores);
    this.bases = new BaseBackups(directory(), open(stores), origin, replica, options);
    this.upload =
        options.store() == null
            ? null
            : new SegmentUpload(directory(), open(stores), origin.database());
  }

  private ObjectStore open(Stores stores) throws IOException {
    return options.store() == null ? new DirectoryStore(directory()) : stores.open(options.store());
  }

  /** Returns the directory itself, or for an object store the spool. */
  Path directory() {
    return options.directory();
  }

  ObjectStore store() {
    return store;
  }

  BaseBackups bases() {
    return bases;
  }

  /** Returns whether a node has found that this directory belongs to another log. */
  boolean isAbandoned() throws IOException {
    PrivateFiles.createDirectories(directory());
    return store.list(ArchiveMark.ABANDONED).contains(ArchiveMark.ABANDONED);
  }

  ArchiveEnd readEnd() throws IOException {
    if (upload == null) {
      identity = ArchiveDirectory.identityOf(directory());
      return ArchiveEnd.read(store.list(""), directory()::resolve);
    }
    Path copies = directory().resolve(READ);
    try {
      return ArchiveEnd.read(
          store.list(""),
          name -> {
            Path copy = PrivateFiles.createDirectories(copies).resolve(name);
            store.get(name, copy);
            return copy;
          });
    } finally {
      StateCopy.remove(copies);
    }
  }

  /** Whether the directory is no longer the one whose end was read, as after a late mount. */
  boolean isReplaced() throws IOException {
    return upload == null && !ArchiveDirectory.identityOf(directory()).equals(identity);
  }

  /** Begins to write, because the directory continues the node's log. */
  void permit() {
    permitted = true;
    bases.permit();
    if (upload != null) {
      upload.start();
    }
  }

  boolean isPermitted() {
    return permitted;
  }

  /** Returns the last entry in the archive, given the last on the node's disk; -1 if unknown. */
  long lastEntry(long written) {
    return upload == null ? written : upload.uploaded();
  }

  /** Returns the index of the newest base backup; 0 if there is none. */
  long baseIndex() {
    BackupManifest newest = bases.newest();
    return newest == null ? 0 : newest.state().index();
  }

  long uploadLagMillis(long written) {
    return upload == null ? 0 : upload.lagMillis(written);
  }

  String uploadFailure() {
    return upload == null ? "" : upload.failure();
  }

  /** Makes a last attempt to upload segments, and stops the threads. The store stays open. */
  void stopWriters() throws InterruptedException {
    bases.close();
    if (upload != null) {
      upload.close();
    }
  }

  @Override
  public void close() throws InterruptedException {
    try {
      stopWriters();
    } finally {
      store.close();
    }
  }

  @Override
  public String toString() {
    return (options.store() == null ? directory() : options.store()).toString();
  }
}
