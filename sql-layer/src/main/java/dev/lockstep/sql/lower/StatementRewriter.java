package dev.lockstep.sql.lower;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.RewriteContext.Destination;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.system.CancelFunction;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rewrites statements for the standard SQL mode, so that SQLite either computes the same result as
 * PostgreSQL or reports an error. The input must be valid SQLite SQL. It is safe to rewrite an
 * already rewritten view, trigger or index. An instance is valid only until the schema changes, and
 * is not thread-safe.
 */
public final class StatementRewriter {

  /** The types whose values SQLite's CAST would cut to their leading digits. */
  private static final Set<ColumnType.Kind> TAKEN_FOR_NUMBERS =
      Set.of(
          ColumnType.Kind.DATE,
          ColumnType.Kind.TIME,
          ColumnType.Kind.TIMESTAMP,
          ColumnType.Kind.UUID);

  private final SchemaTypes schema;
  private final boolean isForStored;

  public StatementRewriter(Catalog catalog) {
    this(catalog, false);
  }

  private StatementRewriter(Catalog catalog, boolean isForStored) {
    this.schema = new SchemaTypes(catalog);
    this.isForStored = isForStored;
  }

  /**
   * Returns a rewriter for existing definitions, which keep their operators on JSONB and arrays.
   */
  public static StatementRewriter forStored(Catalog catalog) {
    return new StatementRewriter(catalog, true);
  }

  /**
   * Rewrites a query, a DML statement, or CREATE VIEW, TRIGGER or INDEX. Other statements are
   * returned unchanged, as are queries of SQLite's catalog, which tools write for SQLite's
   * semantics.
   */
  public RewrittenStatement rewrite(ParsedStatement statement)
      throws StatementException, SQLException {
    String sql = statement.sql();
    StatementTree tree = statement.tree().explained();
    try {
      if (tree instanceof StatementTree.Read
          && readsOnlySchema(sourcesOf(tree))
          && !needsLowering(statement)) {
        return new RewrittenStatement(sql, List.of(), List.of(), List.of(), List.of());
      }
      return rewrite(sql, tree, Set.of());
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    }
  }

  /** Parses a text in SQLite's dialect, and rewrites it. */
  public RewrittenStatement rewrite(String sql) throws StatementException, SQLException {
    return rewrite(ParsedStatement.of(sql, Dialect.UNAMBIGUOUS_SQLITE));
  }

  private RewrittenStatement rewrite(String sql, StatementTree tree, Set<Integer> unconverted)
      throws StatementException, SQLException {
    RewriteContext context = new RewriteContext(sql, Destination.STATEMENT, unconverted);
    context.isStored = isForStored;
    Relation result = statement(tree, context, new NameScope(null));
    if (!context.conflictingParameters().isEmpty()) {
      return rewrite(sql, tree, context.conflictingParameters());
    }
    List<ColumnType> types = new ArrayList<>();
    for (Relation.Column column : result.columns()) {
      TypeErrors.refuseInterval(column.type());
      types.add(PaddingRules.resultType(column.type()));
    }
    String rewritten = context.text.current();
    return new RewrittenStatement(
        rewritten,
        context.parameterCoercions(),
        context.parameterChecks(),
        result.complete() ? List.copyOf(types) : List.of(),
        warnings(tree, rewritten));
  }

  private static List<String> warnings(StatementTree tree, String rewritten) {
    if (tree instanceof Definition.CreateView view && callsNodeFunctions(rewritten)) {
      return List.of(
          "the view "
              + view.head().name().name()
              + " needs functions of Lockstep, so other programs that open the file, such as"
              + " sqlite3, cannot read it");
    } else if (tree instanceof StatementTree.Update update
        && !update.from().isEmpty()
        && update.returning().stream()
            .anyMatch(each -> each.expression().form() == Expression.Form.STAR)) {
      return List.of("RETURNING * gives only the columns of " + update.target().table());
    }
    return List.of();
  }

  /** Rewrites the condition of a CHECK constraint. */
  public RewrittenExpression rewriteCheck(String condition, CatalogTable table)
      throws StatementException, SQLException {
    RewriteContext context = new RewriteContext(condition, Destination.TABLE, Set.of());
    context.isCheck = true;
    context.clockHasFraction = false;
    return rewriteExpression(condition, context, table, null);
  }

  /**
   * Rewrites an expression over a table's columns, such as a default or a generated column.
   *
   * @param targetColumn the column that receives the expression's value, or null
   */
  public RewrittenExpression rewriteExpression(
      String expression, CatalogTable table, String targetColumn)
      throws StatementException, SQLException {
    String sql = ClockRules.unconverted(expression);
    return rewriteExpression(
        sql, new RewriteContext(sql, Destination.TABLE, Set.of()), table, targetColumn);
  }

