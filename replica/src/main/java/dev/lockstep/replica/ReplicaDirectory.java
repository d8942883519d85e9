package dev.lockstep.replica;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of one replica. A file lock keeps other replicas from using it. Confined to the
 * thread that polls the change feed.
 */
final class ReplicaDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaDirectory.class);

  private static final String FILE = "replica.db";

  /**
   * The directories locked by this process. This set is checked before a lock file is opened,
   * because opening and closing the file a second time would release the process's existing lock.
   */
  private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

  private final Path path;
  private Path lockedPath;
  private FileChannel lockFile;

  ReplicaDirectory(Path path) {
    this.path = path;
  }

  Path file() {
    return path.resolve(FILE);
  }

  /** Creates and locks the directory. Returns false if another replica has it. Idempotent. */
  boolean tryLock() throws IOException {
    Path lockPath = path.resolve("replica.lock");
    if (lockFile != null && Files.exists(lockPath)) {
      return true;
    }
    unlock();
    if (!Files.isDirectory(path)) {
      Files.createDirectories(path, permissions("rwx------"));
    }
    Path realPath = path.toRealPath();
    if (!LOCKED.add(realPath)) {
      return false;
    }
    lockedPath = realPath;
    boolean locked = false;
    try {
      lockFile = FileChannel.open(lockPath, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      locked = lockFile.tryLock() != null;
      return locked;
    } finally {
      if (!locked) {
        unlock();
      }
    }
  }

  /**
   * Replaces the file by an empty one that only its owner can read. SQLite gives the WAL the same
   * permissions.
   */
  void createFile() throws IOException {
    deleteFile();
    Files.createFile(file(), permissions("rw-------"));
  }

  /** Deletes the file, unless the directory belongs to another replica. */
  void deleteFile() throws IOException {
    if (lockFile != null) {
      for (String suffix : List.of("", "-wal", "-shm", "-journal")) {
        Files.deleteIfExists(path.resolve(FILE + suffix));
      }
    }
  }

  private FileAttribute<?>[] permissions(String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  void unlock() {
    try (FileChannel closing = lockFile) {
      lockFile = null;
    } catch (IOException e) {
      LOG.warn("the lock file in {} did not close", path, e);
    }
    if (lockedPath != null) {
      LOCKED.remove(lockedPath);
      lockedPath = null;
    }
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
