package dev.lockstep.sql.compute;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The simple case mappings of Unicode 14, which map one letter to one letter. The JDK's mappings
 * grow with its version, and would make replicas and indexes differ.
 */
public enum LetterCase {
  UPPER,
  LOWER;

  /** The offset from each code point to its upper-case form, indexed by code point. */
  private static final int[] TO_UPPER = read("upper");

  private static final int[] TO_LOWER = read("lower");

  public String apply(String text) {
    int[] distances = this == UPPER ? TO_UPPER : TO_LOWER;
    StringBuilder mapped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); ) {
      int letter = text.codePointAt(i);
      mapped.appendCodePoint(letter < distances.length ? letter + distances[letter] : letter);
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
