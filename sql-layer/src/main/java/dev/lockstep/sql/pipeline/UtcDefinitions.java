package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.routine.fold.FunctionFolding;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.DateCalls;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Warns a client whose session has a time zone of the views, defaults and triggers that ignore it.
 * A definition does so if it was stored without {@code dialect=postgresql}: its written text would
 * now be lowered with a zone function, and its stored text has none.
 */
public final class UtcDefinitions {
  private static final String WARNING =
      " computes in UTC, not in the session's time zone; define it again with dialect=postgresql";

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
    if (!compiler.dialect().isPostgresql() || tree instanceof Definition) {
      return statement;
    }
    UtcDefinitions used = new UtcDefinitions(compiler);
    used.new Uses().statement(tree);
    return used.warnings.isEmpty()
        ? statement
        : statement.withMode(statement.mode().withWarnings(used.warnings), statement.columns());
  }

  /** Removes these warnings, for a session in UTC. */
  public static AnalyzedStatement withoutWarnings(AnalyzedStatement statement) {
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
      if (column.defaultText() != null
          && given.stream().noneMatch(each -> SqlNames.same(each, column.name()))
          && !DateCalls.readsSessionZone(column.defaultText())
          && DateCalls.readsSessionZone(loweredAgain(table, column))) {
        warnings.add("the default of " + table.name() + "." + column.name() + WARNING);
      }
    }
  }

  /** Lowers the default of a column of local times as a new one. Returns "" for other columns. */
  private String loweredAgain(CatalogTable table, CatalogTable.Column column) throws SQLException {
    SqlType type = SqlType.of(ColumnType.of(column.declaration()));
    try {
      return type.isMoment() && !type.hasZone()
          ? compiler
              .mode()
              .translator()
              .translateExpression(
                  writtenDefault(table, column),
                  Dialect.EXTENDED,
                  Site.Destination.DEFAULT,
                  table,
                  column.name())
              .sql()
          : "";
    } catch (StatementException untranslatable) {
      return "";
    }
  }

  private String writtenDefault(CatalogTable table, CatalogTable.Column column)
      throws SQLException {
    Definition.Column written = catalog.writtenColumn(table, column);
    for (Constraint constraint : written == null ? List.<Constraint>of() : written.constraints()) {
      if (constraint.rule() instanceof Constraint.Default given) {
        return given.value().span().in(catalog.schema().relation(table.name()).definition());
      }
    }
    return column.defaultText();
  }

  private void check(String label, SchemaObject object) throws SQLException {
    if (DateCalls.readsSessionZone(object.stored().sql())) {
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
