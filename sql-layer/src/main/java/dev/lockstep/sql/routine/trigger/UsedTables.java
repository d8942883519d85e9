package dev.lockstep.sql.routine.trigger;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the tables that a trigger function or a statement may use, also through views, calls and
 * further triggers. It reads only tokens, and so may find too many.
 */
public final class UsedTables {
  private final Catalog catalog;
  private final Set<String> tables = new HashSet<>();
  private final Set<String> routines = new HashSet<>();

  private UsedTables(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Returns the names in lower case. */
  static Set<String> of(FunctionTrigger trigger, Catalog catalog) throws SQLException {
    UsedTables used = new UsedTables(catalog);
    used.addRoutine(trigger.function());
    return used.tables;
  }

  /** Returns the lower-case names of the tables that a statement may use. */
  public static Set<String> in(String sql, Catalog catalog) throws SQLException {
    UsedTables used = new UsedTables(catalog);
    used.scan(sql);
    return used.tables;
  }

  private void addRoutine(String name) throws SQLException {
    for (Routine routine : catalog.routines().named(name)) {
      if (routines.add(routine.sql())) {
        scan(routine.source());
      }
    }
  }

  private void scan(String sql) throws SQLException {
    Words words = new Words(sql, ClientTokens.of(sql));
    for (int i = 1; i < words.size(); i++) {
      if (words.isSymbol(i + 1, '(')) {
        addRoutine(words.unquoted(i));
      }
      boolean mayWrite =
          words.isOneOf(i - 1, "UPDATE", "INTO", "ONLY") || (i > 1 && words.are(i - 2, "DELETE"));
      boolean mayRead =
          words.isOneOf(i - 1, "FROM", "JOIN", "USING", "TABLE")
              || words.isSymbol(i - 1, ',')
              || words.isSymbol(i - 1, '(');
      if ((mayRead || mayWrite) && !words.is(i, SqlToken.Type.STRING)) {
        boolean hasSchema =
            Set.of("public", "main").contains(SqlNames.lower(words.unquoted(i)))
                && words.afterName(i) == i + 3;
        addTable(words.unquoted(hasSchema ? i + 2 : i), mayWrite);
      }
    }
  }

  private void addTable(String name, boolean mayWrite) throws SQLException {
    CatalogTable table = catalog.table(name);
    if (table != null && tables.add(SqlNames.lower(name)) && table.view() != null) {
      scan(table.view());
    }
    if (mayWrite) {
      for (FunctionTrigger trigger : catalog.routines().triggersOf(name)) {
        addRoutine(trigger.function());
      }
    }
  }
}
