package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.invalid;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;
import static dev.lockstep.sql.runtime.value.Range.ofStored;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Range;
import dev.lockstep.sql.runtime.value.Range.Cut;
import dev.lockstep.sql.runtime.value.RangeType;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import java.util.Arrays;
import java.util.List;

/** The Java functions of ranges. All but the constructor take stored ranges of any one type. */
public final class RangeFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(FirstFormat.RANGES)
          .scalar("lockstep_range", 4, RangeFamily::constructed)
          .strict("lockstep_range_key", 1, a -> ofStored(a[0]).key())
          .strict("lockstep_numrange_key", 1, a -> ofStored(a[0]).key())
          .strict("lockstep_numrange_plain", 1, a -> plain(ofStored(a[0])))
          .strict("lockstep_exclusion", FunctionFamily.VARIADIC, RangeFamily::exclusionKey)
          .strict("lockstep_range_start", 1, a -> keyOfCut(ofStored(a[0]), false))
          .strict("lockstep_range_end", 1, a -> keyOfCut(ofStored(a[0]), true))
          .strict("lockstep_range_lower", 1, a -> ofStored(a[0]).lower().value())
          .strict("lockstep_range_upper", 1, a -> ofStored(a[0]).upper().value())
          .strict("lockstep_range_isempty", 1, a -> ofStored(a[0]).isEmpty())
          .strict("lockstep_range_lower_inc", 1, a -> ofStored(a[0]).includesLower())
          .strict("lockstep_range_upper_inc", 1, a -> ofStored(a[0]).includesUpper())
          .strict("lockstep_range_lower_inf", 1, a -> lacksBound(ofStored(a[0]), false))
          .strict("lockstep_range_upper_inf", 1, a -> lacksBound(ofStored(a[0]), true))
          .strict("lockstep_range_holds", 2, a -> ofStored(a[0]).contains(only(a[1])))
          .strict("lockstep_range_contains", 2, a -> ofStored(a[0]).contains(ofStored(a[1])))
          .strict("lockstep_range_overlaps", 2, a -> ofStored(a[0]).overlaps(ofStored(a[1])))
          .strict("lockstep_range_left", 2, a -> ofStored(a[0]).isLeftOf(ofStored(a[1])))
          .strict("lockstep_range_overleft", 2, a -> ofStored(a[0]).endsNoLaterThan(ofStored(a[1])))
          .strict(
              "lockstep_range_overright",
              2,
              a -> ofStored(a[0]).beginsNoEarlierThan(ofStored(a[1])))
          .strict("lockstep_range_adjacent", 2, a -> ofStored(a[0]).isAdjacentTo(ofStored(a[1])))
          .strict("lockstep_range_merge", 2, a -> ofStored(a[0]).span(ofStored(a[1])).text())
          .strict("lockstep_range_union", 2, a -> ofStored(a[0]).union(ofStored(a[1])).text())
          .strict(
              "lockstep_range_intersect",
              2,
              a -> ofStored(a[0]).intersection(ofStored(a[1])).text())
          .strict("lockstep_range_minus", 2, a -> ofStored(a[0]).difference(ofStored(a[1])).text())
          .scalar("lockstep_range_least", FunctionFamily.VARIADIC, a -> extreme(a, -1))
          .scalar("lockstep_range_greatest", FunctionFamily.VARIADIC, a -> extreme(a, 1));

  private RangeFamily() {}

  /** Takes the name of a type, two bounds, and brackets such as {@code [)}. */
  private static String constructed(Object[] a) throws InvalidValueException {
    if (!(a[0] instanceof String name && TypeRegistry.named(name) instanceof RangeType type)) {
      throw invalid("there is no such type of ranges");
    } else if (a[3] == null) {
      throw new InvalidValueException(
          SqlState.DATA_EXCEPTION.code(), "range constructor flags argument must not be null");
    }
    String brackets = text(a[3]);
    if (!List.of("[)", "[]", "(]", "()").contains(brackets)) {
      throw new InvalidValueException(
          SqlState.SYNTAX_ERROR.code(), "the bounds of a range must be '[)', '[]', '(]' or '()'");
    }
    return type.of(a[1], brackets.startsWith("["), a[2], brackets.endsWith("]")).text();
  }

  /**
   * Takes the description of an exclusion constraint, and its ranges. Returns the start of the
   * first range, 0 if there is none, and null if any is empty.
   */
  private static Object exclusionKey(Object[] a) throws InvalidValueException {
    Object key = 0L;
    for (int i = a.length - 1; i > 0 && key != null; i--) {
      key = keyOfCut(ofStored(a[i]), false);
    }
    return key;
  }

  private static byte[] keyOfCut(Range range, boolean isUpper) {
    return range.isEmpty() ? null : (isUpper ? range.upper() : range.lower()).key();
  }

  private static Range only(Object value) throws InvalidValueException {
    return new Range(Cut.at(value, false), Cut.at(value, true));
  }

  private static boolean lacksBound(Range range, boolean isUpper) {
    return !range.isEmpty() && (isUpper ? range.upper() : range.lower()).text() == null;
  }

  /** Refuses a range of decimals that an equal one may spell with fewer zeros. */
  private static String plain(Range range) throws InvalidValueException {
    for (Cut cut : List.of(range.lower(), range.upper())) {
      if (cut.text() != null && cut.text().contains(".") && cut.text().endsWith("0")) {
        throw new InvalidValueException(
            SqlState.NOT_SUPPORTED.code(),
            "a NUMRANGE with trailing zeros cannot be compared here; use GROUP BY or EXISTS");
      }
    }
    return range.text();
  }

  /** Returns the least (-1) or greatest (1) of the ranges that are not NULL. */
  private static Object extreme(Object[] ranges, int direction) throws InvalidValueException {
    Object chosen = null;
    for (Object range : ranges) {
      if (chosen == null || (range != null && direction * compare(range, chosen) > 0)) {
        chosen = range;
      }
    }
    return chosen;
  }

  private static int compare(Object one, Object other) throws InvalidValueException {
    return Arrays.compareUnsigned(ofStored(one).key(), ofStored(other).key());
  }
}
