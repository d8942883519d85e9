package dev.lockstep.server.cli;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Expands each {@code @FILE} that begins with a byte order mark. Picocli expands the others, but
 * would take the mark for a part of the first argument.
 */
final class ArgumentFiles {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private ArgumentFiles() {}

  static String[] expandMarked(String... args) {
    List<String> expanded = new ArrayList<>();
    for (String arg : args) {
      expanded.addAll(arg.startsWith("@") ? argumentsIn(arg) : List.of(arg));
    }
    return expanded.toArray(String[]::new);
  }

  private static List<String> argumentsIn(String arg) {
    try {
      Path file = Path.of(arg.substring(1));
      // A pipe can be read only once.
      String text = Files.isRegularFile(file) ? Files.readString(file) : "";
      return text.startsWith(BYTE_ORDER_MARK) ? split(text.substring(1)) : List.of(arg);
    } catch (IOException | InvalidPathException e) {
      // Picocli reads the file in its own way, or says what is wrong.
      return List.of(arg);
    }
  }

  /** Splits a text by picocli's rules: at white space, with quotes and # for comments. */
  private static List<String> split(String text) throws IOException {
    StreamTokenizer words = new StreamTokenizer(new StringReader(text));
    words.resetSyntax();
    words.wordChars(' ', 255);
    words.whitespaceChars(0, ' ');
    words.commentChar('#');
    words.quoteChar('"');
    words.quoteChar('\'');
    List<String> arguments = new ArrayList<>();
    while (words.nextToken() != StreamTokenizer.TT_EOF) {
      arguments.add(words.sval);
    }
    return arguments;
  }
}
