package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SourceText;
import java.sql.SQLException;
import java.util.List;

/**
 * Chooses the SQLite statements that carry out a definition or TRUNCATE, from its tree and the
 * catalog. It serves both modes, and changes only the object that the statement names.
 */
public final class DefinitionPlanner {
  private final Catalog catalog;
  private final ColumnTyping typing;
  private final ExpressionTranslator expressions;
  private final boolean standard;

  /** Creates a planner whose typing translates all expressions. */
  public DefinitionPlanner(Catalog catalog, ColumnTyping typing) {
    this(catalog, typing, ExpressionTranslator.NONE);
  }

  public DefinitionPlanner(Catalog catalog, ColumnTyping typing, ExpressionTranslator expressions) {
    this.catalog = catalog;
    this.typing = typing;
    this.expressions = expressions;
    this.standard = catalog.convertsValues();
  }

  /** Whether this is a statement for the planner. A compound one must be split first. */
  public static boolean plans(StatementTree tree) {
    return tree instanceof StatementTree.Truncate
        || (tree instanceof Definition && !CompoundDefinition.isCompound(tree));
  }

  /**
   * Plans a statement that the planner {@link #plans}. One that needs no translation is its own
   * plan.
   *
   * @throws UntranslatableException with the name of a clause that is not supported
   */
  public Plan plan(ParsedStatement statement)
      throws UntranslatableException, StatementException, SQLException {
    String sql = statement.sql();
    StatementTree tree = statement.tree();
    SourceText text = new SourceText(sql);
    String simpler = simplified(text, tree);
    if (!simpler.equals(sql)) {
      try {
        return plan(statement.withText(simpler, Dialect.EXTENDED));
      } catch (StatementException e) {
        throw e.tracedBack(simpler, sql);
      }
    }
    UnsupportedDefinitions.check(tree, standard);
    new UnsupportedClauses(text, standard).statement(tree);
    if (tree instanceof Definition.AlterTable alter) {
      SchemaNames.check(alter.name());
      return new AlterationPlanner(text, alter, catalog, typing).plan(expressions);
    }
    return new Plan.Script(
        tree instanceof StatementTree.Truncate truncate
            ? List.of(Truncation.translate(sql, truncate))
            : statements(text, (Definition) tree));
  }

  private List<String> statements(SourceText text, Definition tree)
      throws UntranslatableException, StatementException, SQLException {
    String sql = text.sql();
    if (tree instanceof Definition.CreateTable table) {
      return IdentityColumn.translate(new TableModel(text, table), catalog);
    } else if (tree instanceof Definition.CreateIndex index) {
      return List.of(NewIndex.translate(text, index, catalog));
    } else if (tree instanceof Definition.CreateSequence create) {
      return Sequences.create(sql, create, catalog);
    } else if (tree instanceof Definition.AlterSequence alter) {
      SchemaNames.check(alter.name());
      return Sequences.alter(sql, alter, catalog);
    } else if (tree instanceof Definition.Drop drop) {
      if (drop.names().size() > 1) {
        throw new UntranslatableException("a list of names; drop one object at a time");
      }
      return drop.kind() == Definition.ObjectKind.SEQUENCE
          ? Sequences.drop(sql, drop, catalog)
          : DroppedObject.translate(text, drop, catalog);
    }
    return tree instanceof Definition.Comment comment
        ? CommentOn.translate(comment, catalog)
        : List.of(sql);
  }

  /** Removes one kind of syntax that SQLite lacks. Returns the same text if none is left. */
  private String simplified(SourceText text, StatementTree tree)
      throws InvalidStatementException, SQLException {
    String sql = text.sql();
    if (tree instanceof Definition.CreateView view && !view.options().isEmpty()) {
      return ChangedViewOptions.created(sql, view.options());
    }
    String simpler = AlterConditions.decided(text, tree, catalog);
    if (simpler.equals(sql)) {
      simpler = NextValues.withCalls(sql, tree);
    }
    if (!standard && simpler.equals(sql)) {
      simpler = ColumnDefaults.translate(sql, tree);
    }
    if (standard && simpler.equals(sql)) {
      simpler =
          tree instanceof Definition.CreateTable table
              ? KeyDefault.honoured(new TableModel(text, table))
              : NotValid.marked(text, tree);
    }
    if (standard && simpler.equals(sql)) {
      simpler = EqualNulls.withOneStored(text, tree);
    }
    boolean definesTable =
        tree instanceof Definition.CreateTable
            || tree instanceof Definition.CreateTableAs
            || tree instanceof Definition.AlterTable;
    return definesTable && simpler.equals(sql)
        ? ZonedTypes.translate(text, tree, standard)
        : simpler;
  }
}
