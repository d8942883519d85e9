package dev.lockstep.sql.rows;

import dev.lockstep.sql.rows.RowAccess.Touch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a statement does with the rows that it finds in one table, and where it goes from them: by a
 * join, or to their children. Not changed once its statement's {@link RowAccess} is made.
 */
final class Visit {
  /** The way to some rows. */
  static final class Path {
    final Key key;

    /** For the columns of that key; they may be columns of the row that it comes from. */
    final List<Operand> values;

    final Visit visit;

    /** Made by any thread that finds none. */
    private String query;

    Path(Key key, List<Operand> values, Visit visit) {
      this.key = key;
      this.values = values;
      this.visit = visit;
    }

    /** Of the {@link #columns} of its rows. */
    String query() {
      String known = query;
      if (known == null) {
        known = key.query(visit.columns);
        query = known;
      }
      return known;
    }
  }

  final TableKeys table;

  /** READ, UPDATE or DELETE. */
  final Use use;

  /** Null where the value is computed. */
  final Map<String, Operand> assigned;

  final List<Path> paths = new ArrayList<>();

  /** Those of its keys, and those that its paths begin with. */
  final List<String> columns = new ArrayList<>();

  Visit(TableKeys table, Use use, Map<String, Operand> assigned) {
    this.table = table;
    this.use = use;
    this.assigned = assigned;
    table.keys().forEach(key -> addColumns(key.columns().stream()));
  }

  static Visit toRead(TableKeys table) {
    return new Visit(table, Use.READ, Map.of());
  }

  void goOn(Key key, List<Operand> values, Visit next) {
    paths.add(new Path(key, values, next));
    addColumns(values.stream().filter(Operand::isColumn).map(Operand::column));
  }

  private void addColumns(Stream<String> more) {
    more.filter(column -> !columns.contains(column)).forEach(columns::add);
  }

  /** Whether its rows may have to be looked up. */
  boolean reachesFurther() {
    return !paths.isEmpty() || hasOtherKeys();
  }

  /** Whether a change of a row touches more than the key by which it is found. */
  boolean hasOtherKeys() {
    return table.keys().size() > 1
        || table.keys().stream().anyMatch(key -> !key.isUnique() || key.isAmong(assigned));
  }

  /** Whether the text does not tell what it assigns to a column of the key. */
  boolean computes(Key key) {
    return key.columns().stream()
        .anyMatch(column -> assigned.containsKey(column) && assigned.get(column) == null);
  }

  /** Tells what it touches, here and further on, if its rows are not known. */
  void forEachTable(Consumer<Touch> action) {
    boolean freesKeys = table.uniqueKeys().anyMatch(key -> key.isAmong(assigned));
    action.accept(Touch.ofTable(table.name(), freesKeys ? Use.DELETE : use));
    paths.forEach(path -> path.visit.forEachTable(action));
  }
}
