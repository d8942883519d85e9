package dev.lockstep.server.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a database's disks have space for new entries. A reserve stays free, so that
 * logged entries can be applied and the Raft engine never sees a full disk. Results are cached for
 * 100 ms. Thread-safe.
 */
public final class DiskSpace {
  private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

  /** The maximum size of the reserve that is kept free on each disk. */
  static final long RESERVE_BYTES_MAX = 256L << 20;

  /** The reserve of free space is at most the disk's size divided by this number. */
  static final long RESERVE_PART = 20;

  /** With fewer free bytes than this, even a small write may fail. */
  private static final long EXHAUSTED_BYTES = 64 << 10;

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MIB = 1 << 20;

  private final FileOperations disk;
  private final LongSupplier nanoTime;
  private final List<Path> directories = new CopyOnWriteArrayList<>();
  private long measuredNanos;
  private boolean measured;

  /**
   * A message that describes the lack of disk space, or an empty string if there is enough space.
   */
  private volatile String shortage = "";

  public DiskSpace(FileOperations disk, LongSupplier nanoTime, Path directory) {
    this.disk = disk;
    this.nanoTime = nanoTime;
    directories.add(directory);
  }

  /** Adds the directory's disk to the disks whose free space is monitored. */
  public void watch(Path directory) {
    directories.add(directory);
  }

  /** Whether free space is below the reserve, so that new entries are refused. */
  public boolean isLow() {
    return !shortage().isEmpty();
  }

  /**
   * Returns a message that names a disk with too little free space, or an empty string if all disks
   * have enough.
   */
  public String shortage() {
    synchronized (this) {
      long now = nanoTime.getAsLong();
      if (measured && now - measuredNanos < POLL_NANOS) {
        return shortage;
      }
      measured = true;
      measuredNanos = now;
      measure();
      return shortage;
    }
  }

  /**
   * Returns the smallest number of free bytes among the monitored disks, or 0 if no disk can be
   * queried.
   */
  public long freeBytes() {
    long least = Long.MAX_VALUE;
    for (Path directory : directories) {
      try {
        least = Math.min(least, disk.usableBytes(directory));
      } catch (IOException e) {
        LOG.debug("the room on the disk of {} is not known", directory, e);
      }
    }
    return least == Long.MAX_VALUE ? 0 : least;
  }

  /** Whether even the reserve of a disk is used up, as when other programs have filled it. */
  public boolean isExhausted() {
    return isLow() && freeBytes() < EXHAUSTED_BYTES;
  }

  /** Returns the free bytes beyond the reserve, which are negative if the reserve is in use. */
  public static long roomBytes(Path directory) throws IOException {
    return roomBytes(new FileOperations(), directory);
  }

  private static long roomBytes(FileOperations disk, Path directory) throws IOException {
    return disk.usableBytes(directory) - reserveOf(disk.totalBytes(directory));
  }

  /**
   * Returns the size of all files below a directory, or 0 if it is missing. Files may come and go
   * meanwhile.
   */
  public static long bytesIn(Path directory) {
    File[] entries = directory.toFile().listFiles();
    if (entries == null) {
      return 0;
    }
    long bytes = 0;
    for (File entry : entries) {
      bytes += entry.isDirectory() ? bytesIn(entry.toPath()) : entry.length();
    }
    return bytes;
  }

  /** Returns how many bytes stay free on a disk of this size. */
  public static long reserveOf(long totalBytes) {
    return Math.min(RESERVE_BYTES_MAX, totalBytes / RESERVE_PART);
  }

  /**
   * Checks that {@code bytes} can be written without using the disk's reserve of free space.
   *
   * @param directory an existing directory on the disk
   * @param what describes the data in the error message
   * @throws DiskFullException if there is too little space
   */
  public static void require(Path directory, long bytes, String what) throws IOException {
    require(new FileOperations(), directory, bytes, what);
  }

  public static void require(FileOperations disk, Path directory, long bytes, String what)
      throws IOException {
    long room = roomBytes(disk, directory);
    if (room < bytes) {
      long reserve = reserveOf(disk.totalBytes(directory));
      throw new DiskFullException(
          "there is no room for "
              + what
              + " on the disk of "
              + directory
              + " ("
              + DiskFullException.SQL_STATE
              + "): "
              + bytes
              + " bytes are needed, "
              + (room + reserve)
              + " are free, of which "
              + reserve
              + " are to stay free");
    }
  }

  private void measure() {
    boolean was = !shortage.isEmpty();
    String found = "";
    for (Path directory : directories) {
      long total = disk.totalBytes(directory);
      if (total <= 0) {
        // The directory does not exist yet, or its file system reports no size.
        continue;
      }
      long free;
      try {
        free = disk.usableBytes(directory);
      } catch (IOException e) {
        LOG.debug("the room on the disk of {} is not known", directory, e);
        continue;
      }
      long reserve = reserveOf(total);
      // Once space has run low, require 25% more than the reserve before accepting writes again, so
      // that the node does not keep switching back and forth.
      long wanted = was ? reserve + reserve / 4 : reserve;
      if (free < wanted) {
        found =
            free / MIB
                + " MiB are free on the disk of "
                + directory
                + ", "
                + (wanted + MIB - 1) / MIB
                + " MiB are needed";
        break;
      }
    }
    shortage = found;
    if (!was && !found.isEmpty()) {
      LOG.error("new writes are refused: {}", found);
    } else if (was && found.isEmpty()) {
      LOG.info("there is room for writes again");
    }
  }
}
