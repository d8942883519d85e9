package dev.lockstep.server.backup;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.command.Command;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names and lists the files in one node's archive: base backups and segments of log entries. */
final class ArchiveDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveDirectory.class);
  private static final String BASE_FILE = "base-[0-9]{19}\\.db";
  private static final String MANIFEST_FILE = "base-[0-9]{19}\\.db\\.manifest";

  /**
   * The maximum directory depth of the search for archive files. {@link ArchivedDatabases} has
   * their paths.
   */
  private static final int DEPTH_MAX = 6;

  private ArchiveDirectory() {}

  static Path baseFile(Path directory, long index) {
    return directory.resolve(baseName(index));
  }

  static String baseName(long index) {
    return String.format(Locale.ROOT, "base-%019d.db", index);
  }

  /**
   * Returns what tells a file or directory from another one at the same path, as after a mount.
   * Returns nothing if the path does not exist.
   */
  static Optional<Object> identityOf(Path path) throws IOException {
    try {
      Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
      return Optional.of(key == null ? path : key);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  static boolean isBase(String name) {
    return name.matches(BASE_FILE);
  }

  static boolean isManifest(String name) {
    return name.matches(MANIFEST_FILE);
  }

  /** Whether the last component of a path names an archive file. */
  static boolean isArchived(String name) {
    String last = name.substring(name.lastIndexOf('/') + 1);
    return isBase(last) || isManifest(last) || ArchiveSegment.previousOf(last) >= 0;
  }

  /**
   * Returns the complete base backups, the oldest first.
   *
   * @throws BackupException if a manifest is missing or damaged
   */
  static List<BackupFile> bases(Path directory) throws IOException {
    return bases(
        directory,
        damage -> {
          throw damage;
        });
  }

  /** Handles a damaged base backup. */
  interface Damage {
    void found(BackupException damage) throws BackupException;
  }

  /**
   * Lists the base backups, oldest first. Those with a bad manifest go to {@code damage} instead.
   */
  static List<BackupFile> bases(Path directory, Damage damage) throws IOException {
    List<BackupFile> bases = new ArrayList<>();
    for (Path file : files(directory)) {
      if (isBase(file.getFileName().toString())) {
        try {
          BackupFile base = BackupFile.open(file);
          checkIndex(file.getFileName().toString(), base.manifest());
          bases.add(base);
        } catch (BackupException e) {
          damage.found(e);
        }
      }
    }
    return bases;
  }

  /**
   * Checks the manifest's index against the file name. A wrong index would cause needed entries to
   * be deleted, or the wrong ones to be replayed.
   *
   * @throws BackupException if the manifest does not belong to the base backup with this name
   */
  static void checkIndex(String name, BackupManifest manifest) throws BackupException {
    if (!baseName(manifest.state().index()).equals(name)) {
      throw new BackupException(
          BackupManifest.nameFor(name) + " is damaged: it says index " + manifest.state().index());
    }
  }

  /**
   * Lists the segment files, oldest first, omitting any whose entries are all in another segment.
   */
  static List<Path> segments(Path directory) throws IOException {
    List<String> names =
        files(directory).stream().map(file -> file.getFileName().toString()).toList();
    return ArchiveSegment.uncovered(names).stream().map(directory::resolve).toList();
  }

  /**
   * Finds the per-node directories in an archive. The given directory itself may be one of them.
   */
  static List<Path> nodes(Path archive) throws IOException {
    if (!Files.isDirectory(archive)) {
      throw new BackupException("there is no archive " + archive);
    }
    List<Path> nodes = new ArrayList<>();
    Files.walkFileTree(
        archive,
        Set.of(),
        DEPTH_MAX,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
            if (isOfNode(path)) {
              nodes.add(path);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path path, IOException e) {
            // Such failures are expected: only root can read lost+found, and a running node deletes
            // files.
            LOG.debug("{} is ignored", path, e);
            return FileVisitResult.CONTINUE;
          }
        });
    return nodes;
  }

  /** The last entry of an archive. The clock is 0 if it is not known. */
  record End(long index, long clockMillis) {}

  /** Returns the last archived entry that can be read, up to an index; 0 if there is none. */
  static End endOf(Path directory, long indexMax, FileFetcher fetcher) throws IOException {
    Path newest = null;
    for (Path segment : segments(directory)) {
      newest = ArchiveSegment.previousOf(segment) < indexMax ? segment : newest;
    }
    if (newest == null) {
      return new End(0, 0);
    }
    long last = ArchiveSegment.previousOf(newest);
    long clock = 0;
    fetcher.fetch(newest);
    try (ArchiveSegmentReader reader = ArchiveSegmentReader.open(newest)) {
      for (ArchiveSegment.Entry entry = reader.next();
          entry != null && entry.index() <= indexMax;
          entry = reader.next()) {
        last = reader.lastIndex();
        clock = Command.decode(entry.entry().command()).clockAfter(clock);
      }
    } catch (BackupException | ProtocolException e) {
      LOG.warn("the archive in {} can be read up to index {} only", directory, last, e);
    }
    return new End(last, clock);
  }

  /**
   * Whether two nodes' archive directories come from the same Raft log, for archives that do not
   * record their history. Compares entries with the same index. Entries from clients contain a
   * random session id, so they do not match by chance. If there are none to compare, as after the
   * move of an idle database, the database id decides.
   */
  static boolean areOfOneLog(Path one, Path other, FileFetcher fetcher) {
    try {
      long from = Math.max(firstOf(one), firstOf(other));
      try (ArchivedEntries left = ArchivedEntries.after(one, from, fetcher);
          ArchivedEntries right = ArchivedEntries.after(other, from, fetcher)) {
        ArchiveSegment.Entry mine = left.next();
        ArchiveSegment.Entry theirs = right.next();
        while (mine != null && theirs != null) {
          if (mine.index() < theirs.index()) {
            mine = left.next();
          } else if (mine.index() > theirs.index()) {
            theirs = right.next();
          } else if (!Arrays.equals(mine.entry().command(), theirs.entry().command())) {
            return false;
          } else if (hasSession(mine)) {
            return true;
          } else {
            mine = left.next();
            theirs = right.next();
          }
        }
      }
    } catch (IOException e) {
      LOG.warn("{} and {} cannot be compared", one, other, e);
    }
    String id = ArchivedDatabases.databaseIdOf(one);
    return !id.isEmpty() && id.equals(ArchivedDatabases.databaseIdOf(other));
  }

  /**
   * Whether the log entry contains a client's session id. Session ids are random, so two archives
   * that share such an entry come from the same log. Other entries can be identical in unrelated
   * logs.
   */
  private static boolean hasSession(ArchiveSegment.Entry entry) {
    return switch (Command.decode(entry.entry().command()).type()) {
      case OPEN_SESSION, RENEW_SESSION, CLOSE_SESSION, EXECUTE, TRANSACTION, VOIDED_WRITE -> true;
      default -> false;
    };
  }

  private static long firstOf(Path directory) throws IOException {
    List<Path> segments = segments(directory);
    return segments.isEmpty() ? 0 : ArchiveSegment.previousOf(segments.get(0));
  }

  private static boolean isOfNode(Path directory) {
    try {
      return files(directory).stream()
          .anyMatch(file -> file.getFileName().toString().matches(BASE_FILE));
    } catch (IOException e) {
      return false;
    }
  }

  /** Lists the files sorted by name, which is also by log index. */
  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .sorted(Comparator.comparing(file -> file.getFileName().toString()))
          .toList();
    }
  }
}
