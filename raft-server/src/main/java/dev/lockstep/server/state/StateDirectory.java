package dev.lockstep.server.state;

import dev.lockstep.server.disk.FileOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores a replica's SQLite file so that the file can be replaced atomically, as when a snapshot is
 * installed. Each replacement is called a generation, and has a numbered directory with one {@code
 * data.db} and its WAL. That directory is written under a name ending in {@code .new}, fsynced, and
 * then renamed, so a directory with a purely numeric name is always complete. The highest number is
 * the current generation, and everything else is garbage.
 */
public final class StateDirectory {
  public static final String FILE = "data.db";
  private static final String UNFINISHED = ".new";

  private final Path directory;
  private final FileOperations disk;
  private long generation;

  private StateDirectory(Path directory, FileOperations disk, long generation) {
    this.directory = directory;
    this.disk = disk;
    this.generation = generation;
  }

  /** Writes and verifies the initial content of a new database file. */
  public interface Content {
    /**
     * Writes the database file.
     *
     * @param target the file to write; no other files may remain in its directory afterwards
     */
    void write(Path target) throws IOException;
  }

  /**
   * Opens the directory that holds a replica's database file. Uses the file in the highest-numbered
   * subdirectory, and deletes older and unfinished ones.
   *
   * @param first writes the initial database file if there is none yet
   * @throws StateDamagedException if the latest subdirectory has lost its file
   */
  public static StateDirectory open(Path directory, FileOperations disk, Content first)
      throws IOException {
    Files.createDirectories(directory);
    StateDirectory state = new StateDirectory(directory, disk, 0);
    state.generation =
        numberedIn(directory).stream().mapToLong(StateDirectory::numberOf).max().orElse(0);
    if (state.generation > 1) {
      // The sync of the latest rename may have failed, and its predecessor is deleted next.
      disk.force(directory);
    }
    state.removeRubbish(state.generation);
    if (state.generation == 0) {
      state.install(first);
    } else if (Files.notExists(state.file()) || Files.size(state.file()) == 0) {
      throw new StateDamagedException(state.file() + " is missing or empty", null);
    }
    return state;
  }

  /** Returns the current database file. */
  public Path file() {
    return directoryOf(generation).resolve(FILE);
  }

  /**
   * Writes a new generation of the database file and switches to it atomically. After a failure or
   * crash, either the previous generation or the complete new generation is current.
   */
  public void install(Content content) throws IOException {
    Path unfinished = directory.resolve(generation + 1 + UNFINISHED);
    if (Files.exists(unfinished)) {
      disk.deleteTree(unfinished);
    }
    disk.makeDirectory(unfinished);
    content.write(unfinished.resolve(FILE));
    disk.force(unfinished.resolve(FILE));
    disk.force(unfinished);
    disk.rename(unfinished, directoryOf(generation + 1));
    disk.force(directory);
    generation++;
  }

  /**
   * Deletes the database files that newer ones have replaced. The most recently replaced file is
   * kept, because read-only connections may still have it open.
   */
  public void removeFormer() throws IOException {
    removeRubbish(generation - 1);
  }

  private void removeRubbish(long oldestKept) throws IOException {
    for (Path entry : entries()) {
      long number = numberOf(entry);
      if (number < oldestKept || number > generation) {
        disk.deleteTree(entry);
      }
    }
  }

  /**
   * Returns a directory's entries whose names are positive numbers without leading zeros, in
   * ascending order, or an empty list if the directory does not exist.
   */
  public static List<Path> numberedIn(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> numberOf(entry) > 0)
          .sorted(Comparator.comparingLong(StateDirectory::numberOf))
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private List<Path> entries() throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }

  /** Parses the file name as a generation number. Returns -1 if it is not a positive number. */
  public static long numberOf(Path entry) {
    String name = entry.getFileName().toString();
    return name.matches("[1-9][0-9]{0,17}") ? Long.parseLong(name) : -1;
  }

  private Path directoryOf(long number) {
    return directory.resolve(Long.toString(number));
  }
}
