package dev.lockstep.importer.csv;

import java.util.regex.Pattern;

/**
 * Parses a CSV field that holds a blob as hexadecimal digits. Accepts the notations of the shell's
 * export, SQLite, PostgreSQL and MySQL, such as {@code x'00ff'} and {@code 0x00ff}.
 */
final class HexSpelling implements Spelling {
  private static final Pattern MARK = Pattern.compile("^(?:\\\\x|0x|[xX]'(?=.*'$))");

  @Override
  public String read(String text) {
    String digits = MARK.matcher(text).replaceFirst("");
    if (digits.endsWith("'") && digits.length() < text.length()) {
      digits = digits.substring(0, digits.length() - 1);
    }
    return digits.length() % 2 == 0 && digits.chars().allMatch(c -> Character.digit(c, 16) >= 0)
        ? digits
        : null;
  }
}
