package dev.lockstep.sql.routine.procedure;

/** The SQL for {@code array[index] := value}. All arguments are SQL that needs no parentheses. */
public final class ArrayElements {
  /** The refusal of an index for which {@link #leavesGap} holds. */
  public static final String GAP =
      "an assignment can only replace an element or add the next one; fill arrays from 1 up";

  private ArrayElements() {}

  public static String leavesGap(String array, String index) {
    return "%s NOT BETWEEN 1 AND coalesce(cardinality(%s), 0) + 1".formatted(index, array);
  }

  public static String replaced(String array, String index, String value) {
    return "array_cat(array_append((%1$s)[1 : %2$s - 1], %3$s), (%1$s)[%2$s + 1 : 2147483647])"
        .formatted(array, index, value);
  }
}
