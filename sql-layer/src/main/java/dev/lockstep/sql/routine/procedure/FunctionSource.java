package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A query that only returns what one function gives: {@code SELECT f(…)}, or {@code SELECT * FROM
 * f(…)}, where names of columns may take the place of the star.
 *
 * @param join null if the call stands in the select list
 */
public record FunctionSource(
    String name, List<Expression> arguments, List<Output> outputs, QueryTree.Join join) {

  /** A column of the query, with its position among the function's results. */
  record Selected(Field field, int position) {}

  private static FunctionSource of(StatementTree tree, Routines routines) {
    QueryTree.Select select =
        tree instanceof StatementTree.Read read && read.waiting() == null
            ? plainSelect(read.query())
            : null;
    if (select == null || select.isValues() || select.from().size() > 1) {
      return null;
    }
    List<Output> outputs = select.outputs();
    if (select.from().isEmpty()) {
      Expression call = outputs.get(0).expression();
      return outputs.size() == 1 && isCall(call, routines)
          ? new FunctionSource(call.name(), call.operands(), outputs, null)
          : null;
    }
    QueryTree.Join join = select.from().get(0);
    return join.source() instanceof QueryTree.Named named
            && named.schema() == null
            && !named.withOrdinality()
            && routines.has(named.name())
            && outputs.stream()
                .map(output -> output.expression().form())
                .allMatch(form -> form == Form.STAR || form == Form.COLUMN)
        ? new FunctionSource(named.name(), named.arguments(), outputs, join)
        : null;
  }

  /** Returns null for any other statement, such as one on a table with the name of a function. */
  static FunctionSource of(ParsedStatement statement, Routines routines) {
    FunctionSource source = of(statement.tree(), routines);
    return source == null
            || source.join == null
            || Words.of(source.join.span().in(statement.sql())).isSymbol(1, '(')
        ? source
        : null;
  }

  /** Returns a query's only SELECT if that has no clause but FROM, or else null. */
  static QueryTree.Select plainSelect(QueryTree query) {
    QueryTree.Select select = query.selects().get(0);
    return query.selects().size() == 1
            && query.with().isEmpty()
            && query.orderBy().isEmpty()
            && query.span().end() == select.span().end()
            && query.limits().isEmpty()
            && select.clauses().isEmpty()
            && !select.distinct()
        ? select
        : null;
  }

  /** Whether a node calls a stored routine. */
  public static boolean isCall(Expression node, Routines routines) {
    return node.detail() instanceof Detail.Call call
        && !call.distinct()
        && !call.star()
        && node.qualifier() == null
        && node.clauses().isEmpty()
        && routines.has(node.name());
  }

  /** Returns the query's columns, given the function's. */
  List<Selected> select(Routine function, List<Field> results, boolean returnsRow)
      throws StatementException {
    if (join == null && !returnsRow) {
      String label =
          Objects.requireNonNullElse(
              outputs.get(0).alias(), QualifiedName.localPart(function.name()));
      return List.of(new Selected(new Field(label, results.get(0).type()), 0));
    }
    List<Selected> selected = new ArrayList<>();
    for (Output output : outputs) {
      Expression column = output.expression();
      int before = selected.size();
      for (int i = 0; i < results.size(); i++) {
        String shown = nameOf(function, i, results.get(i), returnsRow);
        if ((column.form() != Form.COLUMN || SqlNames.same(shown, column.name()))
            && (column.qualifier() == null || SqlNames.same(alias(function), column.qualifier()))) {
          String label = join == null || output.alias() == null ? shown : output.alias();
          selected.add(new Selected(new Field(label, results.get(i).type()), i));
        }
      }
      if (selected.size() == before) {
        throw Refusal.of(SqlState.UNDEFINED_COLUMN, "no such column: " + column.name());
      }
    }
    return selected;
  }

  private String nameOf(Routine function, int position, Field result, boolean returnsRow) {
    if (join != null && position < join.columns().size()) {
      return join.columns().get(position);
    }
    boolean isNamed = function.outputs().stream().anyMatch(output -> output.name() != null);
    return returnsRow || isNamed ? result.name() : alias(function);
  }

  private String alias(Routine function) {
    return Objects.requireNonNullElse(join.alias(), function.name());
  }
}
