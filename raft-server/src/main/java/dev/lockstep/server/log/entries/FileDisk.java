package dev.lockstep.server.log.entries;

import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.disk.Fsync;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link Disk} that is backed by a real directory in the file system. */
public final class FileDisk implements Disk {
  private static final Logger LOG = LoggerFactory.getLogger(FileDisk.class);

  /**
   * A segment file is preallocated only if this much disk space stays free, or 1/{@link #FREE_PART}
   * of the disk if that is less. The node starts refusing writes when only half as much is free, so
   * preallocation alone never makes it refuse writes.
   */
  private static final long FREE_BYTES_MIN = 512L << 20;

  private static final long FREE_PART = 10;

  /** Limits the native buffer that the JVM allocates for each read. */
  private static final int READ_BYTES_MAX = 64 << 10;

  private final Path directory;
  private final DiskWatch watch;

  private FileDisk(Path directory, DiskWatch watch) {
    this.directory = directory;
    this.watch = watch;
  }

  /**
   * Returns a disk for the directory, which is created if missing. The parent directory must exist.
   */
  public static FileDisk in(Path directory) throws IOException {
    return in(directory, DiskWatch.none());
  }

  /** Like {@link #in(Path)}, and lets the watch measure the syncs. */
  public static FileDisk in(Path directory, DiskWatch watch) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectory(directory);
    }
    Fsync.force(directory.toAbsolutePath().getParent());
    return new FileDisk(directory, watch);
  }

  /** Whether the directory exists and has a segment. */
  public static boolean hasLog(Path directory) throws IOException {
    try {
      return !Segment.numbersIn(new FileDisk(directory, DiskWatch.none())).isEmpty();
    } catch (NoSuchFileException | NotDirectoryException e) {
      // Any other error may pass, and does not show that the log is gone.
      return false;
    }
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  @Override
  public Handle open(String name) throws IOException {
    return new OpenFile(new RandomAccessFile(directory.resolve(name).toFile(), "rw"));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
  }

  @Override
  public void syncDirectory() throws IOException {
    watch.sync(() -> Fsync.force(directory));
  }

  @Override
  public boolean hasSpaceToSpare() {
    File file = directory.toFile();
    long reserve = Math.min(FREE_BYTES_MIN, file.getTotalSpace() / FREE_PART);
    return file.getUsableSpace() > reserve + SegmentSizes.DEFAULT.bytesMax();
  }

  /**
   * A handle that reads and writes through {@link RandomAccessFile}. A {@code FileChannel} would
   * need direct memory, and interrupting one reader would close the channel for all threads.
   */
  private final class OpenFile implements Handle {
    private final RandomAccessFile file;

    OpenFile(RandomAccessFile file) {
      this.file = file;
    }

    @Override
    public synchronized long length() throws IOException {
      return file.length();
    }

    @Override
    public synchronized void setLength(long length) throws IOException {
      file.setLength(length);
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) throws IOException {
      for (int done = 0; done < length; done += READ_BYTES_MAX) {
        synchronized (this) {
          file.seek(position + done);
          file.readFully(bytes, offset + done, Math.min(READ_BYTES_MAX, length - done));
        }
      }
    }

    @Override
    public synchronized void write(long position, byte[] bytes, int length) throws IOException {
      file.seek(position);
      file.write(bytes, 0, length);
    }

    @Override
    public void sync() throws IOException {
      watch.sync(() -> file.getChannel().force(false));
    }

    @Override
    public synchronized void close() {
      try {
        file.close();
      } catch (IOException e) {
        LOG.warn("a file of the log did not close cleanly", e);
      }
    }
  }
}
