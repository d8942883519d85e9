package dev.lockstep.sql.rows;

import java.util.List;

/**
 * One insert, update or delete operation within a statement.
 *
 * @param rows the predicted range of the changed rows, covering both their old and new values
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
    if (newRowids.isEmpty()) {
      return false;
    }
    // The rows are the outer loop, because each access to one decodes it.
    for (Object[] parameters : parameterRows) {
      for (Term.NewRowid rowid : newRowids) {
        if (rowid.mayBeChosen(parameters)) {
          return true;
        }
      }
    }
    return false;
  }
}
