package dev.lockstep.sql.syntax;

import static dev.lockstep.sql.syntax.TreePrinter.name;
import static dev.lockstep.sql.syntax.TreePrinter.quoted;
import static dev.lockstep.sql.syntax.TreePrinter.when;

import dev.lockstep.sql.syntax.Expression.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints the expressions for a {@link TreePrinter}. */
record ExpressionPrinter(TreePrinter out, boolean showsPrecedence) {
  String print(Expression n) {
    String qualifier = out.optional("%s.", name(n.qualifier()));
    return switch (n.form()) {
      case NULL, NUMBER, BLOB, NOW, KEYWORD, STAR -> qualifier + n.name();
      case STRING -> quoted("'", n.name());
      case PARAMETER -> "?" + n.name();
      case COLUMN -> column((Detail.Column) n.detail(), qualifier, n.name());
      case CONDITION -> print(n.operand(0));
      case GROUP, ROW, GROUPING -> out.join(n.name(), "(", n.operands(), ")");
      case ARRAY ->
          n.query() != null
              ? out.join("ARRAY (", n.query(), ")")
              : out.join("ARRAY[", n.operands(), "]");
      case SUBSCRIPT -> print(n.operand(0)) + "[" + print(n.operand(1)) + "]";
      case COLLATE,
          OPERATOR,
          SIGN,
          ARITHMETIC,
          BITWISE,
          CONCATENATION,
          JSON_PATH,
          COMPARISON,
          LIKE,
          PREDICATE,
          POSTFIX_CAST ->
          showsPrecedence ? "(" + operation(n) + ")" : operation(n);
      case SEARCHED_CASE, SIMPLE_CASE -> choice(n);
      case CAST -> out.join("CAST (", n.operand(0), "AS", n.name(), ")");
      case CALL -> call(n);
      case WINDOW ->
          n.detail() instanceof Detail.WindowName window
              ? name(window.name())
              : window(n, (Detail.Window) n.detail());
      case SORT_KEY -> {
        Detail.Order order = (Detail.Order) n.detail();
        yield out.join(n.operand(0), when(order.descending(), "DESC"), order.nulls());
      }
      case SUBQUERY -> out.join("(", n.query(), ")");
      case EXISTS -> out.join("EXISTS (", n.query(), ")");
      case TYPED_LITERAL -> out.join(n.name(), n.operand(0));
      case INTERVAL -> out.join("INTERVAL", n.operand(0), n.name());
      case QUANTIFIED ->
          n.name().isEmpty() ? out.print(n.operands()) : out.join(n.name(), members(n.operands()));
      case NEXT_VALUE -> "NEXT VALUE FOR " + qualifier + name(n.name());
    };
  }

  private String column(Detail.Column column, String qualifier, String name) {
    return out.optional("%s.", name(column.schema()))
        + qualifier
        + (column.quote().equals("[") ? "[" + name + "]" : quoted(column.quote(), name));
  }

  private String operation(Expression n) {
    Expression first = n.operand(0);
    List<Expression> rest = n.operands().subList(1, n.operands().size());
    if (n.form() == Form.COLLATE) {
      return out.join(first, "COLLATE", name(n.name()));
    } else if (n.form() == Form.POSTFIX_CAST) {
      return out.join(first, "::", n.name());
    } else if (n.detail() instanceof Detail.Is is) {
      return out.join(
          first, "IS", when(is.not(), "NOT"), when(is.distinctFrom(), "DISTINCT FROM"), rest);
    } else if (n.name().endsWith("IN")) {
      return out.join(first, n.name(), members(rest));
    } else if (rest.size() == 2) {
      return out.join(
          first,
          n.name(),
          rest.get(0),
          n.name().contains("BETWEEN") ? "AND" : "ESCAPE",
          rest.get(1));
    }
    return rest.isEmpty() && !n.name().endsWith("NULL")
        ? out.join(n.name(), first)
        : out.join(first, n.name(), rest);
  }

  private String members(List<Expression> members) {
    return members.size() == 1 && members.get(0).form() == Form.SUBQUERY
        ? out.print(members)
        : out.join("(", members, ")");
  }

  private String choice(Expression n) {
    int next = n.form() == Form.SIMPLE_CASE ? 1 : 0;
    String text = out.join("CASE", n.operands().subList(0, next));
    for (; next + 1 < n.operands().size(); next += 2) {
      text = out.join(text, "WHEN", n.operand(next), "THEN", n.operand(next + 1));
    }
    return out.join(
        text, out.optional("ELSE %s", n.operands().subList(next, n.operands().size())), "END");
  }

  private String call(Expression n) {
    if (n.detail() instanceof Detail.Raise raise) {
      return out.join("RAISE (", raise.resolution(), out.optional(", %s", n.operands()), ")");
    } else if (n.detail() instanceof Detail.Keywords words) {
      return IntStream.range(0, n.operands().size())
          .mapToObj(i -> out.join(words.beforeOperands().get(i), n.operand(i)))
          .collect(Collectors.joining(" ", n.name() + "(", ")"));
    }
    Detail.Call call = (Detail.Call) n.detail();
    String order = out.optional("ORDER BY %s", only(n.clauses(), Form.SORT_KEY));
    return out.join(
        name(n.name()) + "(",
        when(call.distinct(), "DISTINCT"),
        call.star() ? "*" : n.operands(),
        when(!call.withinGroup(), order) + ")",
        when(call.ignoresNulls(), "IGNORE NULLS"),
        when(call.withinGroup(), "WITHIN GROUP (" + order + ")"),
        out.optional("FILTER (WHERE %s)", only(n.clauses(), Form.CONDITION, Form.PREDICATE)),
        out.optional("OVER %s", only(n.clauses(), Form.WINDOW)));
  }

  private String window(Expression n, Detail.Window window) {
    List<Expression> order = only(n.operands(), Form.SORT_KEY);
    List<Expression> offsets = new ArrayList<>(n.clauses());
    List<String> bounds = new ArrayList<>();
    for (Detail.Bound bound : window.bounds()) {
      boolean hasOffset = bound == Detail.Bound.PRECEDING || bound == Detail.Bound.FOLLOWING;
      bounds.add(out.join(hasOffset ? offsets.remove(0) : null, bound));
    }
    return out.join(
        "(",
        name(window.base()),
        out.optional(
            "PARTITION BY %s", n.operands().subList(0, n.operands().size() - order.size())),
        out.optional("ORDER BY %s", order),
        window.unit(),
        when(bounds.size() == 2, "BETWEEN"),
        String.join(" AND ", bounds),
        out.optional("EXCLUDE %s", window.exclusion()),
        ")");
  }

  private static List<Expression> only(List<Expression> nodes, Form... forms) {
    return nodes.stream().filter(node -> List.of(forms).contains(node.form())).toList();
  }
}
