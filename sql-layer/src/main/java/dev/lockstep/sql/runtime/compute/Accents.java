package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Computes {@code unaccent} from a fixed table, which belongs to the data format. */
final class Accents {
  private static final Map<Integer, String> PLAIN = read();

  private Accents() {}

  static String removed(String text) throws InvalidValueException {
    StringBuilder plain = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); ) {
      int letter = text.codePointAt(i);
      String replacement = letter < 0x80 ? null : PLAIN.get(letter);
      if (replacement == null) {
        plain.appendCodePoint(letter);
      } else {
        FunctionFamily.checkLength(plain.append(replacement).length());
      }
      i += Character.charCount(letter);
    }
    return plain.toString();
  }

  private static Map<Integer, String> read() {
    Map<Integer, String> plain = new HashMap<>();
    try (InputStream table = Accents.class.getResourceAsStream("accents.txt")) {
      for (String line :
          new String(table.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (!line.startsWith("# ")) {
          int tab = line.indexOf('\t');
          line.substring(tab + 1)
              .codePoints()
              .forEach(letter -> plain.put(letter, line.substring(0, tab)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Map.copyOf(plain);
  }
}
