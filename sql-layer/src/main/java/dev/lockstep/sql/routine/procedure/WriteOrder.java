package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.routine.trigger.Firings;
import dev.lockstep.sql.routine.trigger.UsedTables;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Proves that the pieces of one statement may run one after the other. In PostgreSQL they all see
 * the tables as they were before the statement, and foreign keys and AFTER triggers act at its end.
 * No piece can tell the difference if it keeps clear of the tables of those before it.
 */
final class WriteOrder {

  /** A piece with the tables that it uses itself, and through its AFTER triggers. */
  private record Use(String name, StatementTree tree, TableAccess own, TableAccess triggers) {
    Set<String> changed() {
      return own.and(triggers).written();
    }

    boolean onlyAdds() {
      return tree instanceof StatementTree.Insert insert
          && insert.target().resolution() == null
          && insert.upserts().stream().allMatch(upsert -> upsert.assignments().isEmpty());
    }

    boolean deletes() {
      return tree instanceof StatementTree.Delete;
    }
  }

  private final Catalog catalog;
  private final StatementTranslator translator;
  private final List<Use> writes = new ArrayList<>();

  WriteOrder(Catalog catalog, StatementTranslator translator) {
    this.catalog = catalog;
    this.translator = translator;
  }

  /**
   * Adds the next piece.
   *
   * @param name what the refusal calls the piece
   * @param sources the names in its FROM clauses, and in those of the common tables that it runs
   * @return why it cannot follow the earlier ones, or null
   */
  String add(String name, StatementTree tree, Set<String> sources, AnalyzedStatement piece)
      throws StatementException, SQLException {
    Use next = new Use(name, tree, translator.tables(piece), triggersOf(piece));
    Set<String> seen = new HashSet<>(next.own.read());
    if (piece.writes()) {
      // The check of a foreign key should see the earlier writes, so only named tables count.
      boolean readsOthers = piece.callerView() != null || hasView(sources);
      seen.retainAll(readsOthers ? UsedTables.in(piece.sql(), catalog, translator) : sources);
    }
    for (Use first : writes) {
      String conflict = conflict(first, next, seen);
      if (conflict != null) {
        return conflict;
      }
    }
    if (piece.writes()) {
      writes.add(next);
    }
    return null;
  }

  private String conflict(Use first, Use next, Set<String> seen) throws SQLException {
    for (String table : new TreeSet<>(first.changed())) {
      if (next.changed().contains(table)) {
        return "%s and %s both change the table %s; send them as two statements"
            .formatted(first.name, next.name, table);
      } else if (seen.contains(table)) {
        return ("%s reads the table %s, which %s changes; read it in a CTE of its own,"
                + " or add its columns to RETURNING")
            .formatted(next.name, table, first.name);
      }
    }
    for (String table : new TreeSet<>(next.changed())) {
      if (first.triggers.read().contains(table) || mayMendKey(first, next, table)) {
        return ("%s changes the table %s, which the foreign keys or triggers of %s use; send them"
                + " as two statements")
            .formatted(next.name, table, first.name);
      }
    }
    return null;
  }

  /** Whether a later write to a table could satisfy a foreign key that the first has violated. */
  private boolean mayMendKey(Use first, Use next, String table) throws SQLException {
    // An UPDATE of a foreign key's columns reads the table at the key's other end.
    boolean keepsKeys =
        next.tree instanceof StatementTree.Update
            && Collections.disjoint(next.own.read(), first.own.written());
    if (!first.own.read().contains(table) || (keepsKeys && next.own.written().contains(table))) {
      return false;
    }
    for (String written : first.own.written()) {
      if ((!first.deletes() && !next.deletes() && refers(written, table))
          || (!first.onlyAdds() && !next.onlyAdds() && refers(table, written))) {
        return true;
      }
    }
    return false;
  }

  private boolean refers(String child, String parent) throws SQLException {
    CatalogTable table = catalog.table(child);
    return table != null
        && table.createTable() != null
        && table.model().clauses().stream()
            .anyMatch(clause ->
                clause.rule() instanceof Constraint.ForeignKey key
                    && SqlNames.same(parent, key.parent().name()));
  }

  private boolean hasView(Set<String> sources) throws SQLException {
    for (String name : sources) {
      CatalogTable table = catalog.table(name);
      if (table != null && table.view() != null) {
        return true;
      }
    }
    return false;
  }

  private TableAccess triggersOf(AnalyzedStatement piece) throws StatementException, SQLException {
    ProgramCompiler program = new ProgramCompiler(catalog, translator, 0);
    program.reactions(new Firings(catalog, translator).of(piece));
    TableAccess all = TableAccess.NONE;
    for (ProgramFacts.Part part : program.build(List.of()).parts()) {
      all = all.and(translator.tables(part.statement()));
    }
    return all;
  }
}
