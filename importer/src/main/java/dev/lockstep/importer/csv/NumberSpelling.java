package dev.lockstep.importer.csv;

import java.util.Currency;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses numbers as people and spreadsheets write them, with a decimal point or comma. */
enum NumberSpelling implements Spelling {
  /** Numbers with a decimal point, such as 1,234.56. */
  POINT,
  /** Numbers with a decimal comma, such as 1.234,56. */
  COMMA;

  /** The longest number that may have separators or a currency. */
  private static final int CHARS_MAX = 100;

  private static final Pattern PLAIN =
      Pattern.compile("[-+]?+(?:[0-9]++(?:\\.[0-9]*+)?+|\\.[0-9]++)(?:[eE][-+]?+[0-9]++)?+");

  /**
   * Matches a number with thousands separators, such as 1,234,567 or 1'234'567. Also matches the
   * Indian grouping 12,34,567.
   */
  private static final Pattern GROUPED =
      Pattern.compile(
          "[1-9][0-9]{0,2}(?:(?:,[0-9]{3})+|(?: [0-9]{3})+|(?:'[0-9]{3})+)(?:\\.[0-9]*)?"
              + "|[1-9][0-9]?(?:,[0-9]{2})+,[0-9]{3}(?:\\.[0-9]*)?");

  private static final Pattern INFINITE =
      Pattern.compile("([-+]?)(?:inf|infinity|∞)", Pattern.CASE_INSENSITIVE);

  private static final Pattern SIGN = Pattern.compile("[A-Za-z]{0,3}\\p{Sc}");
  private static final Set<String> CURRENCIES =
      Currency.getAvailableCurrencies().stream()
          .map(Currency::getCurrencyCode)
          .collect(Collectors.toUnmodifiableSet());
  private static final Set<String> SHORT_NAMES =
      Set.of("kr", "kr.", "zł", "kč", "ft", "fr", "fr.", "sfr.", "лв", "лв.", "руб.", "lei");

  /** A number split into its sign, its digits with their separators, and its currency. */
  private record Parts(boolean isNegative, String digits, String unit) {}

  @Override
  public String read(String text) {
    if (PLAIN.matcher(text).matches() && (this == POINT || text.indexOf('.') < 0)) {
      return text;
    }
    var infinite = INFINITE.matcher(text);
    if (infinite.matches()) {
      return infinite.group(1).equals("-") ? "-1e999" : "1e999";
    }
    Parts parts = parts(text);
    if (parts == null || !isUnit(parts.unit)) {
      return null;
    }
    String digits = this == POINT ? parts.digits : swapped(parts.digits);
    if (!PLAIN.matcher(digits).matches()) {
      if (!GROUPED.matcher(digits).matches()) {
        return null;
      }
      digits = digits.replaceAll("[, ']", "");
    }
    return parts.isNegative ? "-" + digits : digits;
  }

  @Override
  public String option() {
    return this == POINT ? "--decimal ." : "--decimal ,";
  }

  /** The currency beside a number; empty if there is none. */
  static String unit(String text) {
    Parts parts = PLAIN.matcher(text).matches() ? null : parts(text);
    return parts == null ? "" : parts.unit;
  }

  /** Whether a text is a currency or a per cent sign without a number. */
  static boolean isUnitAlone(String text) {
    return !text.isEmpty() && (isUnit(text) || text.equals("%"));
  }

  private static Parts parts(String text) {
    if (text.length() > CHARS_MAX) {
      return null;
    }
    String plain = plain(text);
    boolean inParentheses = plain.startsWith("(") && plain.endsWith(")");
    if (inParentheses) {
      plain = plain.substring(1, plain.length() - 1);
    }
    int begin = 0;
    while (begin < plain.length() && !isDigit(plain, begin)) {
      begin++;
    }
    int end = plain.length();
    while (end > begin && !isDigit(plain, end - 1)) {
      end--;
    }
    if (begin == end) {
      return null;
    }
    // In "Fr.12", the dot ends the currency abbreviation and is not a decimal point.
    boolean abbreviates = begin > 1 && Character.isLetter(plain.charAt(begin - 2));
    if (begin > 0 && ".,".indexOf(plain.charAt(begin - 1)) >= 0 && !abbreviates) {
      begin--;
    }
    int after = end;
    if (plain.startsWith(".-", end) || plain.startsWith(",-", end)) {
      // A price written as "12.-" means 12.00.
      after += plain.startsWith("--", end + 1) ? 3 : 2;
      end++;
    }
    String around = plain.substring(0, begin) + plain.substring(after);
    String unit = around.replaceAll("[-+ ]", "");
    long signs = around.chars().filter(c -> c == '-' || c == '+').count();
    if (signs > (inParentheses ? 0 : 1)) {
      return null;
    }
    return new Parts(inParentheses || around.indexOf('-') >= 0, plain.substring(begin, end), unit);
  }

  private static boolean isDigit(String text, int index) {
    return text.charAt(index) >= '0' && text.charAt(index) <= '9';
  }

  /** Replaces Unicode digits, spaces and signs with those of ASCII. */
  private static String plain(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isDigit(c)) {
        plain.append(Character.digit(c, 10));
      } else if (Character.isSpaceChar(c)) {
        plain.append(' ');
      } else {
        plain.append(
            switch (c) {
              case '\u2212', '\u2013', '\uFF0D' -> '-';
              case '\u2019', '\u02BC' -> '\'';
              case '\uFF0E', '\u066B' -> '.';
              case '\uFF0C' -> ',';
              default -> c;
            });
      }
    }
    return plain.toString().strip();
  }

  private static String swapped(String digits) {
    return digits.replace('.', '\0').replace(',', '.').replace('\0', ',');
  }

  private static boolean isUnit(String unit) {
    return unit.isEmpty()
        || SIGN.matcher(unit).matches()
        || CURRENCIES.contains(unit)
        || SHORT_NAMES.contains(unit.toLowerCase(Locale.ROOT));
  }
}
