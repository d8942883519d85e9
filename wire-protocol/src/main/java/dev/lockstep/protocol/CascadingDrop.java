package dev.lockstep.protocol;

/**
 * The warning of a DROP TABLE whose foreign key actions have changed other tables. It is part of
 * the replicated result, so its text may change only with the data format.
 */
public final class CascadingDrop {
  private static final String BEGINNING = "DROP TABLE has deleted or changed rows of ";

  private CascadingDrop() {}

  public static String warning(String dropped, String changedTables) {
    return BEGINNING + changedTables + " that referred to " + dropped;
  }

  /** Whether a statement's warning, which may join several, reports such a drop. */
  public static boolean isReportedBy(String warning) {
    return warning.contains(BEGINNING);
  }
}
