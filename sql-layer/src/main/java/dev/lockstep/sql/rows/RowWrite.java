package dev.lockstep.sql.rows;

import java.util.List;

/**
 * One operation of a statement that changes rows.
 *
 * @param rows a prediction that encloses each changed row, before and after the change
 * @param hooked whether SQLite's update hook reports these rows
 * @param newRowids for an insert, the rowids that SQLite may generate
 */
record RowWrite(Kind kind, Scan rows, boolean hooked, List<Term.NewRowid> newRowids) {
  /**
   * The kind of change. An update of the rowid, or of the primary key of a WITHOUT ROWID table,
   * counts as a delete plus an insert.
   */
  enum Kind {
    INSERT,
    UPDATE,
    DELETE
  }

  Table table() {
    return rows.table;
  }

  boolean mayChooseRowid(List<Object[]> parameterRows) {
    for (Term.NewRowid rowid : newRowids) {
      for (Object[] parameters : parameterRows) {
        if (rowid.mayBeChosen(parameters)) {
          return true;
        }
      }
    }
    return false;
  }
}
