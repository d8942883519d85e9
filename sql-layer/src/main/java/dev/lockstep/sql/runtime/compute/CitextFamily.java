package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.LetterCase;
import dev.lockstep.sql.syntax.text.SqlNames;

/** The functions that CITEXT needs where comparing its lower case is not enough. */
public final class CitextFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(4)
          .strict("lockstep_citext_keyed", 1, a -> keyed(FunctionFamily.text(a[0])))
          .strict("lockstep_citext_unkeyed", 1, a -> unkeyed(FunctionFamily.text(a[0])))
          .strict("lockstep_citext_nocase", 1, a -> checkedForNocase(FunctionFamily.text(a[0])));

  private CitextFamily() {}

  /** Puts the sort key before a text. Both have the same length. */
  private static String keyed(String text) throws InvalidValueException {
    FunctionFamily.checkLength(2L * text.length() + 1);
    return LetterCase.LOWER.apply(text) + '\1' + text;
  }

  private static String unkeyed(String keyed) {
    return keyed.substring((keyed.length() + 1) / 2);
  }

  private static String checkedForNocase(String text) throws InvalidValueException {
    if (!SqlNames.same(text, LetterCase.LOWER.apply(text))) {
      throw new InvalidValueException(
          SqlState.NOT_SUPPORTED.code(),
          "this query cannot find the duplicates of a CITEXT with capitals beyond A to Z; select"
              + " lower(column)");
    }
    return text;
  }
}
