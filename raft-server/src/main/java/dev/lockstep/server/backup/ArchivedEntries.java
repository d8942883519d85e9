package dev.lockstep.server.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Iterates over one node's archived log entries after a given index, across segment files. Throws
 * on a missing entry or a damaged file. Not thread-safe.
 */
final class ArchivedEntries implements AutoCloseable {
  private final List<Path> files;
  private final FileFetcher fetcher;
  private int nextFile;
  private ArchiveSegmentReader reader;
  private long last;

  private ArchivedEntries(List<Path> files, FileFetcher fetcher, int nextFile, long last) {
    this.files = files;
    this.fetcher = fetcher;
    this.nextFile = nextFile;
    this.last = last;
  }

  /** Reads the entries after this index from local files. */
  static ArchivedEntries after(Path directory, long index) throws IOException {
    return after(directory, index, FileFetcher.NONE);
  }

  /** Reads the entries after this index, downloading one segment file at a time. */
  static ArchivedEntries after(Path directory, long index, FileFetcher fetcher) throws IOException {
    List<Path> files = ArchiveDirectory.segments(directory);
    int first = 0;
    while (first + 1 < files.size() && ArchiveSegment.previousOf(files.get(first + 1)) <= index) {
      first++;
    }
    return new ArchivedEntries(files, fetcher, first, index);
  }

  /**
   * Returns the next entry, or null at the end of the archive.
   *
   * @throws MissingEntriesException if there is a gap before the next entry
   * @throws BackupException if a file is damaged
   */
  ArchiveSegment.Entry next() throws IOException {
    while (true) {
      if (reader == null) {
        if (nextFile == files.size()) {
          return null;
        }
        Path file = files.get(nextFile);
        fetcher.fetch(file);
        reader = ArchiveSegmentReader.open(file);
        nextFile++;
      }
      ArchiveSegment.Entry entry = reader.next();
      if (entry == null) {
        endFile();
      } else if (entry.index() > last) {
        if (entry.previous() > last) {
          throw new MissingEntriesException(
              files.get(nextFile - 1) + " begins after them", last, entry.previous());
        }
        last = entry.index();
        return entry;
      }
    }
  }

  private void endFile() throws IOException {
    boolean complete = reader.isComplete();
    close();
    if (!complete && nextFile < files.size()) {
      throw new BackupException(
          files.get(nextFile - 1)
              + " ends early, after index "
              + last
              + ", although newer files follow it");
    }
  }

  /** Returns the log index of the last entry that was read. */
  long last() {
    return last;
  }

  @Override
  public void close() throws IOException {
    if (reader != null) {
      reader.close();
      reader = null;
      fetcher.release(files.get(nextFile - 1));
    }
  }
}
