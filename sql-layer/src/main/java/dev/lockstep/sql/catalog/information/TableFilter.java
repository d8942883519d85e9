package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limits a view of the catalog to the tables that a query's conditions on a name or an OID allow,
 * so that only those are described. The query keeps its conditions, so a filter may let too many
 * tables pass.
 *
 * @param byName tests a table's name without its schema
 * @param byId tests the identity of a table
 */
record TableFilter(Predicate<String> byName, Predicate<ObjectId> byId) {
  static final TableFilter ALL = new TableFilter(name -> true, id -> true);

  /**
   * The columns of a view that tell to which table a row belongs. One may be null.
   *
   * @param oid holds the OID of the table, or of one of its parts
   */
  record Columns(String name, String oid) {}

  /** Computes constant OIDs. */
  interface Constants {
    /** Returns null for any other expression. */
    Long numberOf(Expression node) throws StatementException, SQLException;
  }

  /** Lets those tables pass that are some objects, or that own them. */
  static TableFilter ofOids(Stream<Long> numbers, Schema model) {
    Set<ObjectId> tables =
        numbers
            .filter(number -> number <= Integer.MAX_VALUE)
            .map(number -> model.byOid((int) Oid.objectOf(number)))
            .filter(Objects::nonNull)
            .map(object -> object.owner() == null ? object.id() : object.owner())
            .collect(Collectors.toSet());
    return new TableFilter(ALL.byName, tables::contains);
  }

  /**
   * Returns a filter that every table passes whose rows the query can use. That also holds on the
   * nullable side of an outer join, because all these conditions reject NULL.
   *
   * @param view an entry of the query's FROM clause
   */
  static TableFilter of(
      QueryTree.Select select,
      QueryTree.Join view,
      Columns columns,
      Constants constants,
      Schema model)
      throws StatementException, SQLException {
    return select.where() == null || !view.columns().isEmpty()
        ? ALL
        : new Pushdown(select, view, columns, constants, model).of(select.where());
  }

  boolean accepts(SchemaObject table) {
    return byId.test(table.id()) && acceptsName(QualifiedName.localPart(table.name()));
  }

  boolean acceptsName(String name) {
    return byName.test(name);
  }

  private TableFilter and(TableFilter other) {
    if (equals(ALL) || other.equals(ALL)) {
      return equals(ALL) ? other : this;
    }
    return new TableFilter(byName.and(other.byName), byId.and(other.byId));
  }

  private record Pushdown(
      QueryTree.Select select,
      QueryTree.Join view,
      Columns columns,
      Constants constants,
      Schema model) {
    TableFilter of(Expression condition) throws StatementException, SQLException {
      List<Expression> operands = condition.operands();
      if (condition.form() == Form.CONDITION || condition.form() == Form.GROUP) {
        return of(operands.get(0));
      } else if (condition.form() == Form.PREDICATE && condition.name().equals("AND")) {
        TableFilter all = ALL;
        for (Expression operand : operands) {
          all = all.and(of(operand));
        }
        return all;
      } else if (operands.size() < 2) {
        return ALL;
      }
      List<Expression> others = operands.subList(1, operands.size());
      if (isColumn(operands.get(0), columns.oid()) && isEquality(condition)) {
        return ofOids(others);
      }
      return isColumn(operands.get(0), columns.name())
              && others.stream().allMatch(operand -> operand.form() == Form.STRING)
          ? ofNames(condition, others.stream().map(Expression::name).toList())
          : ALL;
    }

    private boolean isColumn(Expression node, String column) {
      if (node.form() != Form.COLUMN || column == null || !SqlNames.same(node.name(), column)) {
        return false;
      }
      return node.qualifier() == null
          ? select.from().stream().noneMatch(join -> join.natural() || !join.using().isEmpty())
          : SqlNames.same(view.name(), node.qualifier());
    }

    private TableFilter ofOids(List<Expression> values) throws StatementException, SQLException {
      List<Long> numbers = new ArrayList<>();
      for (Expression value : values) {
        numbers.add(constants.numberOf(value));
      }
      return numbers.contains(null) ? ALL : TableFilter.ofOids(numbers.stream(), model);
    }
  }

  private static boolean isEquality(Expression condition) {
    return condition.form() == Form.COMPARISON && condition.name().matches("=|IN");
  }

  private static TableFilter ofNames(Expression condition, List<String> strings) {
    if (isEquality(condition)) {
      return new TableFilter(
          name -> strings.stream().anyMatch(string -> SqlNames.same(name, string)), ALL.byId);
    } else if (condition.form() == Form.LIKE && condition.name().equals("LIKE")) {
      String special = "%_\\" + (strings.size() > 1 ? strings.get(1) : "");
      return new TableFilter(
          name -> mayMatch(SqlNames.lower(name), strings.get(0), special), ALL.byId);
    }
    return ALL;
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
