package dev.lockstep.sql.program;

import java.util.List;

/**
 * Describes where a statement could store the maximum rowid, after which SQLite picks rowids at
 * random or, with AUTOINCREMENT, fails. Valid for one schema version.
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
   * A table that could receive the maximum rowid.
   *
   * @param name the table's real name
   * @param shown the name to use in messages
   * @param rowid an SQL expression for the rowid
   */
  public record Place(String name, String shown, String rowid) {
    /**
     * The table of AUTOINCREMENT counters, {@code sqlite_sequence}. Its {@code seq} column, cast to
     * an integer, takes the place of the rowid.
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
   * Whether the statement could store the maximum rowid and then make SQLite generate another
   * rowid.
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
