package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.syntax.Definition.Timing;

/**
 * When and how often a {@link FunctionTrigger} fires.
 *
 * @param onTruncate whether TRUNCATE is among its events
 * @param oldTable the name of the transition table with the old rows, or null
 * @param newTable that of the new rows, or null
 * @param deferral null unless it is a constraint trigger
 */
public record TriggerKind(
    Timing timing,
    boolean isForEachRow,
    boolean onTruncate,
    String oldTable,
    String newTable,
    Deferral deferral) {
  /** The operation that only statement triggers have. */
  public static final String TRUNCATE = "TRUNCATE";

  /** Whether a constraint trigger can wait for the commit. */
  public enum Deferral {
    NOT_DEFERRABLE("NOT DEFERRABLE INITIALLY IMMEDIATE"),
    INITIALLY_IMMEDIATE("DEFERRABLE INITIALLY IMMEDIATE"),
    INITIALLY_DEFERRED("DEFERRABLE INITIALLY DEFERRED");

    private final String sql;

    Deferral(String sql) {
      this.sql = sql;
    }
  }

  /** Whether it is a plain BEFORE or AFTER row trigger, which formats before 6 can store. */
  public boolean isPlain() {
    return isForEachRow && timing != Timing.INSTEAD_OF && deferral == null;
  }

  public boolean isDeferrable() {
    return deferral != null && deferral != Deferral.NOT_DEFERRABLE;
  }

  public boolean isInitiallyDeferred() {
    return deferral == Deferral.INITIALLY_DEFERRED;
  }

  public boolean hasTransitionTables() {
    return oldTable != null || newTable != null;
  }

  /** Returns the value of TG_WHEN. */
  public String when() {
    return timing.name().replace('_', ' ');
  }

  /** Returns the value of TG_LEVEL. */
  public String level() {
    return isForEachRow ? "ROW" : "STATEMENT";
  }

  /** Returns the clauses between the table and WHEN. */
  String clauses() {
    return (deferral == null ? "" : deferral.sql + " ")
        + (hasTransitionTables() ? "REFERENCING " : "")
        + (oldTable == null ? "" : "OLD TABLE AS " + RoutineText.name(oldTable) + " ")
        + (newTable == null ? "" : "NEW TABLE AS " + RoutineText.name(newTable) + " ")
        + "FOR EACH "
        + level();
  }
}
