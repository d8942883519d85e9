package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import java.util.List;
import java.util.StringJoiner;

/** Expands DISTINCT ON, sorted VALUES, {@code ARRAY(query)} and {@code string_agg(DISTINCT …)}. */
final class QueryForms extends FormExpander {
  QueryForms(ParsedStatement statement) {
    super(statement);
  }

  @Override
  public void query(QueryTree query) throws StatementException {
    super.query(query);
    List<Select> selects = query.selects();
    for (Select select : selects) {
      String filter =
          select.distinctOn().isEmpty()
              ? null
              : firstOfEachGroup(select, selects.size() == 1 ? query.orderBy() : List.of());
      if (!select.isValues()) {
        keepLabels(select.outputs());
      }
      if (filter != null) {
        Span afterKeys = select.outputs().get(0).span().through(select.span());
        replace(select.span(), "SELECT " + text.current(afterKeys) + " QUALIFY " + filter);
      }
    }
    if (selects.get(selects.size() - 1).isValues()
        && !(query.orderBy().isEmpty() && query.limits().isEmpty())) {
      Span rows = selects.get(0).span().through(selects.get(selects.size() - 1).span());
      replace(rows, "SELECT * FROM (" + text.current(rows) + ")");
    }
  }

  @Override
  public void expression(Expression node) throws StatementException {
    super.expression(node);
    if (node.form() == Form.ARRAY && node.query() != null) {
      replace(
          node.span(),
          "coalesce((WITH lockstep_elements (element) AS (%s) SELECT array_agg(element) FROM lockstep_elements), '{}')"
              .formatted(text.current(node.query().span())));
    } else if (node.isCallOf("string_agg")
        && node.detail() instanceof Detail.Call call
        && call.distinct()
        && !call.withinGroup()
        && node.operands().size() == 2
        && !node.operand(1).name().equals(",")) {
      joinDistinct(node);
    }
  }

  private String firstOfEachGroup(Select select, List<Expression> orderBy)
      throws StatementException {
    if (select.qualify() != null) {
      throw Refusal.unsupported("DISTINCT ON cannot be combined with QUALIFY; use a subquery");
    }
    if (!orderBy.isEmpty()) {
      requireAmongKeys(resolved(orderBy.get(0).operand(0), select), select);
    }
    StringJoiner keys = new StringJoiner(", ");
    for (Expression key : select.distinctOn()) {
      keys.add(sql(resolved(key, select)));
    }
    StringJoiner order = new StringJoiner(", ", " ORDER BY ", "").setEmptyValue("");
    for (Expression key : orderBy) {
      Span direction = new Span(key.operand(0).span().end(), key.span().end());
      order.add(sql(resolved(key.operand(0), select)) + " " + text.current(direction));
    }
    return "row_number() OVER (PARTITION BY " + keys + order + ") = 1";
  }

  /**
   * Checks the first sort key. Only columns are compared, since expressions have many spellings.
   */
  private static void requireAmongKeys(Expression sorted, Select select) throws StatementException {
    for (Expression written : select.distinctOn()) {
      Expression key = resolved(written, select);
      if (key.form() != Form.COLUMN
          || sorted.form() != Form.COLUMN
          || SqlNames.same(key.name(), sorted.name())) {
        return;
      }
    }
    throw Refusal.of(Refusal.SYNTAX, "ORDER BY must begin with the expressions of DISTINCT ON")
        .at(sorted.span());
  }

  /** Returns the result that a key names by position or label, or else the key itself. */
  static Expression resolved(Expression written, Select select) throws StatementException {
    Expression key = written.ungrouped();
    int position = 0;
    for (Output output : select.outputs()) {
      Expression value = output.expression();

      if (key.form() == Form.NUMBER && value.form() == Form.STAR) {
        throw Refusal.unsupported("DISTINCT ON cannot count the columns of *; name the column")
            .at(key.span());
      } else if (key.form() == Form.NUMBER
          ? key.name().equals(Integer.toString(++position))
          : key.form() == Form.COLUMN
              && key.qualifier() == null
              && SqlNames.same(key.name(), labelOf(output))) {
        return value;
      }
    }
    if (key.form() == Form.NUMBER) {
      throw Refusal.of(
              SqlState.UNDEFINED_COLUMN, "position " + key.name() + " is not in the select list")
          .at(key.span());
    }
    return written;
  }

  /**
   * SQLite joins distinct texts only with commas. So their own commas are escaped until the
   * separator has replaced the others.
   */
  private void joinDistinct(Expression call) throws StatementException {
    String value = sql(call.operand(0));
    String separator = escaped("coalesce(" + sql(call.operand(1)) + ", '')");
    boolean isSorted = call.clauses().stream().anyMatch(clause -> clause.form() == Form.SORT_KEY);
    replace(call.operand(0).span(), escaped("CAST(" + value + " AS TEXT)"));
    replace(call.operand(1).span(), isSorted ? "','" : "',' ORDER BY " + value);
    replace(
        call.span(),
        "replace(replace(replace(%s, ',', %s), '^c', ','), '^e', '^')"
            .formatted(sql(call), separator));
  }

  private static String escaped(String sql) {
    return "replace(replace(" + sql + ", '^', '^e'), ',', '^c')";
  }
}
