package dev.lockstep.server.node;

import dev.lockstep.protocol.scram.ScramPassword;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A password or shared secret, which {@link #toString} hides. */
public record Secret(String text) {
  private static final int CHARACTERS_MAX = 1_024;

  /**
   * Reads a secret from the first line of a file.
   *
   * @throws IOException if the file cannot be read, or the line is blank or too long; the message
   *     names the file
   */
  public static Secret read(Path file) throws IOException {
    try (var lines = Files.lines(file)) {
      String first = lines.findFirst().orElse("");
      if (first.isBlank() || first.length() > CHARACTERS_MAX) {
        throw new IOException(
            file + ": its first line must be a secret of 1 to " + CHARACTERS_MAX + " characters");
      }
      return new Secret(first);
    } catch (NoSuchFileException e) {
      throw new IOException("there is no file " + file, e);
    } catch (IOException e) {
      throw e.getMessage() != null && e.getMessage().startsWith(file + ": ")
          ? e
          : new IOException(file + " cannot be read: " + e, e);
    } catch (java.io.UncheckedIOException e) {
      throw new IOException(file + " is not a text in UTF-8", e);
    }
  }

  /**
   * Reads the password of a new user as {@link #read} does, but without a byte order mark. A
   * cluster's secret keeps the mark, since nodes of all versions must read it alike.
   */
  public static Secret readNewPassword(Path file) throws IOException {
    String password = ScramPassword.withoutMark(read(file).text);
    if (password.isBlank()) {
      throw new IOException(file + ": its first line must be a password");
    }
    return new Secret(password);
  }

  @Override
  public String toString() {
    return "(secret)";
  }
}
