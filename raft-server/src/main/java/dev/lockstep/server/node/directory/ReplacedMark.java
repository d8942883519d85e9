package dev.lockstep.server.node.directory;

import dev.lockstep.protocol.History;
import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file that names the history which has replaced that of the node's first database. It keeps a
 * node that has learnt of the replacement from serving the old copy after a restart.
 */
public final class ReplacedMark {
  private final Path file;

  /** Refers to the file in a node's data directory. */
  public ReplacedMark(Path data) {
    this.file = data.resolve("node.replaced");
  }

  public Optional<History> read() throws IOException {
    try {
      return Optional.of(History.parse(Files.readString(file).strip()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Creates the file, atomically and durably. */
  public void write(History successor) throws IOException {
    AtomicFile.write(file, file.resolveSibling("node.replaced.new"), successor.text() + "\n");
  }

  public void remove() throws IOException {
    if (Files.deleteIfExists(file)) {
      Fsync.force(file.getParent());
    }
  }
}
