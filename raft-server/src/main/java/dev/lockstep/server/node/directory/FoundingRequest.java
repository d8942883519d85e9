package dev.lockstep.server.node.directory;

import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file by which the installer of a cluster's first node asks it to found the cluster. It lies
 * in the data directory and is used once, so neither a restart nor a new disk repeats the founding.
 * Each line is the client address of a further node that must be waiting, beside those of {@code
 * join}.
 */
public final class FoundingRequest {
  public static final String NAME = "node.founding";

  private final Path file;

  public FoundingRequest(Path dataDirectory) {
    this.file = dataDirectory.resolve(NAME);
  }

  /** Returns the further nodes; empty if there is no request. */
  public Optional<List<String>> read() throws IOException {
    try {
      return Optional.of(Files.readAllLines(file).stream().filter(l -> !l.isBlank()).toList());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Durably deletes the request, if there is one. */
  public void drop() throws IOException {
    if (Files.exists(file)) {
      Files.deleteIfExists(file);
      Fsync.force(file.toAbsolutePath().getParent());
    }
  }
}
