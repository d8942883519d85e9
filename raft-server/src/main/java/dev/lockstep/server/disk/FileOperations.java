package dev.lockstep.server.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Performs file system operations such as copying, deleting and fsyncing. They are instance methods
 * so that tests can override them to simulate a crash after any operation.
 */
public class FileOperations {
  /** The number of bytes between fsyncs when a large file is copied. */
  static final long FORCED_BYTES = 4 << 20;

  private static final long PIECE_BYTES = 1 << 20;

  public void makeDirectory(Path directory) throws IOException {
    Files.createDirectory(directory);
  }

  /**
   * Copies a file at a limited rate, and fsyncs the copy at regular intervals. A single large fsync
   * at the end would stall the Raft log's writes.
   *
   * @param to the destination, which must not exist
   */
  public void copy(Path from, Path to, TransferThrottle throttle) throws IOException {
    try (FileChannel source = FileChannel.open(from, StandardOpenOption.READ);
        FileChannel target =
            FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      long size = source.size();
      long forced = 0;
      long position = 0;
      while (position < size) {
        long copied = source.transferTo(position, Math.min(PIECE_BYTES, size - position), target);
        if (copied <= 0) {
          throw new IOException(from + " ended after " + position + " of " + size + " bytes");
        }
        position += copied;
        if (position - forced >= FORCED_BYTES) {
          target.force(false);
          forced = position;
        }
        throttle.pass(copied);
      }
      target.force(true);
    }
  }

  /** Returns the number of bytes that can still be written to the directory's disk. */
  public long usableBytes(Path directory) throws IOException {
    // File.getUsableSpace is cheap, but returns 0 both for an error and for a full disk. Only then
    // ask the FileStore, which tells the two apart but has to read the mount table.
    long bytes = directory.toFile().getUsableSpace();
    return bytes > 0 ? bytes : Files.getFileStore(directory).getUsableSpace();
  }

  /** Forces a file's or a directory's content to the disk. */
  public void force(Path path) throws IOException {
    Fsync.force(path);
  }

  public void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Deletes a directory with what is in it. */
  public void deleteTree(Path directory) throws IOException {
    List<Path> paths;
    try (Stream<Path> walk = Files.walk(directory)) {
      paths = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : paths) {
      delete(path);
    }
  }

  public void delete(Path path) throws IOException {
    Files.deleteIfExists(path);
  }

  /** Returns the total size of the directory's disk, or 0 if unknown. */
  public long totalBytes(Path directory) {
    return directory.toFile().getTotalSpace();
  }
}
