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
 * Mirrors an object store in a temporary directory, which is deleted on close or JVM shutdown.
 * Files are empty placeholders until fetched.
 */
public final class StoreMirror implements FileFetcher, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StoreMirror.class);

  private final StoreLocation location;
  private final ObjectStore store;
  private final Path directory;
  private final Thread shutdownHook = new Thread(this::remove, "store-mirror-end");

  private StoreMirror(StoreLocation location, ObjectStore store, Path directory) {
    this.location = location;
    this.store = store;
    this.directory = directory;
  }

  /**
   * Creates an empty mirror in a new temporary directory.
   *
   * @param parent the parent of that directory, which needs space for the largest file
   */
  public static StoreMirror open(StoreLocation location, Path parent) throws IOException {
    return open(location, ObjectStore.openPatiently(location), parent);
  }

  /**
   * Creates an empty mirror.
   *
   * @param store closed with the mirror, or if this method fails
   */
  static StoreMirror open(StoreLocation location, ObjectStore store, Path parent)
      throws IOException {
    try {
      // Temporary directories are accessible only to their owner.
      StoreMirror mirror =
          new StoreMirror(location, store, Files.createTempDirectory(parent, "lockstep-store-"));
      Runtime.getRuntime().addShutdownHook(mirror.shutdownHook);
      return mirror;
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /**
   * Creates an empty local file for each object in the store whose name matches {@code wanted}.
   *
   * @param whole selects the files whose content is downloaded immediately
   */
  public void outline(Predicate<String> wanted, Predicate<String> whole) throws IOException {
    for (String name : store.list("")) {
      Path file = directory.resolve(name).normalize();
      // Object names are untrusted, so guard against path traversal.
      if (wanted.test(name) && file.startsWith(directory)) {
        Files.createDirectories(file.getParent());
        Files.createFile(file);
        if (whole.test(file.getFileName().toString())) {
          fetch(file);
        }
      }
    }
  }

  public Path directory() {
    return directory;
  }

  public ObjectStore store() {
    return store;
  }

  @Override
  public void fetch(Path file) throws IOException {
    fetch(file, directory.relativize(file).toString().replace('\\', '/'));
  }

  /** Downloads the named object into {@code file}, unless that already has content. */
  void fetch(Path file, String name) throws IOException {
    if (!Files.exists(file) || Files.size(file) == 0) {
      // Download atomically: a partial file could be mistaken for the end of the archive.
      Path part = file.resolveSibling(file.getFileName() + ".part");
      get(name, part);
      Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /**
   * Downloads an object. If it is an archive segment that a running node has since merged into a
   * larger object, downloads that object instead and extracts the entries.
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

  /**
   * Returns the name of another stored segment that contains all log entries of the named segment,
   * or an empty string if there is none.
   */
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

  /** Replaces the mirror's temporary paths in a message with the locations in the store. */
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
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The shutdown hook cannot be removed, because the JVM is already shutting down. Let it run.
    }
  }
}
