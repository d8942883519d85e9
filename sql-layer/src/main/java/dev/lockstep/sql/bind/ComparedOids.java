package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.SchemaViews.Compared;
import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.type.ArrayTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.Application;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operands that a node compares, and lets {@link SchemaViews#conversionsOf} convert the
 * OIDs among them. The methods replace operands in the list that they get.
 */
record ComparedOids(ExpressionBinder expressions, Expression node, Scope scope) {
  /** Takes the sides of a comparison. */
  void alignSides(List<Bound> sides) throws StatementException, SQLException {
    if (!readsCatalog()) {
      return;
    } else if (sides.size() == 2 && sides.get(1).form() == Form.QUANTIFIED) {
      List<Bound> members = new ArrayList<>(sides.get(1).operands());
      members.add(0, sides.get(0));
      alignSides(members);
      sides.set(0, members.remove(0));
      sides.set(1, withOperands(sides.get(1), members));
      return;
    }
    List<List<Bound>> rows = new ArrayList<>();
    Relation query = null;
    for (Bound side : sides) {
      Relation result = queryIn(side);
      query = result == null ? query : result;
      List<Bound> row = side.form() == Form.ROW ? side.operands() : List.of(side);
      rows.add(new ArrayList<>(result == null ? row : List.of()));
    }
    int width = rows.stream().mapToInt(List::size).max().orElse(0);
    for (int i = 0; i < width; i++) {
      alignColumn(rows.stream().filter(row -> row.size() == width).toList(), i, query);
    }
    for (int i = 0; i < sides.size(); i++) {
      if (sides.get(i).form() == Form.ROW) {
        sides.set(i, withOperands(sides.get(i), rows.get(i)));
      } else if (!rows.get(i).isEmpty()) {
        sides.set(i, rows.get(i).get(0));
      }
    }
  }

  private void alignColumn(List<List<Bound>> rows, int index, @Nullable Relation query)
      throws StatementException, SQLException {
    List<Bound> values = new ArrayList<>(rows.stream().map(row -> row.get(index)).toList());
    Relation.Column column =
        query == null || index >= query.columns().size() ? null : query.columns().get(index);
    align(
        values,
        IntStream.range(0, values.size()).boxed().toList(),
        column == null ? null : new Compared(column.type(), column.lineage().values(), true));
    for (int i = 0; i < rows.size(); i++) {
      rows.get(i).set(index, values.get(i));
    }
  }

  /** Returns the columns of a subquery that is more than one value, or null. */
  private static @Nullable Relation queryIn(Bound side) {
    Bound inner = side.ungrouped();
    return inner.form() == Form.SUBQUERY
            && inner.meaning() instanceof Subquery subquery
            && (subquery.role() == Subquery.Role.SET
                || subquery.query().result().columns().size() > 1)
        ? subquery.query().result()
        : null;
  }

  private static Bound withOperands(Bound list, List<Bound> operands) {
    return operands.equals(list.operands())
        ? list
        : new Bound(list.syntax(), list.source(), list.type(), operands).at(list.place());
  }

  /** Takes the value and the array of {@code value = ANY (array)}. */
  void alignWithArray(List<Bound> operands) throws StatementException, SQLException {
    ArrayType array = ArrayTypes.typeOf(operands.get(1));
    if (readsCatalog() && array != null && !ArrayTypes.isOpen(operands.get(1))) {
      align(operands, List.of(0), new Compared(SqlType.of(array.element()), List.of(), true));
    }
  }

  /** Takes the operands of a CASE, of {@code nullif}, or of a cast to an integer. */
  void alignOperands(List<Bound> operands) throws StatementException, SQLException {
    if (!readsCatalog()) {
      return;
    }
    if (node.form() == Form.SIMPLE_CASE) {
      List<Integer> tested =
          IntStream.range(0, operands.size() - 1)
              .filter(i -> i == 0 || i % 2 == 1)
              .boxed()
              .toList();
      align(operands, tested, null);
    } else if (node.isCallOf("nullif") && operands.size() == 2) {
      Bound result = operands.get(0);
      align(operands, List.of(1), new Compared(result.type(), List.of(result), true));
    } else if (node.form() == Form.CAST
        && ColumnType.of(node.name()).kind() == ColumnType.Kind.INTEGER) {
      align(operands, List.of(0), new Compared(SqlType.BIGINT, List.of(), true));
    }
  }

  private boolean readsCatalog() {
    return !expressions.views().equals(SchemaViews.NONE);
  }

  /**
   * @param indexes those of the operands that are compared
   * @param fixed a further value with which they are compared
   */
  private void align(List<Bound> operands, List<Integer> indexes, @Nullable Compared fixed)
      throws StatementException, SQLException {
    List<Compared> values = new ArrayList<>();
    for (int index : indexes) {
      values.add(new Compared(operands.get(index).type(), List.of(operands.get(index)), false));
    }
    if (fixed != null) {
      values.add(fixed);
    }
    for (Map.Entry<Integer, Template> each : expressions.views().conversionsOf(values).entrySet()) {
      int index = indexes.get(each.getKey());
      Bound value = operands.get(index);
      List<Bound> argument = List.of(value);
      Application call =
          new Application(
              "oid", value.written(), argument, List.of(), argument, expressions.site());
      operands.set(
          index, expressions.inliner().inline(each.getValue(), call, scope).at(value.place()));
    }
  }
}