  private RewrittenExpression rewriteExpression(
      String expression, RewriteContext context, CatalogTable table, String targetColumn)
      throws StatementException, SQLException {
    context.isStored = isForStored;
    ExpressionRewriter expressions = new SelectRewriter(context, schema).expressions;
    NameScope scope = new NameScope(null);
    scope.add(table.name(), SchemaTypes.relationOf(table), List.of());
    try {
      Operand value =
          expressions.rewrite(
              new SqlParser(expression, Dialect.UNAMBIGUOUS_SQLITE).parseExpression(), scope);
      if (targetColumn != null) {
        ColumnType type = SchemaTypes.declaredType(table, table.column(targetColumn));
        context.put(expressions.casts.assign(value, type, table.name() + "." + targetColumn, true));
      }
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    }
    String sql = context.text.current();
    return new RewrittenExpression(sql, callsNodeFunctions(sql));
  }

  private Relation statement(StatementTree tree, RewriteContext context, NameScope scope)
      throws StatementException, SQLException {
    SelectRewriter queries = new SelectRewriter(context, schema);
    if (tree instanceof StatementTree.Read read) {
      context.clockHasFraction = true;
      return queries.query(read.query(), scope);
    } else if (tree instanceof StatementTree.Insert insert) {
      context.clockHasFraction = !OldClockChecks.areIn(schema.table(insert.target().table()), this);
      return new ChangeRewriter(context, schema, insert.target(), scope).insert(insert);
    } else if (tree instanceof StatementTree.SearchedChange update) {
      context.clockHasFraction = !OldClockChecks.areIn(schema.table(update.target().table()), this);
      return new ChangeRewriter(context, schema, update.target(), scope).update(update);
    } else if (tree instanceof Definition.CreateTableAs table) {
      return queries.query(table.query(), scope);
    } else if (tree instanceof Definition.CreateView view) {
      context.destination = Destination.VIEW;
      queries.source(view.query(), scope, first -> {});
    } else if (tree instanceof Definition.CreateIndex index) {
      context.destination = Destination.TABLE;
      scope.add(index.table().name(), queries.table(index.table().name()), List.of());
      // For a CITEXT column, CitextIndexes adds a second index.
      queries.expressions.rewriteAll(index.key().expressions(), scope).stream()
          .filter(
              key ->
                  EqualityKeys.isCitext(key) && key.node().bare().form() != Expression.Form.COLUMN)
          .forEach(key -> EqualityKeys.put(context, key));
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      context.destination = Destination.TRIGGER;
      scope.addQualified("new", queries.table(trigger.table().name()));
      scope.addQualified("old", queries.table(trigger.table().name()));
      if (trigger.when() != null) {
        queries.expressions.rewrite(trigger.when(), scope);
      }
      for (StatementTree step : trigger.body()) {
        statement(step, context, scope);
      }
    }
    return Relation.UNKNOWN;
  }

  /** Whether a statement makes no sense by SQLite's rules, as with ILIKE or a cast to DATE. */
  public static boolean needsLowering(ParsedStatement statement) {
    Set<ColumnType.Kind> targets = EnumSet.noneOf(ColumnType.Kind.class);
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        if (node.form() == Expression.Form.CAST) {
          targets.add(ColumnType.of(node.name()).kind());
        }
        super.expression(node);
      }
    }.statement(statement.tree());
    return callsNodeFunctions(statement.sql()) || !Collections.disjoint(targets, TAKEN_FOR_NUMBERS);
  }

  /** Returns the lower-case table names in all FROM clauses. */
  private static Set<String> sourcesOf(StatementTree tree) {
    Set<String> names = new HashSet<>();
    new TreeWalker<RuntimeException>() {
      @Override
      protected void join(QueryTree.Join join) {
        if (join.source() instanceof QueryTree.Named table) {
          names.add(SqlNames.lower(table.name()));
        }
        super.join(join);
      }
    }.statement(tree);
    return names;
  }

  private boolean readsOnlySchema(Set<String> sources) throws SQLException {
    boolean readsSchema = false;
    for (String name : sources) {
      if (schema.isUserTable(name)) {
        return false;
      }
      readsSchema |= name.startsWith("sqlite_") || name.startsWith("pragma_");
    }
    return readsSchema;
  }

  private static boolean callsNodeFunctions(String sql) {
    List<SqlToken> tokens = SqlTokens.of(sql);
    for (int i = 0; i + 1 < tokens.size(); i++) {
      // Look for a call of a lockstep_ function. Only lower case may match, because upper-case
      // LOCKSTEP_ names are types in casts, not functions.
      if (sql.startsWith("lockstep_", tokens.get(i).start())
          && !tokens.get(i).isWord(sql, CancelFunction.CANCEL)
          && !tokens.get(i).isWord(sql, CancelFunction.TERMINATE)
          && sql.startsWith("(", tokens.get(i).end())) {
        return true;
      }
    }
    return false;
  }
}
