package dev.lockstep.cli.importer.core;

/** Numbers with their nouns, for messages. */
public final class Counts {
  private Counts() {}

  /** "1 row", "2 rows". */
  public static String of(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** "1 row was", "2 rows were". */
  public static String withVerb(long count, String noun) {
    return of(count, noun) + (count == 1 ? " was" : " were");
  }
}
