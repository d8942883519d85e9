package dev.lockstep.calcite.bridge;

import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlAsOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlPivot;
import org.apache.calcite.sql.SqlUnpivot;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** Builds Calcite's nodes for FROM clauses. */
final class FromBridge {
  private final Bridge queries;
  private final ExpressionBridge expressions;

  FromBridge(Bridge queries, ExpressionBridge expressions) {
    this.queries = queries;
    this.expressions = expressions;
  }

  /** Joins the sources from left to right. Returns null if there are none. */
  SqlNode of(List<Join> joins) throws UntranslatableException {
    SqlNode left = null;
    for (Join join : joins) {
      if (left == null && hasCondition(join)) {
        throw new UntranslatableException("ON or USING without a join");
      }
      left = left == null ? aliased(join) : joined(left, join);
    }
    return left;
  }

  private SqlNode joined(SqlNode left, Join join) throws UntranslatableException {
    SqlNode condition = expressions.of(join.on());
    JoinConditionType conditionType =
        condition == null ? JoinConditionType.NONE : JoinConditionType.ON;
    if (!join.using().isEmpty()) {
      condition = Identifiers.list(join.using());
      conditionType = JoinConditionType.USING;
    }
    return new SqlJoin(
        ZERO,
        left,
        SqlLiteral.createBoolean(join.natural(), ZERO),
        typeOf(join).symbol(ZERO),
        aliased(join),
        conditionType.symbol(ZERO),
        condition);
  }

  private static JoinType typeOf(Join join) throws UntranslatableException {
    Set<String> words = join.words();
    boolean isOuter = join.isLeftOuter() || join.isRightOuter();
    if (words.equals(Set.of("OUTER", "APPLY"))) {
      return JoinType.LEFT;
    } else if (isOuter
        ? words.contains("INNER") || words.contains("CROSS")
        : words.contains("OUTER")) {
      throw new UntranslatableException("an unknown type of join");
    } else if (isOuter) {
      return !join.isRightOuter()
          ? JoinType.LEFT
          : join.isLeftOuter() ? JoinType.FULL : JoinType.RIGHT;
    } else if (words.contains("CROSS")) {
      return JoinType.CROSS;
    }
    return words.isEmpty() && !hasCondition(join) && !needsParentheses(join)
        ? JoinType.COMMA
        : JoinType.INNER;
  }

  /**
   * Whether the entry is a group of joins that must not see the sources before it. After a comma,
   * Calcite would leave out its parentheses, and SQLite would then join from left to right.
   */
  private static boolean needsParentheses(Join join) {
    return join.source() instanceof QueryTree.Nested group
        && group.joins().stream()
            .anyMatch(each ->
                each.isRightOuter()
                    || each.natural()
                    || !each.using().isEmpty()
                    || needsParentheses(each));
  }

  private static boolean hasCondition(Join join) {
    return join.on() != null || !join.using().isEmpty();
  }

  /** Builds a source with its alias, but without its join condition. */
  SqlNode aliased(Join join) throws UntranslatableException {
    SqlNode source = source(join);
    String alias = join.alias();
    if (join.hint() != null) {
      if (!(join.source() instanceof QueryTree.Named table) || !join.columns().isEmpty()) {
        throw new UntranslatableException("INDEXED BY for anything but a table");
      }
      return new HintedAlias(join.hint())
          .createCall(ZERO, source, Identifiers.of(alias == null ? table.name() : alias));
    } else if (alias == null) {
      return source;
    }
    List<SqlNode> operands = new ArrayList<>(List.of(source, Identifiers.of(alias)));
    operands.addAll(Identifiers.list(join.columns()));
    return SqlStdOperatorTable.AS.createCall(ZERO, operands);
  }

  private SqlNode source(Join join) throws UntranslatableException {
    if (join.source() instanceof QueryTree.Named table) {
      SqlIdentifier name = Identifiers.of(table.schema(), table.name());
      return table.arguments().isEmpty()
          ? name
          : SqlStdOperatorTable.COLLECTION_TABLE.createCall(
              ZERO, expressions.call(CallBridge.function(name), table.arguments()));
    } else if (join.source() instanceof QueryTree.Derived derived) {
      SqlNode query = queries.query(derived.query());
      return derived.lateral() || join.words().contains("APPLY")
          ? SqlStdOperatorTable.LATERAL.createCall(ZERO, query)
          : query;
    } else if (join.source() instanceof QueryTree.Nested nested) {
      return of(nested.joins());
    } else if (join.source() instanceof QueryTree.Pivot pivot) {
      return pivot(pivot);
    }
    return unpivot((QueryTree.Unpivot) join.source());
  }

  private SqlNode pivot(QueryTree.Pivot pivot) throws UntranslatableException {
    SqlNodeList values = new SqlNodeList(ZERO);
    for (Output value : pivot.values()) {
      values.add(Bridge.as(row(value.expression(), pivot.keys()), value.alias()));
    }
    return new SqlPivot(
        ZERO,
        aliased(pivot.input()),
        queries.outputs(pivot.aggregates(), false),
        Identifiers.list(pivot.keys()),
        values);
  }

  private SqlNode unpivot(QueryTree.Unpivot unpivot) throws UntranslatableException {
    SqlNodeList groups = new SqlNodeList(ZERO);
    for (QueryTree.UnpivotGroup group : unpivot.groups()) {
      requireSameSize(group.columns(), unpivot.measures());
      SqlNodeList columns = Identifiers.list(group.columns());
      groups.add(
          group.key() == null
              ? columns
              : SqlStdOperatorTable.AS.createCall(ZERO, columns, row(group.key(), unpivot.keys())));
    }
    return new SqlUnpivot(
        ZERO,
        aliased(unpivot.input()),
        unpivot.includesNulls(),
        Identifiers.list(unpivot.measures()),
        Identifiers.list(unpivot.keys()),
        groups);
  }

  private SqlNodeList row(Expression value, List<String> columns) throws UntranslatableException {
    List<Expression> values = value.form() == Form.ROW ? value.operands() : List.of(value);
    requireSameSize(values, columns);
    return expressions.list(values);
  }

  private static void requireSameSize(List<?> values, List<String> columns)
      throws InvalidStatementException {
    if (values.size() != columns.size()) {
      throw new InvalidStatementException(
          SqlState.SYNTAX_ERROR.code(),
          values.size() + " values for " + columns.size() + " columns");
    }
  }

  /** The alias of a table, followed by INDEXED BY or NOT INDEXED. */
  private static final class HintedAlias extends SqlAsOperator {
    private final QueryTree.IndexHint hint;

    HintedAlias(QueryTree.IndexHint hint) {
      this.hint = hint;
    }

    @Override
    public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
      super.unparse(writer, call, leftPrecedence, rightPrecedence);
      writer.literal(
          hint.index() == null ? "NOT INDEXED" : "INDEXED BY " + Words.name(hint.index()));
    }
  }
}
