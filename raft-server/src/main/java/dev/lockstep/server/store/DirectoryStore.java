package dev.lockstep.server.store;

import dev.lockstep.server.disk.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * An object store that keeps each object as a file in a local directory. {@code put} moves the
 * given file instead of copying it, so that file must be on the same file system as the directory.
 */
public final class DirectoryStore implements ObjectStore {
  private final Path directory;

  public DirectoryStore(Path directory) {
    this.directory = directory;
  }

  @Override
  public List<String> list(String beginning) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith(beginning))
          .sorted()
          .toList();
    }
  }

  @Override
  public void put(String name, Path file) throws IOException {
    AtomicFile.move(file, directory.resolve(name));
  }

  @Override
  public void get(String name, Path file) throws IOException {
    Path source = directory.resolve(name);
    if (!Files.exists(source)) {
      throw new IOException("there is no " + source);
    }
    Files.copy(source, file, StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void remove(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
  }

  @Override
  public void close() {
    // This store keeps no files open, so there is nothing to close.
  }

  @Override
  public String toString() {
    return directory.toString();
  }
}
