package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpTokens;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Moves foreign keys into CREATE TABLE, and parents before their children. That saves a statement
 * for each key, whose cost grows with the schema. The keys that close a cycle stay actions.
 */
final class ForeignKeys {
  private final DumpOutline outline;
  private final Set<DumpedTable> visited = new HashSet<>();
  private final Set<DumpedTable> ordered = new LinkedHashSet<>();

  private ForeignKeys(DumpOutline outline) {
    this.outline = outline;
  }

  /** Returns the tables in the order of their creation, without partitions. */
  static List<DumpedTable> inline(DumpOutline outline) {
    ForeignKeys keys = new ForeignKeys(outline);
    outline.tables.values().stream()
        .filter(table -> table.partitionOf == null)
        .forEach(keys::visit);
    return List.copyOf(keys.ordered);
  }

  private void visit(DumpedTable table) {
    if (!visited.add(table)) {
      return;
    }
    for (DumpTokens action : List.copyOf(table.actions)) {
      DumpedTable parent = parentOf(action.copy());
      if (parent != null) {
        visit(parent);
      }
      if (table.equals(parent) || ordered.contains(parent)) {
        table.actions.remove(action);
        DumpTokens constraint = action.copy();
        constraint.skip("ADD");
        table.constraints.add(constraint);
      }
    }
    ordered.add(table);
  }

  /** Returns the table to which an action refers, if its CREATE TABLE has that key; else null. */
  private DumpedTable parentOf(DumpTokens action) {
    if (!action.skipPast("FOREIGN", "KEY") || !action.skipPast("REFERENCES")) {
      return null;
    }
    DumpedTable parent = outline.tables.get(action.foldedName().withDefaultSchema("public"));
    if (parent == null || parent.partitionOf != null) {
      return null;
    }
    DumpTokens columns = action.group();
    for (DumpTokens constraint : parent.constraints) {
      DumpTokens key = DumpedColumn.rule(constraint);
      if ((key.skip("PRIMARY", "KEY") || key.skip("UNIQUE")) && key.group().isSameAs(columns)) {
        return parent;
      }
    }
    return null;
  }
}
