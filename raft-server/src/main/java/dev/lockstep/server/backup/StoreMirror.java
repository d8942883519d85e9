package dev.lockstep.server.backup;

import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Files of a store in a directory that is made for them and removed at the end, also if the process
 * is told to end. They are empty until they are fetched.
 */
public final class StoreMirror implements FileFetcher, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StoreMirror.class);

  private final StoreLocation location;
  private final ObjectStore store;
  private final Path directory;
  private final Thread lastResort = new Thread(this::remove, "store-mirror-end");

  private StoreMirror(StoreLocation location, ObjectStore store, Path directory) {
    this.location = location;
    this.store = store;
    this.directory = directory;
  }

  /**
   * Makes the directory, still empty.
   *
   * @param parent where to make it: needs room for the largest file
   */
  public static StoreMirror open(StoreLocation location, Path parent) throws IOException {
    return open(location, ObjectStore.openPatiently(location), parent);
  }

  /**
   * As above.
   *
   * @param store closed with this, also if it cannot be made
   */
  static StoreMirror open(StoreLocation location, ObjectStore store, Path parent)
      throws IOException {
    try {
      // For this account alone, as all temporary directories are.
      StoreMirror mirror =
          new StoreMirror(location, store, Files.createTempDirectory(parent, "lockstep-store-"));
      Runtime.getRuntime().addShutdownHook(mirror.lastResort);
      return mirror;
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /**
   * Makes the files whose names are wanted, without their content.
   *
   * @param whole of which files the content is needed at once
   */
  public void outline(Predicate<String> wanted, Predicate<String> whole) throws IOException {
    for (String name : store.list("")) {
      Path file = directory.resolve(name).normalize();
      // Names come from outside.
      if (wanted.test(name) && file.startsWith(directory)) {
        Files.createDirectories(file.getParent());
        Files.createFile(file);
        if (whole.test(file.getFileName().toString())) {
          fetch(file);
        }
      }
    }
  }

  /** Where the files are. */
  public Path directory() {
    return directory;
  }

  /** The store itself. */
  public ObjectStore store() {
    return store;
  }

  @Override
  public void fetch(Path file) throws IOException {
    fetch(file, directory.relativize(file).toString().replace('\\', '/'));
  }

  /** As above, of a file that has another name in the store. */
  void fetch(Path file, String name) throws IOException {
    if (!Files.exists(file) || Files.size(file) == 0) {
      // Whole or not at all: a part could be taken for the end of the archive.
      Path part = file.resolveSibling(file.getFileName() + ".part");
      get(name, part);
      Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /**
   * A node that archives meanwhile joins files with entries, and removes those that were listed.
   */
  private void get(String name, Path part) throws IOException {
    String there = name;
    while (true) {
      try {
        store.get(there, part);
        break;
      } catch (IOException e) {
        String joined = joined(name);
        if (joined.isEmpty() || joined.equals(there)) {
          throw e;
        }
        there = joined;
      }
    }
    long previous = ArchiveSegment.previousOf(fileOf(name));
    if (ArchiveSegment.previousOf(fileOf(there)) < previous) {
      Path whole = part.resolveSibling(part.getFileName() + ".joined");
      Files.move(part, whole, StandardCopyOption.REPLACE_EXISTING);
      ArchiveSegmentWriter.copyAfter(previous, whole, part);
      Files.delete(whole);
    }
  }

  /** The file with entries that has all of this one's; the empty text if there is none. */
  private String joined(String name) throws IOException {
    String file = fileOf(name);
    String directory = name.substring(0, name.length() - file.length());
    return store.list(directory).stream()
        .filter(other -> fileOf(other).length() == other.length() - directory.length())
        .filter(other -> !other.equals(name) && ArchiveSegment.covers(fileOf(other), file))
        .findFirst()
        .orElse("");
  }

  private static String fileOf(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  @Override
  public void release(Path file) throws IOException {
    Files.write(file, new byte[0]);
  }

  /** The text with the places in the store that the user knows, not those of the copies. */
  public String inWords(String text) {
    return text.replace(directory.toString(), location.toString());
  }

  private void remove() {
    try {
      StateCopy.remove(directory);
    } catch (IOException e) {
      LOG.warn("{} was not removed", directory, e);
    }
  }

  @Override
  public void close() {
    store.close();
    remove();
    try {
      Runtime.getRuntime().removeShutdownHook(lastResort);
    } catch (IllegalStateException e) {
      // The JVM is about to end, and the hook runs anyway.
    }
  }
}
