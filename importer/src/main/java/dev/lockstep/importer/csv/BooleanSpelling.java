package dev.lockstep.importer.csv;

import java.util.Locale;
import java.util.Set;

/** Parses boolean values as programs and spreadsheets in many languages write them. */
final class BooleanSpelling implements Spelling {
  /**
   * The numbers accepted as booleans; Microsoft Access writes true as -1. They are not converted,
   * because SQLite treats any nonzero number as true.
   */
  private static final Set<String> NUMBERS = Set.of("0", "1", "-1", "0.0", "1.0");

  private static final Set<String> TRUE =
      Set.of(
          ("true t yes y on x ja j wahr oui o vrai si sí s sì verdadero vero sim verdadeiro waar"
               + " tak prawda ano pravda igen igaz da adevărat sand sandt sann sant kyllä tosi evet"
               + " doğru да истина はい 是 예 ✓ ✔ ☑")
              .split(" "));

  private static final Set<String> FALSE =
      Set.of(
          ("false f no n off nein falsch non faux falso não nao nee onwaar nie fałsz ne nepravda"
                  + " nem hamis nu fals nej falsk falskt nei usann ei epätosi hayır yanlış нет ложь"
                  + " いいえ 否 아니요 ✗ ✘ ☐")
              .split(" "));

  @Override
  public String read(String text) {
    if (NUMBERS.contains(text)) {
      return text;
    }
    String word = text.toLowerCase(Locale.ROOT);
    return TRUE.contains(word) ? "1" : FALSE.contains(word) ? "0" : null;
  }
}
