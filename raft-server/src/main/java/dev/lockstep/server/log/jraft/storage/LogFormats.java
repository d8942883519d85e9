package dev.lockstep.server.log.jraft.storage;

import dev.lockstep.server.disk.Fsync;
import dev.lockstep.server.log.entries.EntryLog;
import dev.lockstep.server.log.entries.FileDisk;
import dev.lockstep.server.log.jraft.snapshot.SnapshotFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the format of a closed member's log. One rule covers a crash between any two steps,
 * whichever version starts next: as long as a log of format 1 exists, it is the member's log.
 */
public final class LogFormats {
  private static final Logger LOG = LoggerFactory.getLogger(LogFormats.class);

  /**
   * Each attempt has a directory of its own: a killed node's converter may live a moment longer.
   */
  private static final String WORK_PREFIX = "converting-";

  private final Path directory;
  private final Path segments;
  private final Path rocksDb;

  /** Every RocksDB has this file. */
  private final Path current;

  /** Marks a log of format 1 that was being replaced by a snapshot. It counts as empty. */
  private final Path resetting;

  /**
   * @param directory of the member, as in its options
   */
  public LogFormats(Path directory) {
    this.directory = directory;
    this.segments = EngineStorage.logIn(directory);
    this.rocksDb = directory.resolve("log");
    this.current = rocksDb.resolve("CURRENT");
    this.resetting = directory.resolve("log.resetting");
  }

  private boolean isFormat1() {
    return Files.exists(current) || Files.exists(resetting);
  }

  /** Converts a log of format 1, if there is one, and deletes what is left of it. */
  public void upgrade() throws IOException {
    deleteLeftovers(WORK_PREFIX + "*");
    if (isFormat1()) {
      LOG.warn("converting the log in {} to format 2", directory);
      deleteTree(segments);
      if (Files.exists(resetting)) {
        EntryLog.open(FileDisk.in(segments), 0).close();
      } else {
        convert(LogConverter.Direction.UPGRADE, rocksDb, segments);
      }
      Files.deleteIfExists(current);
    }
    if (FileDisk.hasLog(segments)) {
      // Format 1 must be gone for good before the segments get an entry.
      if (Files.exists(rocksDb)) {
        Fsync.force(rocksDb);
      }
      if (Files.deleteIfExists(resetting)) {
        Fsync.force(directory);
      }
      deleteLeftovers("{log,librocksdbjni*}");
    }
  }

  /** Converts the log back to format 1, unless it has that format or does not exist. */
  public void downgrade() throws IOException {
    deleteLeftovers(WORK_PREFIX + "*");
    if (!isFormat1() && FileDisk.hasLog(segments)) {
      deleteTree(rocksDb);
      convert(LogConverter.Direction.DOWNGRADE, segments, rocksDb);
    }
    if (isFormat1()) {
      Fsync.force(directory);
      deleteTree(segments);
    }
  }

  private void convert(LogConverter.Direction direction, Path source, Path target)
      throws IOException {
    try {
      Path copy = Files.createTempDirectory(directory, WORK_PREFIX).resolve("copy");
      ConverterProcess.convert(direction, source, copy);
      SnapshotFiles.force(copy);
      Files.move(copy, target, StandardCopyOption.ATOMIC_MOVE);
      Fsync.force(directory);
    } catch (IOException e) {
      throw new IOException("the log in " + source + " cannot be converted: " + e.getMessage(), e);
    } finally {
      deleteLeftovers(WORK_PREFIX + "*");
    }
  }

  private void deleteLeftovers(String glob) {
    try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(directory, glob)) {
      for (Path leftover : leftovers) {
        deleteTree(leftover);
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("unused files stay in {} until the next start: {}", directory, e.toString());
    }
  }

  private static void deleteTree(Path root) throws IOException {
    if (Files.exists(root)) {
      try (Stream<Path> walk = Files.walk(root)) {
        for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(path);
        }
      }
    }
  }
}
