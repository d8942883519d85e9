package dev.lockstep.cli.init;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.Fsync;
import dev.lockstep.server.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * A new directory that appears completely or not at all: it is filled under a hidden name, and then
 * renamed. Only its owner can enter it. Closing it without {@link #commit} deletes it.
 */
final class StagedDirectory implements AutoCloseable {
  private final Path target;
  private final Path staged;

  StagedDirectory(Path target) throws IOException {
    this.target = target;
    requireAbsent(target);
    Path parent = target.toAbsolutePath().getParent();
    if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
      throw new IOException(
          "cannot create " + target + ": " + parent + " is no writable directory");
    }
    staged = Files.createTempDirectory(parent, ".lockstep-init-");
  }

  static void requireAbsent(Path target) throws FileAlreadyExistsException {
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(target.toString());
    }
  }

  /** Returns where an entry of the directory is until the commit. */
  Path resolve(String name) {
    return staged.resolve(name);
  }

  void write(String name, String text) throws IOException {
    Fsync.force(Files.writeString(resolve(name), text));
  }

  /** Writes a file that only its owner can read, so that it stays private when it is copied. */
  void writeSecret(String name, String text) throws IOException {
    PrivateFiles.create(resolve(name)).close();
    write(name, text);
  }

  void commit() throws IOException {
    AtomicFile.move(staged, target);
  }

  @Override
  public void close() throws IOException {
    if (Files.exists(staged)) {
      // Nobody else can enter the directory, so nobody can plant a link during the deletion.
      MoreFiles.deleteRecursively(staged, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
