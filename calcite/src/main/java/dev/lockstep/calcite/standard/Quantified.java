package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.util.Util;

/**
 * Translates comparisons with ALL, ANY or SOME, such as {@code x > ALL (query)}, and treats NULL as
 * the SQL standard does. The translation moves {@code x} into a subquery. The column of {@code
 * query} is therefore renamed, so that it cannot hide a column that {@code x} refers to.
 */
final class Quantified {
  private static final String ROWS = "lockstep_compared";
  private static final String VALUE = "lockstep_value";

  private final SqlKind comparison;
  private final boolean all;
  private final SqlNode value;
  private final SqlNode rows;

  /** Creates a translator for a comparison whose operands are already rewritten. */
  Quantified(SqlCall call) throws UntranslatableException {
    SqlQuantifyOperator operator = (SqlQuantifyOperator) call.getOperator();
    this.comparison = operator.comparisonKind;
    this.all = operator.getKind() == SqlKind.ALL;
    this.value = call.operand(0);
    this.rows = call.operand(1) instanceof SqlNodeList list ? values(list) : call.operand(1);
  }

  /** Whether a SELECT was built here, and so has no columns that could hide those of the user. */
  static boolean isComparison(SqlSelect select) {
    return select.getFrom() instanceof SqlIdentifier table && table.names.equals(List.of(ROWS));
  }

  /** Whether a translated comparison in the expression reads any table or view. */
  static boolean comparesWithQuery(SqlNode values) {
    return contains(
        values,
        node ->
            node instanceof SqlWithItem rows
                && rows.name.getSimple().equals(ROWS)
                && contains(rows.query, SqlSelect.class::isInstance));
  }

  private static boolean contains(SqlNode node, Predicate<SqlNode> wanted) {
    for (SqlNode child : Nodes.children(node)) {
      if (contains(child, wanted)) {
        return true;
      }
    }
    return wanted.test(node);
  }

  private static boolean mayBeArray(SqlNode value) {
    String text = Casts.textOf(value);
    return text == null ? !(value instanceof SqlLiteral) : text.strip().startsWith("{");
  }

  private static SqlNode values(SqlNodeList list) throws UntranslatableException {
    if (list.size() == 1 && mayBeArray(list.get(0))) {
      throw new UntranslatableException(
          "ANY or ALL of an array; use IN with a list, or IN (SELECT value FROM json_each(?))");
    }
    return SqlStdOperatorTable.VALUES.createCall(
        Nodes.POS,
        list.stream()
            .map(each -> (SqlNode) SqlStdOperatorTable.ROW.createCall(Nodes.POS, each))
            .toList());
  }

  SqlNode rewrite() throws UntranslatableException {
    if (comparison == SqlKind.EQUALS && !all) {
      return SqlStdOperatorTable.IN.createCall(Nodes.POS, value, rows);
    }
    if (comparison == SqlKind.NOT_EQUALS && all) {
      return SqlStdOperatorTable.NOT_IN.createCall(Nodes.POS, value, rows);
    }
    if (value.getKind() == SqlKind.ROW) {
      throw new UntranslatableException("quantified comparison of rows");
    }
    if (Volatility.isVolatile(value)) {
      throw Volatility.refusal(all ? "all" : "any");
    }
    return hasAggregate(value) ? byExtreme() : byRow();
  }

  private SqlNode byRow() throws UntranslatableException {
    SqlNode compared = compared(Nodes.name(VALUE));
    return Nodes.cases(
        exists(all ? not(compared) : compared),
        Nodes.number(all ? 0 : 1),
        exists(Nodes.isNull(compared)),
        Nodes.nothing(),
        Nodes.number(all ? 1 : 0));
  }

  /**
   * Translates a comparison such as {@code sum(x) > ALL (query)} by comparing with the subquery's
   * maximum or minimum. The usual translation would move {@code sum(x)} into the subquery, which
   * SQLite does not allow.
   */
  private SqlNode byExtreme() throws UntranslatableException {
    boolean greater =
        switch (comparison) {
          case GREATER_THAN, GREATER_THAN_OR_EQUAL -> true;
          case LESS_THAN, LESS_THAN_OR_EQUAL -> false;
          default ->
              throw new UntranslatableException(
                  "an aggregate that is compared with " + (all ? "= ALL" : "<> ANY"));
        };
    SqlNode extreme = scalar(greater == all ? "max" : "min");
    SqlNode decisive = all ? not(compared(extreme)) : compared(extreme);
    SqlNode unknown =
        SqlStdOperatorTable.OR.createCall(
            Nodes.POS, Nodes.isNull(value), exists(Nodes.isNull(Nodes.name(VALUE))));
    return Nodes.cases(
        not(exists(null)),
        Nodes.number(all ? 1 : 0),
        decisive,
        Nodes.number(all ? 0 : 1),
        unknown,
        Nodes.nothing(),
        Nodes.number(all ? 1 : 0));
  }

  private static boolean hasAggregate(SqlNode node) {
    try {
      node.accept(
          new SqlBasicVisitor<Void>() {
            @Override
            public Void visit(SqlCall call) {
              if (GroupingSets.isAggregate(call)) {
                throw Util.FoundOne.NULL;
              }
              return call.isA(SqlKind.QUERY) ? null : super.visit(call);
            }
          });
      return false;
    } catch (Util.FoundOne found) {
      return true;
    }
  }

  private SqlNode scalar(String aggregate) {
    return select(Nodes.call(aggregate, Nodes.name(VALUE)), null);
  }

  private SqlNode exists(SqlNode condition) {
    return SqlStdOperatorTable.EXISTS.createCall(Nodes.POS, select(Nodes.number(1), condition));
  }

  private SqlNode select(SqlNode item, SqlNode condition) {
    return Nodes.with(
        ROWS, List.of(VALUE), rows, Nodes.select(Nodes.list(item), Nodes.name(ROWS), condition));
  }

  private static SqlNode not(SqlNode condition) {
    return SqlStdOperatorTable.NOT.createCall(Nodes.POS, condition);
  }

  private SqlNode compared(SqlNode with) throws UntranslatableException {
    SqlOperator operator =
        switch (comparison) {
          case EQUALS -> SqlStdOperatorTable.EQUALS;
          case NOT_EQUALS -> SqlStdOperatorTable.NOT_EQUALS;
          case LESS_THAN -> SqlStdOperatorTable.LESS_THAN;
          case LESS_THAN_OR_EQUAL -> SqlStdOperatorTable.LESS_THAN_OR_EQUAL;
          case GREATER_THAN -> SqlStdOperatorTable.GREATER_THAN;
          case GREATER_THAN_OR_EQUAL -> SqlStdOperatorTable.GREATER_THAN_OR_EQUAL;
          default -> throw new UntranslatableException(comparison + " with a quantifier");
        };
    return operator.createCall(Nodes.POS, value, with);
  }
}
