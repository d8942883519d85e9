package dev.lockstep.sql.runtime.inverted;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.integer;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.Arrays;
import java.util.StringJoiner;

/**
 * The Java functions of inverted indexes, and {@code similarity}. The former return their terms as
 * a JSON array, and fail for no value: only the condition of a search may do that.
 */
public final class TermFamily {
  /** Takes the {@link TermKind} and the value of each key, and gives the terms of the row. */
  static final String OF_ROW = "lockstep_row_terms";

  /** Takes a key's position and kind, a {@link SearchOperator}, and the value to search for. */
  static final String WANTED = "lockstep_wanted_terms";

  /** If a row needs all the wanted terms, a search picks the rarest among this many. */
  private static final int NEEDED_TERMS_MAX = 32;

  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(FirstFormat.INVERTED_INDEXES)
          .strict("lockstep_similarity", 2, a -> (double) Similarity.of(text(a[0]), text(a[1])))
          .scalar(OF_ROW, FunctionFamily.VARIADIC, TermFamily::ofRow)
          .strict(WANTED, 4, TermFamily::wanted);

  private TermFamily() {}

  private static String ofRow(Object[] arguments) {
    StringJoiner list = new StringJoiner(",", "[", "]").add(Integer.toString(Terms.ALL));
    for (int i = 0; i + 1 < arguments.length; i += 2) {
      Terms terms = new Terms(i / 2);
      try {
        if (arguments[i + 1] != null) {
          new TermKind(arguments[i] instanceof String name ? name : "")
              .addStored(arguments[i + 1], terms);
        }
      } catch (InvalidValueException unreadable) {
        terms.markIncomplete();
      }
      if (terms.isComplete()) {
        terms.addTo(list, Integer.MAX_VALUE);
      } else {
        list.add(Integer.toString(Terms.UNKNOWN));
      }
    }
    return list.toString();
  }

  private static String wanted(Object[] arguments) throws InvalidValueException {
    Terms terms = new Terms(integer(arguments[0]));
    TermKind kind = new TermKind(text(arguments[1]));
    SearchOperator operator =
        Arrays.stream(SearchOperator.values())
            .filter(each -> each.name().equals(arguments[2]))
            .findAny()
            .orElseThrow(() -> FunctionFamily.invalid("no such operator of an inverted index"));
    try {
      kind.addWanted(operator, arguments[3], terms);
    } catch (InvalidValueException unreadable) {
      terms.markIncomplete();
    }
    StringJoiner list = new StringJoiner(",", "[", "]");
    if (!terms.isComplete() || (terms.isEmpty() && operator.needsAllTerms())) {
      list.add(Integer.toString(Terms.ALL));
    } else {
      terms.addTo(list, operator.needsAllTerms() ? NEEDED_TERMS_MAX : Integer.MAX_VALUE);
    }
    return list.toString();
  }

  /** Whether a pattern of GLOB has a trigram to search for. */
  public static boolean hasTrigram(String glob) {
    Terms terms = new Terms(0);
    Trigrams.ofGlob(glob, terms);
    return !terms.isEmpty();
  }
}
