package dev.lockstep.sql.rows;

import dev.lockstep.sql.rows.Condition.Column;
import dev.lockstep.sql.rows.RowAccess.Touch;
import dev.lockstep.sql.rows.SimpleQuery.Source;
import dev.lockstep.sql.rows.Visit.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the rows of a {@link SimpleQuery}: in each table those of a key whose values the text
 * tells, or the rows of another table do.
 */
final class QueryAccess {
  private record Table(Source source, Visit visit) {
    TableKeys keys() {
      return visit.table;
    }

    boolean has(Column column) {
      return (column.qualifier() == null || column.qualifier().equals(source.qualifier()))
          && keys().columns().contains(column.name());
    }
  }

  /** Those whose rows are not known so far. */
  private final List<Table> open = new ArrayList<>();

  /** Those whose rows can be looked up. */
  private final List<Table> known = new ArrayList<>();

  private final List<Touch> touches = new ArrayList<>();
  private final List<Path> roots = new ArrayList<>();

  /**
   * Null unless the sources are tables, and the program reads no others.
   *
   * @param read the tables of its program
   */
  static RowAccess of(List<Source> sources, Set<String> read, Tables tables) throws SQLException {
    QueryAccess query = new QueryAccess();
    for (Source source : sources) {
      TableKeys keys = tables.keysOf(source.table());
      if (keys == null) {
        return null;
      }
      query.open.add(new Table(source, Visit.toRead(keys)));
    }
    return sources.stream().map(Source::table).toList().containsAll(read) ? query.narrow() : null;
  }

  private RowAccess narrow() {
    boolean goesOn = true;
    while (goesOn) {
      goesOn = beginAnywhere(true) || joinAny() || beginAnywhere(false);
    }
    open.forEach(table -> touches.add(Touch.ofTable(table.keys().name(), Use.READ)));
    roots.removeIf(root -> !root.visit.reachesFurther());
    return new RowAccess(touches, roots, null, Map.of(), true);
  }

  private boolean beginAnywhere(boolean unique) {
    for (Table table : open) {
      for (Key key : table.keys().keys()) {
        boolean usable = unique ? key.isUnique() : key.indexed();
        List<List<Operand>> rows =
            usable ? table.source().condition().valuesOf(key, table::has) : List.of();
        for (List<Operand> values : rows) {
          touches.add(Touch.of(key, values, Use.READ));
          roots.add(new Path(key, values, table.visit()));
        }
        if (!rows.isEmpty()) {
          found(table, key);
          return true;
        }
      }
    }
    return false;
  }

  private boolean joinAny() {
    for (Table table : open) {
      for (Key key : table.keys().keys()) {
        for (Table from : known) {
          List<Operand> values = key.indexed() ? joinedValues(table, key, from) : null;
          if (values != null && values.stream().anyMatch(Operand::isColumn)) {
            from.visit().goOn(key, values, table.visit());
            found(table, key);
            return true;
          }
        }
      }
    }
    return false;
  }

  private static List<Operand> joinedValues(Table table, Key key, Table from) {
    return table
        .source()
        .condition()
        .joinedValuesOf(
            key,
            table::has,
            (own, other) ->
                table.has(own)
                    && from.has(other)
                    && table.keys().comparesLike(own.name(), from.keys(), other.name()));
  }

  private void found(Table table, Key key) {
    open.remove(table);
    if (key.indexed()) {
      known.add(table);
    }
  }
}
