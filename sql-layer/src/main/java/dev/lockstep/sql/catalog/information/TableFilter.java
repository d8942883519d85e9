package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.function.Predicate;

/**
 * Pushes a query's conditions on a table's name down into a view of the catalog, so that only those
 * tables are described. The query keeps its conditions, so a filter may let too many names pass.
 */
final class TableFilter {
  static final Predicate<String> ALL = name -> true;

  private final QueryTree.Join view;
  private final String column;

  /** Whether the column's name alone can only mean that of the view. */
  private final boolean isUnambiguous;

  private TableFilter(QueryTree.Select select, QueryTree.Join view, String column) {
    this.view = view;
    this.column = column;
    this.isUnambiguous =
        select.from().stream().noneMatch(join -> join.natural() || !join.using().isEmpty());
  }

  /**
   * Returns a test that every table passes whose rows the query can use. That also holds on the
   * nullable side of an outer join, because all these conditions reject NULL.
   *
   * @param view an entry of the query's FROM clause
   * @param column the view's column with the name of a table
   */
  static Predicate<String> of(QueryTree.Select select, QueryTree.Join view, String column) {
    return select.where() == null || !view.columns().isEmpty()
        ? ALL
        : new TableFilter(select, view, column).of(select.where());
  }

  private Predicate<String> of(Expression condition) {
    List<Expression> operands = condition.operands();
    if (condition.form() == Form.CONDITION || condition.form() == Form.GROUP) {
      return of(operands.get(0));
    } else if (condition.form() == Form.PREDICATE && condition.name().equals("AND")) {
      List<Predicate<String>> tests = operands.stream().map(this::of).toList();
      return name -> tests.stream().allMatch(test -> test.test(name));
    } else if (!comparesNameWithStrings(operands)) {
      return ALL;
    }
    List<String> strings = operands.stream().skip(1).map(Expression::name).toList();
    if (condition.form() == Form.COMPARISON && condition.name().matches("=|IN")) {
      return name -> strings.stream().anyMatch(string -> SqlNames.same(name, string));
    } else if (condition.form() == Form.LIKE && condition.name().equals("LIKE")) {
      String special = "%_\\" + (strings.size() > 1 ? strings.get(1) : "");
      return name -> mayMatch(SqlNames.lower(name), strings.get(0), special);
    }
    return ALL;
  }

  private boolean comparesNameWithStrings(List<Expression> operands) {
    if (operands.size() < 2 || operands.get(0).form() != Form.COLUMN) {
      return false;
    }
    Expression name = operands.get(0);
    return SqlNames.same(column, name.name())
        && (name.qualifier() == null ? isUnambiguous : SqlNames.same(view.name(), name.qualifier()))
        && operands.stream().skip(1).allMatch(operand -> operand.form() == Form.STRING);
  }

  /** Takes each special character for {@code %}, and the pattern to end with one. */
  private static boolean mayMatch(String name, String pattern, String special) {
    int position = 0;
    int start = 0;
    for (int end = 0; end <= pattern.length(); end++) {
      if (end == pattern.length() || special.indexOf(pattern.charAt(end)) >= 0) {
        String part = SqlNames.lower(pattern.substring(start, end));
        int found = name.indexOf(part, position);
        if (found < 0 || (start == 0 && found > 0)) {
          return false;
        }
        position = found + part.length();
        start = end + 1;
      }
    }
    return true;
  }
}
