package dev.lockstep.sql.runtime.value;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Converts strings to upper or lower case with the simple (one letter to one letter) mappings of
 * Unicode 14. The JDK's mappings are not used because they vary with the JDK version, which would
 * make replicas and indexes differ.
 */
public enum LetterCase {
  UPPER,
  LOWER;

  /** The offset from each code point to its upper-case form, indexed by code point. */
  private static final int[] TO_UPPER = read("upper");

  private static final int[] TO_LOWER = read("lower");

  public int apply(int letter) {
    int[] distances = this == UPPER ? TO_UPPER : TO_LOWER;
    return letter < distances.length ? letter + distances[letter] : letter;
  }

  public String apply(String text) {
    StringBuilder mapped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); ) {
      int letter = text.codePointAt(i);
      mapped.appendCodePoint(apply(letter));
      i += Character.charCount(letter);
    }
    return mapped.toString();
  }

  private static int[] read(String direction) {
    int[] distances = new int[0x1F000];
    try (InputStream table = LetterCase.class.getResourceAsStream("letter-case.txt")) {
      for (String line :
          new String(table.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        String[] fields = line.split(" ", -1);
        if (fields[0].equals(direction)) {
          int first = Integer.parseInt(fields[1], 16);
          int last = Integer.parseInt(fields[2], 16);
          for (int letter = first; letter <= last; letter += Integer.parseInt(fields[3])) {
            distances[letter] = Integer.parseInt(fields[4], 16) - first;
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return distances;
  }
}
