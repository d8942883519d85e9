package dev.lockstep.cli.importer.csv;

import java.util.regex.Pattern;

/** Blobs in hexadecimal, as the shell's export, SQLite, PostgreSQL or MySQL write them. */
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
