package dev.lockstep.sql.facts.rows;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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

  /** Returns this write for unknown parameters. */
  RowWrite ofAnyRow() {
    return new RowWrite(
        kind,
        new Scan(table(), rows.columns),
        false,
        newRowids.stream().allMatch(Term.NewRowid::isAlwaysGiven)
            ? List.of()
            : List.of(new Term.NewRowid(Term.Literal.NULL)));
  }

  /** Whether this is an insert that gives no row its rowid. */
  boolean alwaysChoosesRowid() {
    return !newRowids.isEmpty()
        && newRowids.stream().allMatch(rowid -> rowid.given().origin().equals(Term.Literal.NULL))
        && rows.conditions.getFirst().bounds().getFirst().size() == newRowids.size();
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

  /**
   * Returns the tables whose only write is an INSERT that fails if its primary key exists. The set
   * may be asked for null, the table of {@link KeyRange#EVERYTHING}.
   */
  static Set<String> insertOnlyTables(List<Scan> scans, List<RowWrite> writes) {
    return writes.stream()
        .filter(write -> write.kind() == Kind.INSERT)
        .map(RowWrite::table)
        .filter(table -> writes.stream().filter(write -> write.table() == table).count() == 1)
        .filter(table -> scans.stream().anyMatch(scan -> checksPrimaryKey(scan, table)))
        .map(table -> table.name)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static boolean checksPrimaryKey(Scan scan, Table table) {
    return scan.table == table
        && scan.checksUniqueness
        && !table.uniqueKeys.isEmpty()
        && Arrays.equals(
            table.uniqueKeys.get(0),
            scan.conditions.stream().mapToInt(Scan.Condition::axis).toArray());
  }
}
