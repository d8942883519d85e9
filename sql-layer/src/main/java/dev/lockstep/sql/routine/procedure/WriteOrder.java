package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.routine.trigger.Firing;
import dev.lockstep.sql.routine.trigger.UsedTables;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.ProgramFacts;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Proves that the pieces of one statement may run one after the other. In PostgreSQL they all see
 * the tables as they were before the statement, and foreign keys and AFTER triggers act at its end.
 * No piece can tell the difference if it keeps clear of the tables of those before it.
 */
final class WriteOrder {
  private record Write(String name, TableAccess own, TableAccess triggers) {}

  private final Catalog catalog;
  private final StatementTranslator translator;
  private final List<Write> earlier = new ArrayList<>();

  WriteOrder(Catalog catalog, StatementTranslator translator) {
    this.catalog = catalog;
    this.translator = translator;
  }

  /**
   * Adds the next piece.
   *
   * @param name what the refusal calls the piece
   * @param sql its text before the translation
   * @param sources the names in the FROM clauses of that text
   * @return why it cannot follow the earlier ones, or null
   */
  String add(
      String name, String sql, Set<String> sources, AnalyzedStatement piece, boolean isUpdate)
      throws StatementException, SQLException {
    TableAccess own = translator.tables(piece);
    TableAccess triggers = triggersOf(piece);
    Set<String> changed = own.and(triggers).written();
    Set<String> seen = new HashSet<>(own.read());
    if (piece.writes()) {
      // The check of a foreign key should see the earlier writes, so only named tables count.
      boolean readsOthers = piece.callerView() != null || hasView(sources);
      seen.retainAll(readsOthers ? UsedTables.in(sql, catalog) : sources);
    }
    for (Write first : earlier) {
      Set<String> changedFirst = first.own.and(first.triggers).written();
      String table = anyOf(changedFirst, changed);
      if (table != null) {
        return "%s and %s both change the table %s; send them as two statements"
            .formatted(first.name, name, table);
      }
      table = anyOf(changedFirst, seen);
      if (table != null) {
        return ("%s reads the table %s, which %s changes; read it in a common table of its own,"
                + " or add its columns to RETURNING")
            .formatted(name, table, first.name);
      }
      // An UPDATE of a foreign key's columns would read the table at the key's other end.
      boolean keepsKeys = isUpdate && Collections.disjoint(own.read(), first.own.written());
      table = anyOf((keepsKeys ? first.triggers : first.triggers.and(first.own)).all(), changed);
      if (table != null) {
        return ("%s changes the table %s, which %s or its keys and triggers use; send them as two"
                + " statements")
            .formatted(name, table, first.name);
      }
    }
    if (piece.writes()) {
      earlier.add(new Write(name, own, triggers));
    }
    return null;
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
    program.reactions(Firing.of(piece, catalog));
    TableAccess all = TableAccess.NONE;
    for (ProgramFacts.Part part : program.build(List.of()).parts()) {
      all = all.and(translator.tables(part.statement()));
    }
    return all;
  }

  private static String anyOf(Set<String> some, Set<String> others) {
    return some.stream().filter(others::contains).sorted().findFirst().orElse(null);
  }
}
