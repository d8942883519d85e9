package dev.lockstep.server.node.directory;

import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file that says that a database's state is wrong and is to be replaced by another node's. It
 * outlives a crash: a node that finds it serves nothing before that is done.
 */
public final class RebuildMark {
  private final Path file;

  public RebuildMark(Path file) {
    this.file = file;
  }

  /** Why the state is to be replaced; null if it is not. */
  public String read() throws IOException {
    try {
      String reason = Files.readString(file).strip();
      return reason.isEmpty() ? "its state is to be replaced" : reason;
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** Writes the mark durably. */
  public void write(String reason) throws IOException {
    Files.createDirectories(file.getParent());
    AtomicFile.write(file, unfinished(), reason + "\n");
  }

  private Path unfinished() {
    return file.resolveSibling(file.getFileName() + ".new");
  }

  /** Removes what a crash has left of a mark that was being set. */
  public void removeUnfinished() throws IOException {
    Files.deleteIfExists(unfinished());
  }

  /** Removes the mark durably. */
  public void remove() throws IOException {
    Files.deleteIfExists(file);
    Fsync.force(file.getParent());
  }
}
