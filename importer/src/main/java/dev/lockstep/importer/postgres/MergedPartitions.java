package dev.lockstep.importer.postgres;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpTokens;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges partitions into their root tables, and separates other tables from their parents. */
final class MergedPartitions {
  private MergedPartitions() {}

  static void merge(Collection<DumpedTable> tables, ImportReport report) {
    tables.forEach(table -> resolveInheritance(table, report));
    Map<DumpedTable, List<DumpedTable>> leavesByRoot = new LinkedHashMap<>();
    for (DumpedTable table : tables) {
      if (table.partitionOf != null && !table.isPartitioned) {
        leavesByRoot.computeIfAbsent(table.root(), root -> new ArrayList<>()).add(table);
      }
      if (table.partitionOf != null || table.isPartitioned) {
        report.changed("partitions were merged into one table", table.root().name.toString());
      }
    }
    leavesByRoot.forEach((root, leaves) -> mergeRules(root, leaves, report));
  }

  /**
   * Before PostgreSQL 10, a partition was a child table with a CHECK and no columns of its own. Any
   * other child remains a separate table, because applications refer to it by name.
   */
  private static void resolveInheritance(DumpedTable child, ImportReport report) {
    for (DumpedTable parent : child.parents) {
      if (child.parents.size() == 1
          && child.columns.size() == parent.columns.size()
          && !child.checks().isEmpty()
          && !parent.root().equals(child)) {
        child.partitionOf = parent;
      } else {
        parent.checks().stream()
            .filter(check -> !rulesOf(child).containsKey(DumpedColumn.rule(check).toString()))
            .forEach(child.constraints::add);
        report.changed(
            "queries of %s no longer return the rows of tables that inherit from it"
                .formatted(parent.name),
            child.name.toString());
      }
    }
  }

  /**
   * Gives the root the partitions' plain indexes, and the checks and foreign keys that all of them
   * have.
   */
  private static void mergeRules(DumpedTable root, List<DumpedTable> leaves, ImportReport report) {
    for (DumpedTable leaf : leaves) {
      Map<String, DumpTokens> rules = rulesOf(leaf);
      rules.keySet().removeAll(rulesOf(root).keySet());
      rules.forEach((rule, constraint) -> {
        if (root.isPartitioned
            && DumpedColumn.rule(constraint).isAt("CHECK", "FOREIGN")
            && leaves.stream().allMatch(other -> rulesOf(other).containsKey(rule))) {
          root.actions.add(DumpTokens.words("ADD").followedBy(constraint));
        } else {
          report.leftOut(rule + " of partitions of " + root.name);
        }
      });
      leaf.indexes.forEach(index -> mergeIndex(root, index, report));
    }
  }

  private static void mergeIndex(DumpedTable root, DumpDefinition index, ImportReport report) {
    DumpTokens keys = keysOf(index);
    if (index.first().peek(1).is("UNIQUE")) {
      report.leftOut(index.description() + ": it is unique only within its partition");
    } else if (root.indexes.stream().noneMatch(each -> keysOf(each).isSameAs(keys))) {
      DumpTokens moved =
          index
              .first()
              .until("ON")
              .followedBy(DumpTokens.words("ON"))
              .followedBy(root.name.tokens())
              .followedBy(keys);
      root.indexes.add(
          new DumpDefinition("index", index.name(), index.description(), List.of(moved)));
    }
  }

  private static DumpTokens keysOf(DumpDefinition index) {
    DumpTokens in = index.first();
    in.until("USING", "(");
    return in;
  }

  /** Returns the constraints of a table, by their texts without their names. */
  private static Map<String, DumpTokens> rulesOf(DumpedTable table) {
    List<DumpTokens> constraints = new ArrayList<>(table.constraints);
    for (DumpTokens action : table.actions) {
      DumpTokens in = action.copy();
      if (in.skip("ADD")) {
        constraints.add(in.copy());
      }
    }
    Map<String, DumpTokens> rules = new LinkedHashMap<>();
    constraints.forEach(each -> rules.put(DumpedColumn.rule(each).toString(), each));
    return rules;
  }
}
