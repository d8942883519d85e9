package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.dependency.Migration;
import dev.lockstep.sql.ddl.dependency.UtcDefault;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.routine.fold.FunctionFolding;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.DateCalls;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the views, defaults and triggers that ignore the session's time zone, because they have had
 * no {@link Migration}: their text would be lowered with a zone function, and their stored form has
 * none.
 *
 * <p>All zones share one analysis. So it carries the findings among its warnings, until {@link
 * #checked} knows the session.
 */
public final class UtcDefinitions {
  private static final String WARNING =
      " computes in UTC, not in the session's time zone; define it again, or SET TIME ZONE 'UTC'";

  private final StatementCompiler compiler;
  private final Catalog catalog;
  private final Set<String> seen = new HashSet<>();
  private final List<String> warnings = new ArrayList<>();

  private UtcDefinitions(StatementCompiler compiler) {
    this.compiler = compiler;
    this.catalog = compiler.mode().catalog();
  }

  /** Returns a query or change with a warning for each such definition that it uses. */
  static AnalyzedStatement addWarnings(
      AnalyzedStatement statement, StatementTree tree, StatementCompiler compiler)
      throws SQLException {
    if (tree instanceof Definition) {
      return statement;
    }
    UtcDefinitions used = new UtcDefinitions(compiler);
    used.new Uses().statement(tree);
    return used.warnings.isEmpty()
        ? statement
        : statement.withMode(statement.mode().withWarnings(used.warnings), statement.columns());
  }

  /**
   * Returns the statement without these warnings.
   *
   * @throws StatementException with 55000 if it has one, and the session is not in UTC
   */
  public static AnalyzedStatement checked(AnalyzedStatement statement, boolean isInUtc)
      throws StatementException {
    for (String warning : statement.mode().warnings()) {
      if (!isInUtc && warning.endsWith(WARNING)) {
        throw Refusal.of(SqlState.NOT_IN_PREREQUISITE_STATE, warning);
      }
    }
    ModeEffects mode = statement.mode();
    return mode.warnings().isEmpty()
        ? statement
        : statement.withMode(
            mode.withoutWarnings(warning -> warning.endsWith(WARNING)), statement.columns());
  }

  private final class Uses extends TreeWalker<SQLException> {
    @Override
    public void statement(StatementTree tree) throws SQLException {
      if (tree instanceof StatementTree.Insert insert
          && (insert.rows() == null || !insert.columns().isEmpty())) {
        checkDefaults(insert.target().table(), insert.columns());
      } else if (tree instanceof StatementTree.Merge merge && !merge.columns().isEmpty()) {
        checkDefaults(merge.target().table(), merge.columns());
      }
      super.statement(tree);
    }

    @Override
    protected void target(StatementTree.Target target) throws SQLException {
      for (SchemaObject trigger : catalog.triggers(target.table())) {
        if (trigger.kind() == SchemaObject.Kind.TRIGGER) {
          check("the trigger " + trigger.name(), trigger);
        }
      }
      super.target(target);
    }

    @Override
    protected void join(QueryTree.Join join) throws SQLException {
      CatalogTable table =
          join.source() instanceof QueryTree.Named named ? catalog.table(named.name()) : null;
      if (table != null && table.view() != null && seen.add(table.name())) {
        check("the view " + table.name(), catalog.schema().relation(table.name()));
        try {
          query(table.viewQuery());
        } catch (StatementException e) {
          // The name is that of a common table, or the binder would have refused the view.
        }
      }
      super.join(join);
    }
  }

  private void checkDefaults(String name, List<String> given) throws SQLException {
    CatalogTable table = catalog.table(name);
    for (CatalogTable.Column column :
        table == null ? List.<CatalogTable.Column>of() : table.columns()) {
      UtcDefault old =
          given.stream().anyMatch(each -> SqlNames.same(each, column.name()))
              ? null
              : UtcDefault.of(catalog, table, column);
      // The migration changes only the text of such a default, so its values are right already.
      if (old != null && old.truthfulText() == null) {
        warnings.add("the default of " + table.name() + "." + column.name() + WARNING);
      }
    }
  }

  private void check(String label, SchemaObject object) throws SQLException {
    if (object.row().hasPresentDialect() || DateCalls.readsSessionZone(object.stored().sql())) {
      return;
    }

    try {
      Expansion expansion = new Expansion(compiler);
      ParsedStatement statement = Expansion.parse(object.definition());
      if (DateCalls.readsSessionZone(
          expansion.lower(new FunctionFolding(catalog, expansion).fold(statement)))) {
        warnings.add(label + WARNING);
      }
    } catch (StatementException untranslatable) {
      // The stored text still runs, and nothing is known about it.
    }
  }
}
