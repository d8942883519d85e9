package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.foreign.DumpConstraint.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges PostgreSQL's partitions into their root tables, once all definitions are known. */
final class Partitions {
  private static final String MERGED = "partitions were merged into one table";

  private Partitions() {}

  static void merge(List<DumpTable> tables, ImportReport report) {
    for (DumpTable table : tables) {
      resolveInheritance(table, report);
    }
    Map<DumpTable, List<DumpTable>> leavesByRoot = new LinkedHashMap<>();
    for (DumpTable table : tables) {
      if (table.partitionOf != null && !table.isPartitioned) {
        leavesByRoot.computeIfAbsent(table.root(), root -> new ArrayList<>()).add(table);
      }
      if (table.partitionOf != null || table.isPartitioned) {
        report.changed(MERGED, table.root().name.toString());
      }
    }
    leavesByRoot.forEach((root, leaves) -> mergeConstraints(root, leaves, report));
  }

  /**
   * Decides whether a table declared with INHERITS is a partition. Before PostgreSQL 10, a
   * partition was a child table with a CHECK and no columns of its own. Any other child remains a
   * separate table, because applications refer to it by name.
   */
  private static void resolveInheritance(DumpTable child, ImportReport report) {
    for (DumpTable parent : child.inheritsFrom) {
      if (child.inheritsFrom.size() == 1
          && child.columns().size() == parent.columns().size()
          && !checks(child).isEmpty()
          && !parent.root().equals(child)) {
        child.partitionOf = parent;
      } else {
        child.constraints.addAll(checks(parent));
        report.changed(
            "queries of "
                + parent.name
                + " no longer return the rows of tables that inherit from it",
            child.name.toString());
      }
    }
  }

  private static List<DumpConstraint> checks(DumpTable table) {
    return table.constraints.stream().filter(each -> each.kind() == Kind.CHECK).toList();
  }

  /**
   * Copies indexes and constraints from the partitions to the merged table. Non-unique indexes are
   * always copied. A CHECK or foreign key is copied only if all partitions have it. Other
   * constraints are reported as omitted.
   */
  private static void mergeConstraints(
      DumpTable root, List<DumpTable> leaves, ImportReport report) {
    for (DumpTable leaf : leaves) {
      for (DumpConstraint constraint : leaf.constraints) {
        if (has(root, constraint)) {
          continue;
        }
        boolean holdsForAllRows =
            (constraint.kind() == Kind.CHECK || constraint.kind() == Kind.FOREIGN_KEY)
                && root.isPartitioned
                && leaves.stream().allMatch(other -> has(other, constraint));
        if (holdsForAllRows || constraint.kind() == Kind.INDEX) {
          root.constraints.add(constraint);
        } else {
          report.leftOut(constraint.definition() + " of partitions of " + root.name);
        }
      }
    }
  }

  private static boolean has(DumpTable table, DumpConstraint constraint) {
    String definition = constraint.definition();
    return table.constraints.stream().anyMatch(each -> each.definition().equals(definition));
  }
}
