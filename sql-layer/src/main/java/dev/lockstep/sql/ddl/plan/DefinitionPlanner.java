package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SourceText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the SQLite statements that carry out a definition or TRUNCATE, from its tree and the
 * catalog. A table is changed in the cheapest of three ways that is correct:
 *
 * <ol>
 *   <li>by SQLite's own statement;
 *   <li>by overwriting its {@link TableDefinition}, if the stored rows fit the new one;
 *   <li>by a {@link TableRebuild}.
 * </ol>
 */
public final class DefinitionPlanner {
  private final Catalog catalog;
  private final ColumnTyping typing;
  private final ExpressionTranslator expressions;
  private final boolean standard;

  /** Creates a planner for statements whose expressions are in SQLite's dialect already. */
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
   * Returns the SQLite statements for one that the planner {@link #plans}.
   *
   * @return the statement itself if it needs no translation. The caller analyses the first
   *     statement. The others may depend on it, and must be executed unchanged
   * @throws UntranslatableException with the name of a clause that is not supported
   */
  public List<String> plan(ParsedStatement statement)
      throws UntranslatableException, StatementException, SQLException {
    String sql = statement.sql();
    StatementTree tree = statement.tree();
    SourceText text = new SourceText(sql);
    String simpler = simplified(text, tree);
    if (!simpler.equals(sql)) {
      return plan(statement.withText(simpler, Dialect.EXTENDED));
    }
    UnsupportedDefinitions.check(tree, standard);
    new UnsupportedClauses(text, standard).statement(tree);
    if (tree instanceof Definition.CreateTable table) {
      return IdentityColumn.translate(new TableModel(text, table), catalog);
    } else if (tree instanceof Definition.AlterTable alter) {
      SchemaNames.check(alter.name());
      return alteration(text, alter.name(), alter.actions().get(0));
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
    } else if (tree instanceof Definition.Comment comment) {
      return CommentOn.translate(comment, catalog);
    }
    return List.of(
        tree instanceof StatementTree.Truncate truncate
            ? Truncation.translate(sql, truncate)
            : sql);
  }

  /** Removes one kind of syntax that SQLite lacks. Returns the same text if none is left. */
  private String simplified(SourceText text, StatementTree tree)
      throws InvalidStatementException, SQLException {
    String sql = text.sql();
    String simpler = AlterConditions.decided(text, tree, catalog);
    if (simpler.equals(sql)) {
      simpler = NextValues.withCalls(sql, tree);
    }
    if (simpler.equals(sql)) {
      simpler = ColumnDefaults.translate(sql, tree, standard);
    }
    if (standard && simpler.equals(sql)) {
      simpler =
          tree instanceof Definition.CreateTable table
              ? KeyDefault.honoured(new TableModel(text, table), false)
              : NotValid.marked(text, tree);
    }
    boolean definesTable =
        tree instanceof Definition.CreateTable
            || tree instanceof Definition.CreateTableAs
            || tree instanceof Definition.AlterTable;
    return definesTable && simpler.equals(sql)
        ? ZonedTypes.translate(text, tree, standard)
        : simpler;
  }

  private List<String> alteration(SourceText text, ObjectName table, Alteration action)
      throws UntranslatableException, SQLException {
    if (action instanceof Alteration.AddConstraint add) {
      return new AddedConstraint(text, table, add.constraint(), catalog).translate(typing);
    } else if (action instanceof Alteration.DropConstraint drop) {
      return DroppedConstraint.translate(table.name(), drop, catalog, typing);
    } else if (standard && action instanceof Alteration.RenameTable) {
      // SQLite reports why the name after ALTER INDEX or ALTER VIEW cannot be renamed.
      return List.of(text.replace(text.token(1), "TABLE"));
    } else if (standard && action instanceof Alteration.RenameConstraint rename) {
      return RenamedConstraint.translate(definition(table), rename, catalog);
    } else if (standard && action instanceof Alteration.ValidateConstraint validate) {
      return NotValid.validate(definition(table), validate.name(), catalog);
    } else if (action instanceof Alteration.SetType set) {
      return new ChangedType(definition(table), set.column(), catalog, typing)
          .translate(text, set, expressions);
    } else if (action instanceof Alteration.SetDefault set) {
      return ChangedDefault.translate(text, definition(table), set, catalog, typing);
    } else if (action instanceof Alteration.Redefine redefine) {
      return new RedefinedColumn(text, definition(table), redefine.definition(), catalog)
          .translate(typing);
    }
    return List.of(text.sql());
  }

  private TableDefinition definition(ObjectName table)
      throws InvalidStatementException, SQLException {
    return TableDefinition.of(catalog, table.name());
  }

  /**
   * Plans an ALTER TABLE that SQLite has compiled but might fail to execute, such as {@code ADD
   * COLUMN … DEFAULT CURRENT_TIMESTAMP}. This comes last, because the standard mode's conversions
   * can turn a constant default into a computed one.
   *
   * @return the statements to execute unchanged instead, or null if SQLite's own will do
   */
  public List<String> planCompiled(String alterTable) throws StatementException, SQLException {
    Definition.AlterTable alter =
        (Definition.AlterTable) new SqlParser(alterTable, Dialect.SQLITE).parseStatement();
    String table = alter.name().name();
    Alteration action = alter.actions().get(0);
    try {
      if (action instanceof Alteration.DropConstraint drop) {
        return DroppedConstraint.translate(table, drop, catalog, typing);
      } else if (standard && action instanceof Alteration.AddConstraint add) {
        return AddedConstraint.check(
            definition(alter.name()), add.constraint(), alterTable, catalog);
      } else if (standard
          && action instanceof Alteration.SetNullable set
          && set.rule().equals(new Constraint.Nullable(false, null))) {
        return AddedConstraint.notNull(definition(alter.name()), set.column(), catalog);
      } else if (standard && action instanceof Alteration.DropColumn drop) {
        return dropColumn(definition(alter.name()), drop.column(), alterTable);
      }
      return action instanceof Alteration.AddColumn add
          ? AddedColumn.translate(alterTable, table, add.column(), catalog, typing)
          : null;
    } catch (InvalidStatementException e) {
      throw Refusal.of(e.sqlState(), e.getMessage());
    }
  }

  private List<String> dropColumn(TableDefinition table, String column, String alterTable)
      throws InvalidStatementException, SQLException {
    if (!FullRows.leavesFalseMark(TableModel.of(table.sql()), column)) {
      return null;
    }
    List<String> statements =
        new ArrayList<>(table.checkedAndReplacedBy(FullRows.unmarked(table.sql()), catalog));
    statements.add(alterTable);
    return statements;
  }
}
