package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.QueryTree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A row whose values can be converted to other types individually: either a list of expressions
 * such as {@code (a, b)}, or the columns of a query. A query is converted by wrapping it in another
 * SELECT, so that its own DISTINCT, GROUP BY and ORDER BY see the original values.
 */
final class RowOperand {
  private final QueryTree query;
  private final List<Operand> original;
  private final List<Operand> values;

  private RowOperand(QueryTree query, List<Operand> values) {
    this.query = query;
    this.original = values;
    this.values = new ArrayList<>(values);
  }

  static RowOperand of(List<Operand> values) {
    return new RowOperand(null, values);
  }

  static RowOperand ofQuery(QueryTree query, Relation result) {
    int width = result.complete() ? result.columns().size() : 0;
    return new RowOperand(
        query,
        IntStream.range(0, width)
            .mapToObj(i -> new Operand(null, "c" + i, result.type(i)))
            .toList());
  }

  int width() {
    return values.size();
  }

  Operand get(int index) {
    return values.get(index);
  }

  void set(int index, Operand converted) {
    values.set(index, converted);
  }

  /** Replaces the original values in the statement's SQL with the converted values. */
  void write(RewriteContext context) throws StatementException {
    if (query == null) {
      values.forEach(context::put);
    } else if (!list(values).equals(list(original))) {
      if (query.selects().get(0).outputs().get(0).expression().span().equals(query.span())) {
        throw Refusal.unsupported("the table behind IN has other types; write IN (SELECT …)");
      }
      VolatileResults.fence(context, query);
      // "WHERE 1" keeps SQLite from parsing the ON of a following ON CONFLICT as a join condition.
      context.text.replace(
          query.span(),
          "WITH lockstep_unconverted (%s) AS (%s) SELECT %s FROM lockstep_unconverted WHERE 1"
              .formatted(list(original), context.text.current(query.span()), list(values)));
    }
  }

  private static String list(List<Operand> operands) {
    return operands.stream().map(Operand::sql).collect(Collectors.joining(", "));
  }
}
