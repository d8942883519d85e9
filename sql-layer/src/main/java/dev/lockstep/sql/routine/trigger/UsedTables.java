package dev.lockstep.sql.routine.trigger;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.routine.variable.Constants;
import dev.lockstep.sql.routine.variable.ExecutedStatement;
import dev.lockstep.sql.routine.variable.ExecutedTexts;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the tables that a trigger function or a statement may use, also through views, calls and
 * further triggers. It reads only tokens, and so may find too many.
 */
public final class UsedTables {
  private final Catalog catalog;

  /** Null if triggers are not followed. */
  private final Constants constants;

  private final Set<String> written = new HashSet<>();
  private final Set<String> read = new HashSet<>();
  private final Set<List<Object>> triggers = new HashSet<>();
  private final Set<String> tables = new HashSet<>();
  private final Set<String> routines = new HashSet<>();

  private UsedTables(Catalog catalog, Constants constants) {
    this.catalog = catalog;
    this.constants = constants;
  }

  static UsedTables of(FunctionTrigger trigger, Catalog catalog, Constants constants)
      throws SQLException {
    UsedTables used = new UsedTables(catalog, constants);
    used.addFunctionOf(trigger, catalog.namespace());
    return used;
  }

  /** Returns the lower-case names of the tables that a statement may use. */
  public static Set<String> in(String sql, Catalog catalog, Constants constants)
      throws SQLException {
    UsedTables used = new UsedTables(catalog, constants);
    used.scan(sql, catalog.namespace().ofStoredNames(), catalog.namespace());
    return used.tables;
  }

  /** Returns the tables that a statement searches, without those of its triggers. */
  static Set<String> readBy(String sql, Catalog catalog) throws SQLException {
    UsedTables used = new UsedTables(catalog, null);
    used.scan(sql, catalog.namespace().ofStoredNames(), catalog.namespace());
    return used.read;
  }

  /** Returns the names in lower case. */
  Set<String> all() {
    return tables;
  }

  Set<String> written() {
    return written;
  }

  private void addRoutines(List<Routine> called, Namespace caller) throws SQLException {
    for (Routine routine : called) {
      addBody(routine, caller.inside(routine));
    }
  }

  private void addBody(Routine routine, Namespace inside) throws SQLException {
    if (routines.add(routine.sql() + inside.path())) {
      scan(routine.source(), inside, inside);
    }
  }

  private void addFunctionOf(FunctionTrigger trigger, Namespace caller) throws SQLException {
    if (constants == null || !triggers.add(List.of(trigger, caller.path()))) {
      return;
    }
    Routine function = catalog.routines().withoutInputs(trigger.function());
    Namespace inside = caller.inside(function, trigger);
    addBody(function, inside);
    for (String operation : trigger.operations()) {
      ExecutedTexts texts =
          new ExecutedTexts(function, trigger, operation, catalog, inside, constants);
      for (PlStatement statement : function.body().flattened()) {
        scan(executedBy(statement, texts), inside, inside);
      }
    }
  }

  private static String executedBy(PlStatement statement, ExecutedTexts texts) throws SQLException {
    try {
      ExecutedStatement executed = texts.of(statement);
      return executed == null ? "" : executed.sql();
    } catch (StatementException reportedWhenCompiled) {
      return "";
    }
  }

  /** Scans a text whose names have their meaning in {@code names}. */
  private void scan(String sql, Namespace names, Namespace caller) throws SQLException {
    Words words = new Words(sql, ClientTokens.of(sql));
    for (int i = 1; i < words.size(); i++) {
      if (words.isSymbol(i + 1, '(')) {
        addRoutines(names.routinesAt(words, i), caller);
      }
      boolean mayWrite =
          words.isOneOf(i - 1, "UPDATE", "INTO", "ONLY") || (i > 1 && words.are(i - 2, "DELETE"));
      boolean mayRead =
          words.isOneOf(i - 1, "FROM", "JOIN", "USING", "TABLE")
              || words.isSymbol(i - 1, ',')
              || words.isSymbol(i - 1, '(');
      if ((mayRead || mayWrite) && words.tokens().get(i).isName()) {
        String qualified = names.findAt(Space.RELATION, words, words.afterName(i) - 1);
        String table = qualified == null ? names.findAt(Space.RELATION, words, i) : qualified;
        if (table != null) {
          addTable(table, mayWrite, caller);
          if (!words.are(i - 1, "INTO") || (i > 1 && words.are(i - 2, "MERGE"))) {
            read.add(SqlNames.lower(table));
          }
        }
      }
    }
  }

  private void addTable(String name, boolean mayWrite, Namespace caller) throws SQLException {
    CatalogTable table = catalog.table(name);
    if (table != null && tables.add(SqlNames.lower(name)) && table.view() != null) {
      scan(table.view(), caller.ofStoredNames(), caller);
      String written = catalog.schema().relation(name).writtenText();
      if (written != null && caller.mayDifferFromDefinitions()) {
        scan(written, caller.ofStoredNames(), caller.using(name));
      }
    }
    if (mayWrite) {
      written.add(SqlNames.lower(name));
      for (FunctionTrigger trigger : catalog.routines().triggersOf(name)) {
        addFunctionOf(trigger, caller);
      }
    }
  }
}
