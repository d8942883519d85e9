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
  /** The names that begin like this, in their order; all if the text is empty. */
  List<String> list(String beginning) throws IOException;

  /**
   * Puts a file there, in the place of one that has the name already.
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

  /** Whoever still waits for an answer gets an error soon. */
  @Override
  void close();

  /** Finds the stores of one kind; looked for on the class path. */
  interface Provider {
    /**
     * Does not ask the store for anything yet.
     *
     * @param patient whether to wait for minutes where the store is away for a while
     */
    ObjectStore open(StoreLocation location, boolean patient);
  }

  /**
   * Opens a store; whether it is there shows when it is used. Errors come soon: for who tries again
   * himself.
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
