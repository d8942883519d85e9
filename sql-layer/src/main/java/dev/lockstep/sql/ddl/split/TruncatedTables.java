package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The steps of a TRUNCATE with several tables or options: one for each table, children first. */
public final class TruncatedTables {
  private final Catalog catalog;

  /** The tables that are still to be emptied, each with the foreign keys that refer to it. */
  private final Map<String, List<ForeignKey>> remaining = new TreeMap<>(SqlNames.ORDER);

  public TruncatedTables(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Returns the steps, or none if the statement is simple enough. */
  public List<Step> steps(StatementTree.Truncate truncate) throws SQLException {
    boolean isSimple =
        truncate.tables().size() == 1 && !truncate.cascades() && !truncate.restartsIdentity();
    if (isSimple || !truncate.tables().stream().allMatch(ObjectName::isInMain)) {
      return List.of();
    }
    for (ObjectName table : truncate.tables()) {
      include(table.name(), truncate.cascades());
    }
    List<Step> steps = new ArrayList<>();
    while (!remaining.isEmpty()) {
      String table = next();
      for (ForeignKey reference : obstacles(table)) {
        String column = nullableColumn(reference);
        if (column != null) {
          steps.add(
              new Step.Written(
                  "UPDATE %s SET %s = NULL"
                      .formatted(Words.name(reference.child()), Words.name(column))));
        }
      }
      steps.add(new Step.Truncate(table));
      if (truncate.restartsIdentity()) {
        for (Sequence sequence : catalog.sequencesAround(table).ownedBy(table)) {
          steps.add(new Step.Written("ALTER SEQUENCE " + Words.name(sequence.name()) + " RESTART"));
        }
      }
      remaining.remove(table);
    }
    return steps;
  }

  private void include(String table, boolean cascades) throws SQLException {
    if (remaining.putIfAbsent(table, catalog.referencesTo(table)) == null && cascades) {
      for (ForeignKey reference : remaining.get(table)) {
        include(reference.child(), true);
      }
    }
  }

  /** Returns a table without children, or else one at which NULL can break a cycle of keys. */
  private String next() throws SQLException {
    String best = remaining.keySet().iterator().next();
    for (String table : remaining.keySet()) {
      if (obstacles(table).isEmpty()) {
        return table;
      }
      boolean canBeFreed = true;
      for (ForeignKey reference : obstacles(table)) {
        canBeFreed &= nullableColumn(reference) != null;
      }
      best = canBeFreed ? table : best;
    }
    return best;
  }

  private List<ForeignKey> obstacles(String table) {
    return remaining.get(table).stream()
        .filter(key -> remaining.containsKey(key.child()))
        .filter(key -> !SqlNames.same(table, key.child()) || key.onDelete().equals("RESTRICT"))
        .toList();
  }

  private String nullableColumn(ForeignKey reference) throws SQLException {
    CatalogTable child = catalog.table(reference.child());
    return reference.columns().stream()
        .filter(column -> !child.column(column).notNull())
        .findFirst()
        .orElse(null);
  }
}
