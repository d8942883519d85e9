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
 * Converts a member's Raft log from format 1 (RocksDB) to format 2 (segment files). The log must be
 * closed. If a crash during the conversion leaves both formats on disk, the format 1 log is the
 * valid one. Old and new Lockstep versions thus both start from the right log.
 */
public final class LogFormats {
  private static final Logger LOG = LoggerFactory.getLogger(LogFormats.class);

  /**
   * The name prefix of temporary conversion directories. Each attempt gets its own directory,
   * because a converter process may briefly outlive a killed node.
   */
  private static final String WORK_PREFIX = "converting-";

  private final Path directory;
  private final Path segments;
  private final Path rocksDb;

  /** The {@code CURRENT} file, whose presence shows that a RocksDB database exists. */
  private final Path current;

  /**
   * A marker file that exists if the node stopped while it was discarding its RocksDB log in favor
   * of a Raft snapshot. If the file exists, the RocksDB log is treated as empty.
   */
  private final Path resetting;

  /**
   * Creates a converter for one member's log.
   *
   * @param directory the directory that holds the member's log, vote and snapshots
   */
  public LogFormats(Path directory) {
    this.directory = directory;
    this.segments = EngineStorage.logIn(directory);
    this.rocksDb = directory.resolve("log");
    this.current = rocksDb.resolve("CURRENT");
    this.resetting = directory.resolve("log.resetting");
  }

  boolean isFormat1() {
    return Files.exists(current) || Files.exists(resetting);
  }

  /**
   * Converts a format 1 (RocksDB) log to segment files, if there is such a log, and deletes the old
   * files.
   */
  public void upgrade() throws IOException {
    deleteLeftovers(WORK_PREFIX + "*");
    if (isFormat1()) {
      LOG.warn("converting the log in {} to format 2", directory);
      deleteTree(segments);
      if (Files.exists(resetting)) {
        EntryLog.open(FileDisk.in(segments), 0).close();
      } else {
        convert();
      }
      Files.deleteIfExists(current);
    }
    if (FileDisk.hasLog(segments)) {
      // Make the removal of the RocksDB log durable before any new entry is written to the segment
      // files.
      if (Files.exists(rocksDb)) {
        Fsync.force(rocksDb);
      }
      if (Files.deleteIfExists(resetting)) {
        Fsync.force(directory);
      }
      deleteLeftovers("{log,librocksdbjni*}");
    }
  }

  private void convert() throws IOException {
    try {
      Path copy = Files.createTempDirectory(directory, WORK_PREFIX).resolve("copy");
      ConverterProcess.convert(rocksDb, copy);
      SnapshotFiles.force(copy);
      Files.move(copy, segments, StandardCopyOption.ATOMIC_MOVE);
      Fsync.force(directory);
    } catch (IOException e) {
      throw new IOException("the log in " + rocksDb + " cannot be converted: " + e.getMessage(), e);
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
