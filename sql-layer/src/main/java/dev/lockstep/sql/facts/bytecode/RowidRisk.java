package dev.lockstep.sql.facts.bytecode;

import java.util.List;

/**
 * Describes whether and where a statement could store a row with the maximum possible rowid. Such a
 * row is dangerous: SQLite then generates further rowids at random, so replicas would diverge, or
 * it fails if the table uses AUTOINCREMENT. Valid for one schema version.
 *
 * @param analyzed false if judged from the text alone; a single-row INSERT then has no places yet
 * @param places the tables that could receive the maximum rowid
 * @param insertTells whether checking {@code last_insert_rowid()} suffices when one row was changed
 * @param keeps whether a row with the maximum rowid would still exist when the statement ends
 * @param watched the tables in which the same statement could go on to generate a rowid
 * @param chosen whether rowids in the watched tables may be given explicitly
 * @param dissolves whether running out of rowids could roll back the whole transaction
 */
public record RowidRisk(
    boolean analyzed,
    List<Place> places,
    boolean insertTells,
    boolean keeps,
    List<Place> watched,
    boolean chosen,
    boolean dissolves) {
  public static final RowidRisk NONE =
      new RowidRisk(true, List.of(), true, true, List.of(), false, false);

  public static final RowidRisk OF_ONE_ROW =
      new RowidRisk(false, List.of(), true, true, List.of(), false, false);

  public static RowidRisk ofUpdate(Place place) {
    return new RowidRisk(false, List.of(place), false, true, List.of(), false, false);
  }

  /**
   * A table in which the statement could store a row with the maximum possible rowid.
   *
   * @param name the table's real name
   * @param shown the name to use in messages
   * @param rowid an SQL expression for the rowid
   */
  public record Place(String name, String shown, String rowid) {
    /**
     * SQLite's table of AUTOINCREMENT counters, {@code sqlite_sequence}. In this table, the counter
     * column {@code seq}, cast to an integer, is checked for the maximum value instead of the
     * rowid.
     */
    public static final Place SEQUENCE =
        new Place(RowidProgram.SEQUENCES, RowidProgram.SEQUENCES, "CAST(seq AS INTEGER)");

    public String quoted() {
      return quote(name);
    }

    public static String quote(String name) {
      return "\"" + name.replace("\"", "\"\"") + "\"";
    }
  }

  /**
   * Whether the statement could first store a row with the maximum possible rowid, and then insert
   * a row for which SQLite must generate a rowid. SQLite would then pick one at random, or fail.
   */
  public boolean isDoubtful() {
    return !watched.isEmpty();
  }

  /**
   * Whether the maximum rowid must be detected while the statement runs. A check afterwards is not
   * enough if the row may be gone by then, or if SQLite may already have rolled back the
   * transaction.
   */
  public boolean isHidden() {
    return isDoubtful() && (!keeps || dissolves);
  }
}
