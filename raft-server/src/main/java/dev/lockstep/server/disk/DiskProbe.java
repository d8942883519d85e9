package dev.lockstep.server.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and syncs one block at intervals, so that a {@link DiskWatch} also knows about a disk that
 * nothing else writes to. The file is unlinked as soon as it is open. Owns a thread.
 */
final class DiskProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);
  static final long INTERVAL_MILLIS = 2_000;

  /** A slow sync is repeated this soon, so that a single one does not count for long. */
  private static final long REPEAT_MILLIS = 250;

  /** With less free space, an error is put down to a full disk, which is another problem. */
  private static final long FREE_BYTES_MIN = 1 << 20;

  private static final int BLOCK_BYTES = 4_096;

  private final Path directory;
  private final DiskWatch watch;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  /** Null until the file could be made. Confined to the thread once that runs. */
  private FileChannel file;

  DiskProbe(Path directory) {
    this.directory = directory;
    this.watch = new DiskWatch(directory);
    open();
    this.thread = DaemonThreads.create("lockstep-disk-probe", this::run);
    thread.start();
  }

  DiskWatch watch() {
    return watch;
  }

  private void open() {
    try {
      file = FileChannel.open(directory.resolve("node.probe"), CREATE, WRITE, DELETE_ON_CLOSE);
      file.write(ByteBuffer.allocate(BLOCK_BYTES), 0);
    } catch (IOException e) {
      LOG.debug("the disk of {} cannot be probed yet", directory, e);
      closeFile();
    }
  }

  private void run() {
    long pauseMillis = INTERVAL_MILLIS;
    while (!Uninterruptibles.awaitUninterruptibly(closed, pauseMillis, TimeUnit.MILLISECONDS)) {
      try {
        probe();
      } catch (OutOfMemoryError e) {
        // The next probe may find memory.
      }
      pauseMillis = watch.syncMillis() < DiskWatch.SLOW_MILLIS ? INTERVAL_MILLIS : REPEAT_MILLIS;
    }
    closeFile();
  }

  private void probe() {
    try {
      watch.sync(this::write);
      watch.probed("");
    } catch (IOException e) {
      // A directory that cannot be read reports no size.
      boolean full =
          directory.toFile().getTotalSpace() > 0
              && directory.toFile().getUsableSpace() < FREE_BYTES_MIN;
      watch.probed(full ? "" : String.valueOf(e.getMessage()));
    }
  }

  private void write() throws IOException {
    if (file == null) {
      open();
    }
    if (file != null) {
      file.write(ByteBuffer.allocate(BLOCK_BYTES), 0);
      file.force(false);
    }
  }

  private void closeFile() {
    try (FileChannel former = file) {
      file = null;
    } catch (IOException e) {
      LOG.debug("the probe of {} did not close cleanly", directory, e);
    }
  }

  /** Waits for the thread, and thus for the disk. */
  @Override
  public void close() {
    closed.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
