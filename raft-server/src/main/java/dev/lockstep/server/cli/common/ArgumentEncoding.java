package dev.lockstep.server.cli.common;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects misdecoded command-line arguments. Java decodes them with the locale's charset and
 * substitutes U+FFFD for invalid bytes, which silently changes a text or file name.
 */
public final class ArgumentEncoding {
  static final String ADVICE = "it is not in UTF-8, or the locale is not: set LC_ALL=C.UTF-8";

  private static final char UNKNOWN = '\uFFFD';

  /** The raw bytes of the command line, on Linux. */
  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

  private ArgumentEncoding() {}

  /** Whether the text contains U+FFFD, which almost always indicates lost characters. */
  static boolean isDoubtful(String text) {
    return text.indexOf(UNKNOWN) >= 0;
  }

  /** Returns an error message if an argument of this process was decoded with the wrong charset. */
  public static Optional<String> misread(String... args) {
    byte[] given = new byte[0];
    try {
      given = Files.readAllBytes(COMMAND_LINE);
    } catch (IOException e) {
      // Without /proc the raw bytes are unavailable, so every argument that contains the
      // replacement character U+FFFD is treated as misdecoded.
    }
    return misread(given, args);
  }

  /**
   * Checks the arguments against the raw command line.
   *
   * @param given the NUL-terminated arguments as bytes; empty if unavailable
   */
  static Optional<String> misread(byte[] given, String... args) {
    List<String> meant = decode(given);
    int others = meant.size() - args.length;
    for (int i = 0; i < args.length; i++) {
      if (isDoubtful(args[i]) && (others < 0 || !args[i].equals(meant.get(others + i)))) {
        return Optional.of("argument " + (i + 1) + " was not understood: " + ADVICE);
      }
    }
    return Optional.empty();
  }

  /** Decodes the arguments as UTF-8. An invalid argument becomes an empty string. */
  private static List<String> decode(byte[] given) {
    List<String> texts = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < given.length; i++) {
      if (given[i] == 0) {
        texts.add(decode(ByteBuffer.wrap(given, start, i - start)));
        start = i + 1;
      }
    }
    return texts;
  }

  private static String decode(ByteBuffer bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      return "";
    }
  }
}
