package dev.lockstep.server.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A place for files, each of which is there whole or not at all: nothing is appended or renamed.
 * Names are relative, with {@code /} between their parts. An {@link IOException} says in its
 * message what is wrong and what to do. Safe for use by several threads.
 */
public interface ObjectStore extends AutoCloseable {
  /** Returns the sorted names that have this prefix. */
  List<String> list(String beginning) throws IOException;

  /**
   * Stores a file, replacing any object of the same name.
   *
   * @param file may be gone afterwards
   */
  void put(String name, Path file) throws IOException;

  /**
   * Reads a whole file.
   *
   * @param file is written over
   */
  void get(String name, Path file) throws IOException;

  /** Removes a file, if it is there. */
  void remove(String name) throws IOException;

  /** Closes the store, and makes pending calls fail soon. */
  @Override
  void close();

  /** Finds the stores of one kind; looked for on the class path. */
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
   * @throws IOException if its library is not on the class path
   */
  static ObjectStore open(StoreLocation location) throws IOException {
    return open(location, false);
  }

  /**
   * As {@link #open(StoreLocation)}, for work that takes long, and must not be begun again because
   * the store was away for some minutes.
   */
  static ObjectStore openPatiently(StoreLocation location) throws IOException {
    return open(location, true);
  }

  private static ObjectStore open(StoreLocation location, boolean patient) throws IOException {
    return ServiceLoader.load(Provider.class, Provider.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new IOException(
                    location
                        + " cannot be used here: only the installed program 'lockstep' has the"
                        + " library for it. Give a directory"))
        .open(location, patient);
  }
}
