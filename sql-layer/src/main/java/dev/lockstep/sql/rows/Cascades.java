package dev.lockstep.sql.rows;

import dev.lockstep.sql.rows.TableKeys.ForeignKey;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows one statement from the rows that it deletes or gives other keys to their children. */
final class Cascades {
  /** Foreign keys that are followed: the ways to a table can multiply. */
  private static final int PATHS_MAX = 64;

  private final Tables tables;
  private final Set<String> used;

  /** The tables that the present one was reached through. */
  private final Set<String> above = new HashSet<>();

  private int pathsLeft = PATHS_MAX;

  /**
   * @param used the tables of the statement's program
   */
  Cascades(Tables tables, Set<String> used) {
    this.tables = tables;
    this.used = used;
  }

  /** Adds the paths to the children. Returns false if they can lead anywhere, or in a circle. */
  boolean follow(Visit parent) throws SQLException {
    if (!parent.table.plain() || !above.add(parent.table.name())) {
      return false;
    }
    for (String name : used) {
      TableKeys child = tables.keysOf(name);
      for (ForeignKey key : child.foreignKeys()) {
        if (isAffected(key, parent) && !follow(parent, key, child)) {
          return false;
        }
      }
    }
    above.remove(parent.table.name());
    return true;
  }

  private static boolean isAffected(ForeignKey key, Visit parent) {
    return key.parent().equals(parent.table.name())
        && (parent.use == Use.DELETE
            || parent.table.referredToBy(key).stream().anyMatch(parent.assigned::containsKey));
  }

  private boolean follow(Visit parent, ForeignKey foreignKey, TableKeys child) throws SQLException {
    List<String> to = parent.table.referredToBy(foreignKey);
    Key key = child.keyOf(foreignKey.from());
    Visit visit = visitOf(foreignKey, child, parent.use == Use.DELETE);
    if (key == null || visit == null || to.size() != key.columns().size() || --pathsLeft < 0) {
      return false;
    }
    parent.goOn(key, to.stream().map(Operand::ofColumn).toList(), visit);
    if (visit.use == Use.READ) {
      return true;
    }
    for (int i = 0; i < to.size(); i++) {
      if (!child.comparesLike(key.columns().get(i), parent.table, to.get(i))) {
        return false;
      }
    }
    return key.indexed() && follow(visit);
  }

  /** Null if the children get values that may be anything. */
  private static Visit visitOf(ForeignKey key, TableKeys child, boolean deleted) {
    Map<String, Operand> nulls = new HashMap<>();
    key.from().forEach(column -> nulls.put(column, Operand.NULL));
    return switch (deleted ? key.onDelete() : key.onUpdate()) {
      case "no action", "restrict" -> Visit.toRead(child);
      case "set null" -> new Visit(child, Use.UPDATE, nulls);
      case "cascade" -> deleted ? new Visit(child, Use.DELETE, Map.of()) : null;
      default -> null;
    };
  }
}
