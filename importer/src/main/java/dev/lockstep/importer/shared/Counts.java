package dev.lockstep.importer.shared;

/** Formats a count with a singular or plural noun, for messages. */
public final class Counts {
  private Counts() {}

  /** Returns the count with its noun, such as "1 row" or "2 rows". */
  public static String of(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Returns the count with its noun and a verb, such as "1 row was" or "2 rows were". */
  public static String withVerb(long count, String noun) {
    return of(count, noun) + (count == 1 ? " was" : " were");
  }

  /** Returns the first line of an import's report. */
  public static String imported(long tables, long rows) {
    return of(tables, "table")
        + " with "
        + of(rows, "row")
        + (tables == 1 ? " was" : " were")
        + " imported";
  }
}
