package dev.lockstep.sql.rows;

import dev.lockstep.sql.SqlErrors;
import dev.lockstep.sql.SqliteWriter;
import dev.lockstep.sql.Stepping;
import dev.lockstep.sql.rows.Visit.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Looks up what a statement touches and its text does not tell: the other keys of rows that it
 * changes, and the rows that it goes on to. Since a change claims a row under all its keys, old and
 * new, whoever only reads it needs to claim just one. For one thread at a time.
 */
public final class KeyLookup {
  /** A statement that finds more rows in one group claims its tables. */
  private static final int GROUP_ROWS_MAX = 64;

  private final List<Path> roots;
  private final Key appended;
  private final Set<String> forUpdate;

  // Of the present search.
  private Footprint found;
  private Object[] parameters;
  private int rowsLeft;

  /**
   * @param roots the ways to the rows that the text claims
   * @param appended the rowid of a table to which it may append rows, or null
   * @param forUpdate the tables in which what it reads counts as changed
   */
  KeyLookup(List<Path> roots, Key appended, Set<String> forUpdate) {
    this.roots = roots;
    this.appended = appended;
    this.forUpdate = forUpdate;
  }

  boolean isNeeded() {
    return appended != null || roots.stream().anyMatch(this::needsRows);
  }

  /**
   * Whether it looks at rows that it has come to from others. Then it must look again once the
   * writer has all changes of these.
   */
  public boolean isDeep() {
    return roots.stream().flatMap(root -> root.visit.paths.stream()).anyMatch(this::needsRows);
  }

  private boolean needsRows(Path path) {
    Visit visit = path.visit;
    return !visit.paths.isEmpty()
        || (useOf(visit) != Use.READ && visit.hasOtherKeys() && path.key.indexed());
  }

  private Use useOf(Visit visit) {
    return visit.use == Use.READ && forUpdate.contains(visit.table.name()) ? Use.UPDATE : visit.use;
  }

  /** What the statement touches in any state. */
  public Footprint wholeTables() {
    Footprint tables = new Footprint();
    for (Path root : roots) {
      root.visit.forEachTable(
          touch ->
              tables.addTable(
                  touch.table(),
                  (forUpdate.contains(touch.table()) ? touch.forUpdate() : touch).use()));
    }
    if (appended != null) {
      tables.addTable(appended.table(), Use.INSERT);
    }
    return tables;
  }

  /**
   * What the statement touches beyond what its text claims.
   *
   * @param writer in the state in which the statement is going to run, as far as it has claimed
   * @param rows of parameters
   */
  public Footprint find(SqliteWriter writer, List<Object[]> rows) throws SQLException {
    found = new Footprint();
    rowsLeft = Footprint.CLAIMS_MAX;
    try {
      if (appended != null) {
        // A batch that replaces rows may delete the last one before it appends.
        long last =
            roots.stream().noneMatch(root -> root.visit.use == Use.DELETE)
                ? Stepping.queryLong(writer.prepare(appended.greatest()))
                : Long.MIN_VALUE;
        found.addAppended(appended.table(), last);
      }
      for (Object[] row : roots.isEmpty() ? List.<Object[]>of() : rows) {
        parameters = row;
        for (Path root : roots) {
          // A later row of a batch may find what an earlier one has moved.
          boolean moves = rows.size() > 1 && root.key.isAmong(root.visit.assigned);
          if (moves || !follow(writer, root, valuesOf(root, Map.of()))) {
            return wholeTables();
          }
        }
      }
      return found;
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // A table is gone, or another one: the statement itself finds that out.
      return Footprint.everything();
    }
  }

  private List<Object> valuesOf(Path path, Map<String, Object> from) {
    return path.values.stream()
        .map(value -> value.isColumn() ? from.get(value.column()) : value.given(parameters))
        .toList();
  }

  /** Claims what belongs to the rows with these values. Returns false if they are too many. */
  private boolean follow(SqliteWriter writer, Path path, List<Object> values) throws SQLException {
    if (values.contains(null) || !needsRows(path)) {
      return true;
    }
    List<Map<String, Object>> rows = rowsOf(writer, path, values);
    rowsLeft -= rows.size();
    if (rows.size() > GROUP_ROWS_MAX || rowsLeft < 0 || found.isFull()) {
      return false;
    }
    for (Map<String, Object> row : rows) {
      if (useOf(path.visit) != Use.READ) {
        addKeys(path.visit, row);
      }
      for (Path next : path.visit.paths) {
        List<Object> nextValues = valuesOf(next, row);
        if (!nextValues.contains(null)) {
          found.addRow(next.key, alike(nextValues), useOf(next.visit));
        }
        if (!follow(writer, next, nextValues)) {
          return false;
        }
      }
    }
    return true;
  }

  /** One more at most than a group may have. */
  private static List<Map<String, Object>> rowsOf(
      SqliteWriter writer, Path path, List<Object> values) throws SQLException {
    List<String> columns = path.visit.columns;
    List<Map<String, Object>> rows = new ArrayList<>();
    PreparedStatement query = writer.prepare(path.query());
    try {
      boolean onRow = Stepping.start(query, values.toArray());
      for (; onRow && rows.size() <= GROUP_ROWS_MAX; onRow = Stepping.next(query)) {
        Map<String, Object> row = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
          row.put(columns.get(i), Stepping.value(query, i));
        }
        rows.add(row);
      }
      return rows;
    } finally {
      Stepping.reset(query);
    }
  }

  private void addKeys(Visit visit, Map<String, Object> before) {
    Map<String, Object> after = new HashMap<>(before);
    visit.assigned.forEach(
        (column, value) -> after.put(column, value == null ? null : value.given(parameters)));
    for (Key key : visit.table.keys()) {
      Object[] old = key.columns().stream().map(before::get).toArray();
      Object[] stored = key.columns().stream().map(after::get).toArray();
      // Programs that store every column of an object assign the keys that it has.
      boolean moves = !Objects.deepEquals(old, stored);
      addKey(key, old, visit.use == Use.DELETE || moves ? Use.DELETE : Use.UPDATE);
      if (visit.computes(key)) {
        found.addToAnyGroup(key);
      } else if (moves) {
        addKey(key, stored, Use.INSERT);
      }
    }
  }

  /** Nobody finds a row by a key that has a NULL. */
  private void addKey(Key key, Object[] values, Use use) {
    List<Object> claimed = alike(Arrays.asList(values));
    if (!claimed.contains(null)) {
      found.addKeyOfRow(key, claimed, use);
    }
  }

  private static List<Object> alike(List<Object> values) {
    return values.stream().map(Operand::alike).toList();
  }
}
