package dev.lockstep.cli.importer;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/**
 * The file that an import reads. An import reads its file several times, so the standard input, a
 * pipe or a gzip file is first copied into a temporary file.
 */
final class InputFile implements AutoCloseable {
  private static final String STANDARD_INPUT = "-";
  private static final String GZIP_SUFFIX = ".gz";

  private final Path given;
  private final Path path;

  private InputFile(Path given, Path path) {
    this.given = given;
    this.path = path;
  }

  static InputFile open(Path given, InputStream standardInput) throws IOException {
    if (given.toString().equals(STANDARD_INPUT)) {
      return copy(Path.of("stdin"), new BufferedInputStream(standardInput));
    } else if (Files.exists(given.resolve("toc.dat"))) {
      throw new IOException(
          given
              + " is not in pg_dump's plain format; convert it with 'pg_restore --file dump.sql"
              + " DIRECTORY'");
    } else if (Files.isDirectory(given)) {
      throw new IOException(given + " is a directory; name a file in it");
    } else if (!Files.exists(given)) {
      throw new IOException("there is no file " + given);
    }
    // Unlike Files.newInputStream, this stream can read a pipe.
    try (InputStream in = new BufferedInputStream(new FileInputStream(given.toFile()))) {
      return Files.isRegularFile(given) && !isGzip(in)
          ? new InputFile(given, given)
          : copy(given, in);
    }
  }

  private static boolean isGzip(InputStream in) throws IOException {
    in.mark(2);
    int magic = in.read() | in.read() << 8;
    in.reset();
    return magic == GZIPInputStream.GZIP_MAGIC;
  }

  private static InputFile copy(Path given, InputStream in) throws IOException {
    // The name decides whether this is a CSV file, and for which table.
    String name = given.getFileName().toString();
    if (name.endsWith(GZIP_SUFFIX) && !name.equals(GZIP_SUFFIX)) {
      name = name.substring(0, name.length() - GZIP_SUFFIX.length());
    }
    InputFile copy =
        new InputFile(given, Files.createTempDirectory("lockstep-import").resolve(name));
    try {
      if (Files.copy(isGzip(in) ? new GZIPInputStream(in) : in, copy.path) == 0) {
        throw new IOException("it is empty");
      }
      return copy;
    } catch (IOException e) {
      copy.close();
      throw new IOException("cannot read " + given + ": " + e.getMessage(), e);
    }
  }

  Path path() {
    return path;
  }

  /** Returns a message with the user's name for the file in place of the copy's. */
  String withGivenName(String message) {
    return message.replace(path.toString(), given.toString());
  }

  @Override
  public void close() throws IOException {
    if (!path.equals(given)) {
      Files.deleteIfExists(path);
      Files.delete(path.getParent());
    }
  }
}
