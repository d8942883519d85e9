package dev.lockstep.sql.facts.rows;

/**
 * An INSERT that has changed no row, because of its ON CONFLICT clause or an empty query.
 * Immutable.
 */
public final class SkippedInsert {
  private final InsertText text;

  private SkippedInsert(InsertText text) {
    this.text = text;
  }

  /** Parses a statement that compiles. Returns null if it is no INSERT. */
  public static SkippedInsert of(String sql) {
    InsertText text = InsertText.of(sql);
    return text == null ? null : new SkippedInsert(text);
  }

  /**
   * Whether the statement is DO UPDATE for one row of values. It has then met a stored row, which
   * PostgreSQL locks although the condition is false.
   */
  public boolean locksItsRow() {
    return text.updatesOnConflict && text.rows.size() == 1 && !text.hasQuery();
  }

  /**
   * Returns the statement with an empty source, and the same parameters and result columns. Returns
   * null for DEFAULT VALUES, and for DO UPDATE, whose client may rely on locks.
   */
  public String withoutRows() {
    return text.updatesOnConflict || (text.columns != null && text.columns.isEmpty())
        ? null
        : "%s SELECT * FROM (%s) WHERE 0 %s".formatted(text.head(), text.source(), text.tail());
  }
}
