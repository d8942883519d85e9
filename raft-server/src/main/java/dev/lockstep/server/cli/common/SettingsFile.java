package dev.lockstep.server.cli.common;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses a settings file of {@code name = value} lines, blank lines, and comments that begin with
 * {@code #}. A value is everything after the first {@code =}, trimmed. There is no quoting or
 * escaping, so paths of any operating system can be written literally.
 */
final class SettingsFile {
  /**
   * The maximum file size, which is over a hundred times the size of a file with all settings and
   * comments.
   */
  static final int BYTES_MAX = 1 << 20;

  private SettingsFile() {}

  /**
   * Returns the file's settings by name, in file order.
   *
   * @throws IOException if the file cannot be read or a line is malformed; the message names the
   *     file and line
   */
  static Map<String, Setting> read(Path file) throws IOException {
    Map<String, Setting> settings = new LinkedHashMap<>();
    List<String> lines = lines(file);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String origin = file + ", line " + (i + 1);
      int equals = line.indexOf('=');
      if (equals < 0) {
        // Do not echo the line, which may contain a password.
        throw new IOException(origin + " is not of the form name = value");
      }
      String name = line.substring(0, equals).strip();
      Setting setting = new Setting(line.substring(equals + 1).strip(), origin);
      Setting earlier = settings.putIfAbsent(name, setting);
      if (earlier != null) {
        throw new IOException(origin + ": '" + name + "' is already set at " + earlier.origin());
      }
    }
    return settings;
  }

  private static List<String> lines(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IOException("a file of settings has at most " + BYTES_MAX + " bytes");
      }
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      // Some editors begin a file with a byte order mark.
      return (text.startsWith("\uFEFF") ? text.substring(1) : text).lines().toList();
    } catch (NoSuchFileException e) {
      throw new IOException("there is no file " + file, e);
    } catch (CharacterCodingException e) {
      throw new IOException(file + " is not in UTF-8", e);
    } catch (AccessDeniedException e) {
      throw new IOException("cannot read " + file + ": no permission", e);
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }
}
