package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.function.Verbatim;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Rejects a grouped query that uses a column outside an aggregate without grouping by it, such as
 * {@code SELECT a, b FROM t GROUP BY a}. SQLite would take the value of b from an arbitrary row. As
 * in PostgreSQL, a query that groups by a table's primary key may use all columns of that table.
 */
final class Grouping {

  private final Select select;
  private final NameScope scope;
  private final List<Expression> keys = new ArrayList<>();

  private Grouping(Select select, NameScope scope) {
    this.select = select;
    this.scope = scope;
    select.groupBy().forEach(key -> keys.add(resolveKey(key.bare()).bare()));
    select.groupBy().stream()
        .filter(EqualityKeys::isKey)
        .forEach(key -> keys.add(resolveKey(key.operand(0).bare()).bare()));
  }

  /** Returns whether the select list calls an aggregate function, apart from window functions. */
  static boolean hasAggregate(Select select, NameScope scope) {
    return select.outputs().stream()
        .map(Output::expression)
        .anyMatch(
            value ->
                value.contains(scope::isLocalAggregate)
                    || scope.usedBy(value).stream().anyMatch(Grouping::isAggregate));
  }

  static boolean isAggregate(Expression node) {
    return FunctionTable.isAggregateCall(node)
        && node.clauses().stream().noneMatch(clause -> clause.form() == Form.WINDOW);
  }

  /** Checks the select list, HAVING, WINDOW and ORDER BY of one SELECT. */
  static void check(Select select, List<Expression> orderBy, NameScope scope)
      throws StatementException {
    if (!select.groupBy().isEmpty() || hasAggregate(select, scope)) {
      // Check ORDER BY only if there is a GROUP BY. Without one, an aggregate query returns a
      // single row, so its ORDER BY has no effect.
      new Grouping(select, scope).checkClauses(select.groupBy().isEmpty() ? List.of() : orderBy);
    }
  }

  private void checkClauses(List<Expression> orderBy) throws StatementException {
    for (Output output : select.outputs()) {
      if (output.expression().form() == Form.STAR) {
        requireDistinctNames(scope.expand(output.expression()));
      }
    }
    for (Expression value : selectedValues()) {
      requireGrouped(value);
    }
    for (Expression clause : select.clauses()) {
      if (!clause.equals(select.where())) {
        requireGrouped(clause);
      }
    }
    for (Expression key : orderBy) {
      if (!namesResultColumn(key.operand(0).bare())) {
        requireGrouped(key);
      }
    }
  }

  /**
   * Refuses {@code *} if two of its columns cannot be told apart, even with their tables' names.
   */
  private void requireDistinctNames(List<Expression> columns) throws StatementException {
    for (int i = 0; i < columns.size(); i++) {
      Expression column = columns.get(i);
      if (columns.subList(0, i).stream().anyMatch(earlier -> isSame(earlier, column))) {
        throw Refusal.of(
            SqlState.GROUPING_ERROR,
            "* has several columns named "
                + column.name()
                + "; give them different aliases to group by them");
      }
    }
  }

  /** Returns whether a sort key is the name of a result column, which hides other columns. */
  private boolean namesResultColumn(Expression key) {
    if (key.form() != Form.COLUMN || key.qualifier() != null) {
      return false;
    }
    return selectedAs(key) != null
        || select.outputs().stream()
            .map(Output::expression)
            .filter(value -> value.form() == Form.STAR)
            .anyMatch(star -> scope.relation(star.qualifier()).column(key.name()) != null);
  }

  /** Returns the expressions of the select list, with {@code *} expanded to columns. */
  private List<Expression> selectedValues() {
    List<Expression> values = new ArrayList<>();
    for (Output output : select.outputs()) {
      Expression value = output.expression();
      if (value.form() == Form.STAR) {
        values.addAll(scope.expand(value));
      } else {
        values.add(value);
      }
    }
    return values;
  }

