package dev.lockstep.importer.csv;

import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The names of the months in European languages. */
final class MonthNames {
  private static final List<String> LANGUAGES =
      List.of(
          "en", "de", "fr", "es", "it", "pt", "nl", "sv", "da", "nb", "fi", "pl", "cs", "hu", "ro",
          "tr", "ru");

  private static final Map<String, Integer> MONTHS = months();

  private MonthNames() {}

  /**
   * Returns the number (1 to 12) of the named month, or 0 if the name is unknown or ambiguous
   * between languages.
   */
  static int month(String name) {
    return MONTHS.getOrDefault(folded(name), 0);
  }

  private static Map<String, Integer> months() {
    Map<String, Integer> months = new HashMap<>();
    Set<String> doubtful = new HashSet<>();
    for (String language : LANGUAGES) {
      for (Month month : Month.values()) {
        for (TextStyle style :
            List.of(
                TextStyle.FULL,
                TextStyle.FULL_STANDALONE,
                TextStyle.SHORT,
                TextStyle.SHORT_STANDALONE)) {
          String name = folded(month.getDisplayName(style, Locale.forLanguageTag(language)));
          Integer other = months.put(name, month.getValue());
          if (other != null && other != month.getValue()) {
            doubtful.add(name);
          }
        }
      }
    }
    // Add abbreviations that Excel and other programs use but Java's locale data may lack.
    months.putIfAbsent("sept", Month.SEPTEMBER.getValue());
    months.putIfAbsent("mrz", Month.MARCH.getValue());
    months.keySet().removeAll(doubtful);
    return Map.copyOf(months);
  }

  private static String folded(String name) {
    return name.toLowerCase(Locale.ROOT).replace(".", "");
  }
}
