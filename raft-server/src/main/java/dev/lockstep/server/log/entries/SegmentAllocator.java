package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides new segment files, reusing obsolete files where possible. Files are filled with zeros in
 * advance, because an fsync of already allocated blocks needs no commit of the file system's
 * journal. Thread-safe.
 */
final class SegmentAllocator {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentAllocator.class);

  private static final String UNFINISHED_FIRST = "first.new";
  private static final int FREE_FILES_MAX = 4;
  private static final byte[] ZEROS = new byte[16 << 10];

  /**
   * How many zero bytes preallocation writes between fsyncs. This limits the dirty data that an
   * fsync of new log entries may have to wait for.
   */
  private static final int UNSYNCED_BYTES_MAX = 1 << 20;

  private final Disk disk;
  private final SegmentSizes sizes;
  private final LongSupplier generations;

  /** Numbers of the files that the log no longer needs, the oldest first. */
  private final Deque<Long> free = new ArrayDeque<>();

  /**
   * The highest segment number that has been handed out, or for which preallocation has been
   * attempted.
   */
  private long begun;

  /** The next segment, if it is ready; else null. */
  private SegmentHeader spare;

  SegmentAllocator(Disk disk, SegmentSizes sizes, LongSupplier generations) {
    this.disk = disk;
    this.sizes = sizes;
    this.generations = generations;
  }

  /** Atomically creates the first segment file of an empty log. */
  void createFirst() throws IOException {
    SegmentHeader header = format(UNFINISHED_FIRST, 1, sizes.firstBytes(), true);
    try (SegmentWriter writer =
        new SegmentWriter(disk, UNFINISHED_FIRST, header, new OffsetTable(), Blocks.BYTES)) {
      writer.write(1, 1, List.of());
    }
    disk.rename(UNFINISHED_FIRST, Segment.nameOf(1));
  }

  /**
   * Creates the next segment file ahead of time. If that fails, {@link #takeAfter} creates the file
   * when it is needed.
   */
  synchronized void preallocateAfter(SegmentHeader current) {
    long number = current.number() + 1;
    if (number <= begun || !disk.hasSpaceToSpare()) {
      return;
    }
    begun = number;
    try {
      spare = make(number, sizes.after(current.bytes()), true);
    } catch (IOException e) {
      LOG.warn("{} could not be preallocated: {}", Segment.nameOf(number), e.toString());
    }
  }

  /**
   * Returns the header of the segment that follows {@code current}, creating the file unless a
   * large enough one was preallocated. The file's directory entry and header have been fsynced.
   */
  synchronized SegmentHeader takeAfter(SegmentHeader current, int bytesMin) throws IOException {
    SegmentHeader ready = spare;
    spare = null;
    begun = current.number() + 1;
    if (ready != null && ready.bytes() >= bytesMin) {
      return ready;
    }
    // Do not fill the new file with zeros: entries are waiting to be written, and would overwrite
    // the zeros at once.
    return make(begun, Math.max(bytesMin, sizes.after(current.bytes())), false);
  }

  private SegmentHeader make(long number, int bytes, boolean fill) throws IOException {
    String name = Segment.nameOf(number);
    if (!free.isEmpty() && !disk.list().contains(name)) {
      disk.rename(Segment.nameOf(free.removeLast()), name);
    }
    SegmentHeader header = format(name, number, bytes, fill);
    disk.syncDirectory();
    return header;
  }

  private SegmentHeader format(String name, long number, int bytes, boolean fill)
      throws IOException {
    SegmentHeader header = new SegmentHeader(number, generations.getAsLong(), bytes);
    try (Disk.Handle file = disk.open(name)) {
      if (fill) {
        fillWithZeros(file, bytes);
      }
      file.setLength(bytes);
      file.write(0, header.encode());
      // Write an empty footer block now, to allocate its disk space. Startup can then write the
      // real footer even if the disk is full.
      file.write(header.sealPosition(), Blocks.empty());
      file.sync();
    }
    return header;
  }

  /** Extends the file with zeros to the given size. Stops early if free disk space runs low. */
  private void fillWithZeros(Disk.Handle file, int bytes) throws IOException {
    long start = file.length();
    for (long at = start; at < bytes && disk.hasSpaceToSpare(); at += ZEROS.length) {
      if (at > start && (at - start) % UNSYNCED_BYTES_MAX == 0) {
        file.sync();
      }
      file.write(at, ZEROS, (int) Math.min(ZEROS.length, bytes - at));
    }
  }

  /**
   * Makes a closed log segment's file available for reuse. The removal of all its entries from the
   * log must already be durable.
   */
  synchronized void recycle(long number) {
    free.addLast(number);
  }

  /**
   * Deletes unused segment files, keeping a few for reuse unless disk space is short. Does not
   * block the thread that writes the log.
   */
  void deleteSurplus() {
    for (Long number = takeSurplus(); number != null; number = takeSurplus()) {
      try {
        disk.delete(Segment.nameOf(number));
      } catch (IOException e) {
        LOG.warn(
            "could not delete {}, which remains until the next start: {}",
            Segment.nameOf(number),
            e.toString());
      }
    }
  }

  private synchronized Long takeSurplus() {
    boolean keep = free.isEmpty() || (free.size() <= FREE_FILES_MAX && disk.hasSpaceToSpare());
    return keep ? null : free.removeFirst();
  }
}
