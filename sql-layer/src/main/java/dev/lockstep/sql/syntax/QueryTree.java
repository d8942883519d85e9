package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The syntax tree of a query.
 *
 * @param selects the query's SELECT, or several if they are combined with UNION, INTERSECT or
 *     EXCEPT. Each row of a VALUES clause counts as one SELECT. {@code TABLE t} and a query in
 *     parentheses are read as {@code SELECT * FROM} them
 * @param connectors what stands between each SELECT and the next
 */
public record QueryTree(
    Span span,
    List<CommonTable> with,
    List<Select> selects,
    List<Connector> connectors,
    List<Expression> orderBy,
    Limit limit,
    List<LockingClause> locks) {

  /** A set operator, or the comma between two rows of VALUES. */
  public enum Connector {
    NEXT_ROW,
    UNION_ALL,
    UNION,
    INTERSECT_ALL,
    INTERSECT,
    EXCEPT_ALL,
    EXCEPT
  }

  /**
   * LIMIT, OFFSET and FETCH. The count and the offset may be null.
   *
   * @param standardSpelling the span of the clauses if SQLite spells them otherwise; else null
   */
  public record Limit(
      Expression count, Expression offset, boolean withTies, Span standardSpelling) {
    static final Limit NONE = new Limit(null, null, false, null);

    /** Returns the count and the offset, as far as they are given, in the order of the text. */
    public List<Expression> expressions() {
      return Stream.of(count, offset)
          .filter(Objects::nonNull)
          .sorted(Comparator.comparingInt(each -> each.span().start()))
          .toList();
    }
  }

  /** The hint after the AS of a common table. */
  public enum Materialization {
    MATERIALIZED,
    NOT_MATERIALIZED
  }

  /**
   * A common table expression.
   *
   * @param recursive whether its WITH clause says RECURSIVE
   * @param cycle its CYCLE clause, or null
   */
  public record CommonTable(
      Span nameSpan,
      String name,
      List<String> columns,
      boolean recursive,
      Materialization hint,
      QueryTree query,
      Cycle cycle) {
    public boolean materialized() {
      return hint == Materialization.MATERIALIZED;
    }
  }

  /** {@code CYCLE columns SET mark [TO ifCycle DEFAULT otherwise] USING path}. */
  public record Cycle(
      Span span,
      List<String> columns,
      String mark,
      Expression ifCycle,
      Expression otherwise,
      String path) {}

  /**
   * One SELECT, or one row of VALUES. The span of a first row includes the word VALUES.
   *
   * @param distinctGroups whether it says GROUP BY DISTINCT
   */
  public record Select(
      Span span,
      boolean isValues,
      boolean distinct,
      List<Expression> distinctOn,
      List<Output> outputs,
      List<Join> from,
      Expression where,
      boolean distinctGroups,
      List<Expression> groupBy,
      Expression having,
      List<NamedWindow> windows,
      Expression qualify) {
    Select(Span span, boolean isValues, List<Output> outputs, List<Join> from) {
      this(
          span, isValues, false, List.of(), outputs, from, null, false, List.of(), null, List.of(),
          null);
    }

    /** Whether GROUP BY has ROLLUP, CUBE, GROUPING SETS or a list in parentheses. */
    public boolean hasGroupingSets() {
      return groupBy.stream()
          .anyMatch(
              key -> key.form() == Expression.Form.GROUPING || key.form() == Expression.Form.ROW);
    }

    /** Whether it has DISTINCT or GROUP BY. */
    public boolean mergesRows() {
      return distinct || !groupBy.isEmpty();
    }

    /** Returns the expressions of DISTINCT ON, WHERE, GROUP BY, HAVING, WINDOW and QUALIFY. */
    public List<Expression> clauses() {
      List<Expression> all = new ArrayList<>(distinctOn);
      all.add(where);
      all.addAll(groupBy);
      all.add(having);
      windows.forEach(window -> all.add(window.definition()));
      all.add(qualify);
      all.removeIf(Objects::isNull);
      return all;
    }
  }

  /** An entry of the WINDOW clause. */
  public record NamedWindow(String name, Expression definition) {}

  /**
   * An entry in the list of SELECT or RETURNING. The alias may be null.
   *
   * @param hasBareBrackets whether the alias stands in square brackets, without AS
   */
  public record Output(Span span, Expression expression, boolean hasBareBrackets, String alias) {
    Output(Expression expression) {
      this(expression.span(), expression, false, null);
    }
  }

  /** {@code INDEXED BY index}, or NOT INDEXED if the index is null. */
  public record IndexHint(String index) {}

  /**
   * A table or subquery in a FROM clause, together with how it is joined to the preceding ones.
   *
   * @param span from the source to the end of ON or USING
   * @param words the keywords before the source, such as LEFT and JOIN; empty after a comma
   * @param columns the names in parentheses after the alias
   */
  public record Join(
      Span span,
      Set<String> words,
      Source source,
      String alias,
      List<String> columns,
      IndexHint hint,
      Expression on,
      List<String> using) {
    /** Returns the name that qualifies the columns of this entry, or null if it has none. */
    public String name() {
      return alias == null && source instanceof Named named ? named.name() : alias;
    }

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

  /**
   * A table, view, common table or table-valued function. The schema may be null. The span is that
   * of the name.
   */
  public record Named(
      Span span, String schema, String name, List<Expression> arguments, boolean withOrdinality)
      implements Source {}

  /** A subquery. */
  public record Derived(QueryTree query, boolean lateral) implements Source {}

  /** Joins in parentheses, or those that stand between another JOIN and its condition. */
  public record Nested(List<Join> joins) implements Source {}

  /** {@code input PIVOT (aggregates FOR keys IN (values))}. */
  public record Pivot(Join input, List<Output> aggregates, List<String> keys, List<Output> values)
      implements Source {}

  /** {@code input UNPIVOT (measures FOR keys IN (groups))}. */
  public record Unpivot(
      Join input,
      boolean includesNulls,
      List<String> measures,
      List<String> keys,
      List<UnpivotGroup> groups)
      implements Source {}

  /** The columns that UNPIVOT turns into one row, and the value after AS. */
  public record UnpivotGroup(List<String> columns, Expression key) {}

  /** Returns the expressions of LIMIT and OFFSET. */
  public List<Expression> limits() {
    return limit.expressions();
  }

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
                .allMatch(output ->
                    output.alias() == null && output.expression().form() != Expression.Form.STAR));
  }
}
