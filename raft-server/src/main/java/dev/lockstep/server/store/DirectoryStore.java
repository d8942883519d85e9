package dev.lockstep.server.store;

import dev.lockstep.server.disk.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** An object store in a local directory. Files are moved in, and so must be on the same disk. */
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
    // Nothing is open.
  }

  @Override
  public String toString() {
    return directory.toString();
  }
}
