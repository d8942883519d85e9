package dev.lockstep.importer.shared;

/** Truncates a value or statement to one short line, for quoting in a message. */
public final class Excerpt {
  private static final int CHARS_MAX = 80;

  private Excerpt() {}

  public static String of(String text) {
    return (text.length() > CHARS_MAX ? text.substring(0, CHARS_MAX) + "..." : text)
        .replaceAll("\\p{Cntrl}", " ");
  }
}
