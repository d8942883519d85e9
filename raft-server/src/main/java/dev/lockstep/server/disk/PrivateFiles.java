package dev.lockstep.server.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Creates files and directories that only their owner can access, regardless of the umask. Existing
 * files keep their permissions.
 */
public final class PrivateFiles {
  private static final boolean POSIX =
      FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

  private PrivateFiles() {}

  /** Like {@link Files#createDirectories}, but only the owner can access new directories. */
  public static Path createDirectories(Path directory) throws IOException {
    return Files.createDirectories(directory, permissions("rwx------"));
  }

  /** Like {@link Files#newOutputStream}, but only the owner can access a new file. */
  public static OutputStream newOutputStream(Path file) throws IOException {
    return open(file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING);
  }

  /**
   * Creates a file that only its owner can access, and opens it for writing.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  public static OutputStream create(Path file) throws IOException {
    return open(file, StandardOpenOption.CREATE_NEW);
  }

  private static OutputStream open(Path file, OpenOption... how) throws IOException {
    Set<OpenOption> options = new HashSet<>(List.of(how));
    options.add(StandardOpenOption.WRITE);
    return Channels.newOutputStream(Files.newByteChannel(file, options, permissions("rw-------")));
  }

  private static FileAttribute<?>[] permissions(String text) {
    return POSIX
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text))
        }
        : new FileAttribute<?>[0];
  }
}
