package dev.lockstep.sql.syntax;

import java.util.List;
import java.util.Set;

/**
 * The syntax tree of a query.
 *
 * @param selects the query's SELECT, or several if they are combined with UNION, INTERSECT or
 *     EXCEPT. Each row of a VALUES clause counts as one SELECT
 * @param limits the expressions of LIMIT and OFFSET
 */
public record QueryTree(
    Span span,
    List<CommonTable> with,
    List<Select> selects,
    List<Expression> orderBy,
    List<Expression> limits) {

  /** A common table expression. {@code columns} is empty if there is no explicit column list. */
  public record CommonTable(
      String name, List<String> columns, boolean materialized, QueryTree query) {}

  /**
   * One SELECT, or one row of VALUES.
   *
   * @param mergesRows whether it has DISTINCT or GROUP BY
   * @param where the condition of WHERE, or null
   * @param clauses the expressions of WHERE, GROUP BY, HAVING and WINDOW
   */
  public record Select(
      boolean isValues,
      boolean mergesRows,
      List<Output> outputs,
      List<Join> from,
      Expression where,
      List<Expression> groupBy,
      List<Expression> clauses) {}

  /**
   * An entry in the list of SELECT or RETURNING. The alias may be null.
   *
   * @param hasBareBrackets whether the alias stands in square brackets, without AS
   */
  public record Output(Expression expression, boolean hasBareBrackets, String alias) {
    Output(Expression expression) {
      this(expression, false, null);
    }
  }

  /**
   * A table or subquery in a FROM clause, together with how it is joined to the preceding ones.
   * {@code alias} and the ON condition may be null.
   *
   * @param words the keywords before JOIN, such as NATURAL and LEFT
   */
  public record Join(
      Source source, String alias, Set<String> words, List<String> using, Expression on) {
    public boolean natural() {
      return words.contains("NATURAL");
    }

    /** Whether the join fills this entry's columns with NULL where no row matches. */
    public boolean isLeftOuter() {
      return words.contains("LEFT") || words.contains("FULL");
    }

    /**
     * Whether this is a RIGHT or FULL join, in which the columns of the preceding tables can be
     * NULL for lack of a matching row.
     */
    public boolean isRightOuter() {
      return words.contains("RIGHT") || words.contains("FULL");
    }
  }

  /** A source of rows in a FROM clause. */
  public sealed interface Source {}

  /** A table, view, common table or table-valued function. The schema may be null. */
  public record Named(String schema, String name, List<Expression> arguments) implements Source {}

  /** A subquery. */
  public record Derived(QueryTree query) implements Source {}

  /** Joins in parentheses. */
  public record Nested(List<Join> joins) implements Source {}

  /**
   * Returns whether the expressions in the select list can be rewritten without affecting the rest
   * of the query. That holds for VALUES, and for a single SELECT without {@code *}, aliases,
   * DISTINCT, GROUP BY or ORDER BY.
   */
  public boolean hasIndependentResults() {
    Select first = selects.get(0);
    return selects.stream().allMatch(Select::isValues)
        || (selects.size() == 1
            && orderBy.isEmpty()
            && !first.mergesRows()
            && first.outputs().stream()
                .allMatch(
                    output ->
                        output.alias() == null
                            && output.expression().form() != Expression.Form.STAR));
  }
}