  /** Replaces a position or alias in GROUP BY with the expression of the select list. */
  private Expression resolveKey(Expression key) {
    if (key.form() == Form.NUMBER && Operand.parseNumber(key.name()) instanceof Long position) {
      List<Expression> values = selectedValues();
      return position >= 1 && position <= values.size() ? values.get(position.intValue() - 1) : key;
    }
    return selectedAs(key) == null || sourceOf(key) != null ? key : selectedAs(key);
  }

  /** Returns the expression of the select list that an alias refers to, or null. */
  private Expression selectedAs(Expression alias) {
    if (alias.form() == Form.COLUMN && alias.qualifier() == null) {
      for (Output output : select.outputs()) {
        if (SqlNames.same(alias.name(), output.alias())) {
          return output.expression();
        }
      }
    }
    return null;
  }

  private void requireGrouped(Expression node) throws StatementException {
    if (isAggregate(node)
        || wasRewritten(node)
        || keys.stream().anyMatch(key -> isSame(key, node))) {
      return;
    }
    NameScope.Entry source = node.form() == Form.COLUMN ? sourceOf(node) : null;
    if (source != null && !isGroupedByPrimaryKey(source)) {
      throw Refusal.of(
          SqlState.GROUPING_ERROR,
          "column "
              + source.relation().column(node.name()).label()
              + " must appear in GROUP BY or in an aggregate function such as min()");
    }
    for (List<Expression> children : List.of(operandsOf(node), node.clauses())) {
      for (Expression child : children) {
        requireGrouped(child);
      }
    }
  }

  /**
   * Returns whether the expression was generated by an earlier rewrite. Such an expression is not
   * checked again: it passed the check in its original form, and would no longer match the GROUP BY
   * expressions.
   */
  private static boolean wasRewritten(Expression node) {
    return (TypeMarker.isMarker(node) && !node.contains(Verbatim::isArgument))
        || RuntimeCheck.isCheck(node)
        || node.isCallOf("lockstep_number");
  }

  /**
   * Returns a node's operands. Those of a subquery are the values that it takes from this query.
   */
  private List<Expression> operandsOf(Expression node) {
    return node.query() == null ? node.operands() : scope.usedBy(node);
  }

  private boolean isGroupedByPrimaryKey(NameScope.Entry source) {
    List<String> primaryKey = source.relation().primaryKey();
    return !primaryKey.isEmpty()
        && primaryKey.stream()
            .allMatch(name -> keys.stream().anyMatch(key -> scope.isColumn(key, source, name)));
  }

  /**
   * Returns whether two expressions have the same structure, such as a select item and a GROUP BY
   * key. Any two {@code ?} parameters count as equal, because JDBC has no way to use the same
   * parameter in both places.
   */
  private boolean isSame(Expression first, Expression second) {
    Expression one = first.ungrouped();
    Expression other = second.ungrouped();
    if (one.form() != other.form() || operandsOf(one).size() != operandsOf(other).size()) {
      return false;
    }
    if (isExtract(one) && isExtract(other)) {
      // The field, such as YEAR, is a keyword that has been turned into a string.
      return SqlNames.same(one.operand(0).name(), other.operand(0).name())
          && isSame(one.operand(1), other.operand(1));
    }
    return switch (one.form()) {
      case PARAMETER -> true;
      case STRING -> one.name().equals(other.name());
      case COLUMN -> scope.isColumn(one, sourceOf(other), other.name());
      default ->
          SqlNames.same(canonicalName(one), canonicalName(other))
              && IntStream.range(0, operandsOf(one).size())
                  .allMatch(i -> isSame(operandsOf(one).get(i), operandsOf(other).get(i)));
    };
  }

  private static boolean isExtract(Expression node) {
    return node.isCallOf("lockstep_extract") && node.operands().size() == 2;
  }

  /** Returns one spelling for synonymous types and operators, such as INT and INTEGER. */
  private static String canonicalName(Expression node) {
    if (node.form() == Form.CAST) {
      ColumnType type = ColumnType.of(node.name());
      return type.kind() == ColumnType.Kind.ANY ? node.name() : type.sql();
    }
    return node.name().equals("!=") ? "<>" : node.name();
  }

  private NameScope.Entry sourceOf(Expression column) {
    return scope.sourceOf(column.qualifier(), column.name());
  }
}
