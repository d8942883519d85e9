package dev.lockstep.protocol;

import java.nio.charset.StandardCharsets;

/** Truncates strings to a size limit. */
final class Texts {
  private Texts() {}

  /** Returns the longest prefix of the text that takes at most {@code bytesMax} bytes in UTF-8. */
  static String cut(String text, int bytesMax) {
    // A short string always fits: a char takes at most three bytes in UTF-8, and a surrogate pair
    // takes four.
    if (text.length() <= bytesMax / 3) {
      return text;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= bytesMax) {
      return text;
    }
    int end = bytesMax;
    while (end > 0 && (bytes[end] & 0xC0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
  }
}
