package dev.lockstep.server.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A store of files that are written atomically, and never appended to or renamed. Names are
 * relative paths separated by {@code /}. The message of an {@link IOException} describes the
 * problem and its remedy. Thread-safe.
 */
public interface ObjectStore extends AutoCloseable {
  /** Returns the sorted names that have this prefix. */
  List<String> list(String beginning) throws IOException;

  /**
   * Stores a file, replacing any object of the same name.
   *
   * @param file the local file, which the store may move instead of copying
   */
  void put(String name, Path file) throws IOException;

  /**
   * Downloads a whole object.
   *
   * @param file the local destination, which is overwritten
   */
  void get(String name, Path file) throws IOException;

  /** Removes a file, if it is there. */
  void remove(String name) throws IOException;

  /** Closes the store, and makes pending calls fail soon. */
  @Override
  void close();

  /**
   * Creates clients for one kind of object store. Implementations are discovered on the class path.
   */
  interface Provider {
    /**
     * Creates a client without contacting the store.
     *
     * @param patient whether to retry for minutes during an outage
     */
    ObjectStore open(StoreLocation location, boolean patient);
  }

  /**
   * Opens a store without contacting it. Operations fail fast, for callers that retry themselves.
   *
   * @throws IOException if the store's client library is not on the class path
   */
  static ObjectStore open(StoreLocation location) throws IOException {
    return open(location, false);
  }

  /**
   * Like {@link #open(StoreLocation)}, but operations retry for minutes during an outage. Meant for
   * long jobs that would be expensive to restart.
   */
  static ObjectStore openPatiently(StoreLocation location) throws IOException {
    return open(location, true);
  }

  private static ObjectStore open(StoreLocation location, boolean patient) throws IOException {
    return ServiceLoader.load(Provider.class, Provider.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                location
                    + " cannot be used here: only the installed program 'lockstep' has the"
                    + " library for it. Give a directory"))
        .open(location, patient);
  }
}
