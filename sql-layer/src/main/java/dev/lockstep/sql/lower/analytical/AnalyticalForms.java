package dev.lockstep.sql.lower.analytical;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the forms that SQLite lacks and that no simple edit replaces, so that they need the {@link
 * QueryTranslator}. Each method returns the name of a form, or null if it finds none.
 */
public final class AnalyticalForms {
  private AnalyticalForms() {}

  /** Whether a statement of the standard mode has a form that its lowering leaves in place. */
  public static boolean areIn(StatementTree statement) {
    return first(true, search -> search.statement(statement)) != null;
  }

  /** Like {@link #areIn(StatementTree)}, for an expression. */
  public static boolean areIn(Expression expression) {
    return first(true, search -> search.expression(expression)) != null;
  }

  static @Nullable String firstIn(StatementTree statement) {
    return first(false, search -> search.statement(statement));
  }

  public static @Nullable String firstIn(QueryTree query) {
    return first(false, search -> search.query(query));
  }

  public static @Nullable String firstIn(Join join) {
    return first(false, search -> search.join(join));
  }

  /** Looks at the expression's own operator only. */
  public static @Nullable String of(Expression node) {
    for (Expression operand : node.operands()) {
      if (operand.form() == Form.QUANTIFIED) {
        return node.form() == Form.SIMPLE_CASE
            ? "WHEN with a list"
            : "a comparison with " + operand.name();
      }
    }
    boolean isSymmetric = node.form() == Form.COMPARISON && node.name().endsWith("SYMMETRIC");
    return isSymmetric || node.form() == Form.GROUPING ? node.name() : null;
  }

  private static @Nullable String first(boolean knowsArrays, Consumer<Search> start) {
    Search search = new Search(knowsArrays);
    start.accept(search);
    return search.found;
  }

  private static final class Search extends TreeWalker<RuntimeException> {
    private final boolean knowsArrays;
    private @Nullable String found;

    Search(boolean knowsArrays) {
      this.knowsArrays = knowsArrays;
    }

    private void note(boolean isPresent, @Nullable String form) {
      if (isPresent && found == null) {
        found = form;
      }
    }

    @Override
    public void statement(StatementTree tree) {
      note(tree instanceof StatementTree.Merge, "MERGE");
      super.statement(tree);
    }

    @Override
    public void query(QueryTree query) {
      note(query.connectors().contains(Connector.INTERSECT_ALL), "INTERSECT ALL");
      note(query.connectors().contains(Connector.EXCEPT_ALL), "EXCEPT ALL");
      note(query.limit().withTies(), "WITH TIES");
      super.query(query);
    }

    @Override
    protected void select(Select select) {
      note(select.qualify() != null, "QUALIFY");
      note(!select.distinctOn().isEmpty(), "DISTINCT ON");
      note(select.distinctGroups(), "GROUP BY DISTINCT");
      for (Expression key : select.groupBy()) {
        note(key.form() == Form.ROW, "GROUP BY ()");
      }
      note(
          select.having() != null
              && select.groupBy().isEmpty()
              && select.outputs().stream()
                  .noneMatch(output -> output.expression().contains(Search::mergesRows)),
          "HAVING without GROUP BY");
      super.select(select);
    }

    private static boolean mergesRows(Expression node) {
      return node.isAggregateCall()
          && node.clauses().stream().noneMatch(clause -> clause.form() == Form.WINDOW);
    }

    @Override
    protected void join(Join join) {
      note(join.source() instanceof QueryTree.Derived derived && derived.lateral(), "LATERAL");
      note(join.words().contains("APPLY"), "APPLY");
      note(join.source() instanceof QueryTree.Pivot, "PIVOT");
      note(join.source() instanceof QueryTree.Unpivot, "UNPIVOT");
      note(!join.columns().isEmpty(), "an alias with a list of columns");
      super.join(join);
    }

    @Override
    public void expression(Expression node) {
      note(!(knowsArrays && node.testsArray()), of(node));
      super.expression(node);
    }
  }
}
