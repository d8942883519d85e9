package dev.lockstep.server.node.directory;

import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A marker file which records that the local database is wrong and must be replaced by a copy from
 * another node. The file survives a crash, and a node that finds it serves no clients until the
 * replacement is complete.
 */
public final class RebuildMark {
  private final Path file;

  public RebuildMark(Path file) {
    this.file = file;
  }

  /** Returns why the database must be rebuilt, or null if the marker file does not exist. */
  public String read() throws IOException {
    try {
      String reason = Files.readString(file).strip();
      return reason.isEmpty() ? "its state is to be replaced" : reason;
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** Creates the marker file with the reason for the rebuild, atomically and durably. */
  public void write(String reason) throws IOException {
    Files.createDirectories(file.getParent());
    AtomicFile.write(file, unfinished(), reason + "\n");
  }

  private Path unfinished() {
    return file.resolveSibling(file.getFileName() + ".new");
  }

  /** Deletes the temporary file that a crash during {@link #write} may have left. */
  public void removeUnfinished() throws IOException {
    Files.deleteIfExists(unfinished());
  }

  /** Deletes the marker file and fsyncs its directory. */
  public void remove() throws IOException {
    Files.deleteIfExists(file);
    Fsync.force(file.getParent());
  }
}
