package dev.lockstep.calcite.standard;

import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.AggregateNames;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Translates GROUPING SETS, ROLLUP and CUBE to a UNION ALL of one SELECT per grouping set. Columns
 * that a set does not group by are NULL in its SELECT. HAVING without GROUP BY counts as one empty
 * set.
 */
final class GroupingSets {
  /** The maximum number of grouping sets, which is SQLite's limit on the SELECTs in a UNION. */
  private static final int SETS_MAX = 500;

  private final Rewriter rewriter;
  private final SqlSelect select;
  private final Set<String> columns;
  private final UnqualifiedNames unqualified;

  GroupingSets(Rewriter rewriter, SqlSelect select) throws SQLException {
    this.rewriter = rewriter;
    this.select = select;
    this.unqualified = new UnqualifiedNames(rewriter);
    this.columns = rewriter.sourceColumns(select);
  }

  static boolean areIn(SqlNodeList group) {
    return group != null
        && group.stream().anyMatch(item -> isSet(item) || item.getKind() == SqlKind.ROW);
  }

  private static boolean isSet(SqlNode item) {
    return switch (item.getKind()) {
      case ROLLUP, CUBE, GROUPING_SETS -> true;
      default -> false;
    };
  }

  /**
   * Builds one SELECT for each grouping set, and joins them with UNION ALL.
   *
   * @param items the selected expressions, without aliases
   * @return a query that selects {@code items} and an extra {@code count(*)}, which makes SQLite
   *     treat each SELECT as an aggregate query
   */
  SqlNode expand(List<SqlNode> items) throws UntranslatableException, SQLException {
    for (SqlNode item : items) {
      unqualified.resolve(item);
    }
    unqualified.resolve(select.getHaving());
    List<List<SqlNode>> sets = List.of(List.of());
    if (select.getGroup() != null) {
      for (SqlNode item : select.getGroup()) {
        sets = product(sets, sets(item));
      }
    }
    List<SqlNode> all = new ArrayList<>();
    sets.forEach(all::addAll);
    SqlNode union = null;
    for (List<SqlNode> set : sets) {
      SqlNode branch = branch(items, set, all);
      union =
          union == null
              ? branch
              : SqlStdOperatorTable.UNION_ALL.createCall(Nodes.POS, union, branch);
    }
    return union;
  }

  private SqlNode branch(List<SqlNode> items, List<SqlNode> set, List<SqlNode> all)
      throws UntranslatableException {
    Substitution substitution = new Substitution(set, all);
    List<SqlNode> columns = new ArrayList<>();
    for (SqlNode item : items) {
      columns.add(substitution.in(item));
    }
    columns.add(Nodes.call("count", Nodes.star()));
    SqlNode having = select.getHaving() == null ? null : substitution.in(select.getHaving());
    return Queries.copy(
        select, Nodes.list(columns), set.isEmpty() ? null : Nodes.list(set), having);
  }

  private List<List<SqlNode>> sets(SqlNode item) throws UntranslatableException {
    if (!isSet(item)) {
      return List.of(members(item));
    }
    List<SqlNode> operands = ((SqlCall) item).getOperandList();
    List<List<SqlNode>> sets = new ArrayList<>();
    switch (item.getKind()) {
      case ROLLUP -> {
        for (int length = operands.size(); length >= 0; length--) {
          sets.add(members(operands.subList(0, length)));
        }
      }
      case CUBE -> {
        if (operands.size() > 8) {
          throw tooMany();
        }
        for (int mask = (1 << operands.size()) - 1; mask >= 0; mask--) {
          List<SqlNode> chosen = new ArrayList<>();
          for (int i = 0; i < operands.size(); i++) {
            if ((mask & (1 << (operands.size() - 1 - i))) != 0) {
              chosen.addAll(members(operands.get(i)));
            }
          }
          sets.add(chosen);
        }
      }
      default -> {
        for (SqlNode operand : operands) {
          sets.addAll(sets(operand));
        }
      }
    }
    return sets;
  }

  private List<SqlNode> members(List<SqlNode> items) throws UntranslatableException {
    List<SqlNode> members = new ArrayList<>();
    for (SqlNode item : items) {
      members.addAll(members(item));
    }
    return members;
  }

  /**
   * Returns the expressions of a GROUP BY item: two for {@code (a, b)}, none for {@code ()}, and
   * the select item at that position for a number.
   */
  private List<SqlNode> members(SqlNode item) throws UntranslatableException {

    if (item.getKind() == SqlKind.ROW) {
      return members(((SqlCall) item).getOperandList());
    }
    int ordinal = OrderItem.ordinal(item);
    if (ordinal > select.getSelectList().size()) {
      throw new UntranslatableException("GROUP BY " + ordinal);
    }
    if (ordinal > 0) {
      return List.of(
          OrderItem.with(item, Rewriter.expression(select.getSelectList().get(ordinal - 1))));
    }
    return List.of(withoutAlias(item));
  }

  /** Returns the selected expression if the item is its alias and no column, or else the item. */
  private SqlNode withoutAlias(SqlNode item) {
    if (item instanceof SqlIdentifier identifier
        && identifier.isSimple()
        && !columns.contains(identifier.getSimple())) {
      for (SqlNode selected : select.getSelectList()) {
        SqlNode expression = Rewriter.expression(selected);
        if (SqlNames.same(identifier.getSimple(), Rewriter.alias(selected))
            && !(expression instanceof SqlIdentifier)) {
          return expression;
        }
      }
    }
    return item;
  }

  private static List<List<SqlNode>> product(List<List<SqlNode>> left, List<List<SqlNode>> right)
      throws UntranslatableException {
    List<List<SqlNode>> product = new ArrayList<>();
    for (List<SqlNode> first : left) {
      for (List<SqlNode> second : right) {
        List<SqlNode> both = new ArrayList<>(first);
        both.addAll(second);
        product.add(both);
      }
    }
    if (product.size() > SETS_MAX) {
      throw tooMany();
    }
    return product;
  }

  private static UntranslatableException tooMany() {
    return new UntranslatableException("more than " + SETS_MAX + " grouping sets");
  }

  /**
   * Rewrites an expression for the SELECT of one grouping set. Columns that this set does not group
   * by become NULL, and GROUPING() calls become constants.
   */
  private final class Substitution extends SqlShuttle {
    private final List<SqlNode> set;
    private final List<SqlNode> all;
    private String unknown;
    private boolean hasWindow;

    Substitution(List<SqlNode> set, List<SqlNode> all) {
      this.set = set;
      this.all = all;
    }

    SqlNode in(SqlNode expression) throws UntranslatableException {
      SqlNode result = expression.accept(this);
      if (hasWindow) {
        throw new UntranslatableException("windows over grouping sets");
      } else if (unknown != null) {
        String reason = unknown + " is not grouped by";
        // In SQLite's mode, the reason is added to the error with which SQLite rejected the query.
        throw rewriter.schema().convertsValues()
            ? new InvalidStatementException(SqlState.GROUPING_ERROR.code(), reason)
            : new UntranslatableException(reason);
      }
      return result;
    }

    @Override
    public SqlNode visit(SqlIdentifier identifier) {
      if (contains(set, identifier) || isClock(identifier)) {
        return identifier;
      }
      if (!contains(all, identifier)) {
        if (isOuter(identifier)) {
          return identifier;
        }
        unknown = identifier.toString();
      }
      return Nodes.nothing();
    }

    /** Whether a column belongs to an enclosing query, and so is the same in all groups. */
    private boolean isOuter(SqlIdentifier column) {
      // Only in the standard mode has the binder made sure that an unqualified name exists.
      return column.isSimple()
          ? rewriter.schema().convertsValues()
              && !columns.isEmpty()
              && !columns.contains(column.getSimple())
          : !OuterReferences.hasTableOf(select, column);
    }

    private static boolean isClock(SqlIdentifier identifier) {
      return identifier.isSimple()
          && SqlNames.upper(identifier.getSimple()).matches("CURRENT_(DATE|TIME|TIMESTAMP)");
    }

    @Override
    public SqlNode visit(SqlCall call) {
      String function = call.getOperator().getName();
      if (SqlNames.same(function, "GROUPING") || SqlNames.same(function, "GROUPING_ID")) {
        long bits = 0;
        for (SqlNode operand : call.getOperandList()) {
          SqlNode key = withoutAlias(operand);
          if (!contains(all, key)) {
            unknown = rewriter.write(operand);
          }
          bits = bits * 2 + (contains(set, key) ? 0 : 1);
        }
        return Nodes.number(bits);
      }
      if (call.getKind() == SqlKind.OVER) {
        hasWindow = true;
        return call;
      }
      if (contains(set, call) || isAggregate(call)) {
        return call;
      }
      if (contains(all, call)) {
        return Nodes.nothing();
      }
      return call.isA(SqlKind.QUERY)
          ? OuterReferences.replace(call, this::inSubquery, GroupingSets::isAggregate, unqualified)
          : super.visit(call);
    }

    private SqlNode inSubquery(SqlIdentifier column) {
      boolean isOwn = column.isSimple() || OuterReferences.hasTableOf(select, column);
      return isOwn && contains(all, column) && !contains(set, column) ? Nodes.nothing() : column;
    }

    private boolean contains(List<SqlNode> expressions, SqlNode wanted) {
      return expressions.stream().anyMatch(each -> isSame(each, wanted) || isKeyOf(each, wanted));
    }

    /**
     * Whether the standard mode groups by a key in place of a value, as by a CITEXT's lower case.
     */
    private boolean isKeyOf(SqlNode key, SqlNode value) {
      return key instanceof SqlCall call
          && EqualityKeys.FUNCTIONS.contains(SqlNames.lower(call.getOperator().getName()))
          && isSame(call.operand(0), value);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isSame(SqlNode left, SqlNode right) {
      if (left instanceof SqlIdentifier first && right instanceof SqlIdentifier second) {
        int length = Math.min(first.names.size(), second.names.size());
        for (int i = 1; i <= length; i++) {
          if (!SqlNames.same(
              first.names.get(first.names.size() - i), second.names.get(second.names.size() - i))) {
            return false;
          }
        }
        return true;
      }
      if (left == null || right == null || left.getKind() != right.getKind()) {
        return left == right;
      }
      if (left instanceof SqlCall first
          && right instanceof SqlCall second
          && !SqlNames.same(first.getOperator().getName(), second.getOperator().getName())) {
        return false;
      }
      List<SqlNode> these = Nodes.children(left);
      List<SqlNode> those = Nodes.children(right);
      if (these.isEmpty() || left.isA(SqlKind.QUERY)) {
        return Objects.equals(Casts.textOf(left), Casts.textOf(right))
            && SqlNames.same(rewriter.write(left), rewriter.write(right));
      }
      return these.size() == those.size()
          && IntStream.range(0, these.size()).allMatch(i -> isSame(these.get(i), those.get(i)));
    }
  }

  /** Whether an expression contains an aggregate call outside subqueries and window functions. */
  static boolean hasAggregate(SqlNode expression) {
    if (expression instanceof SqlNodeList list) {
      return list.stream().anyMatch(GroupingSets::hasAggregate);
    }
    if (!(expression instanceof SqlCall call) || call.isA(SqlKind.QUERY)) {
      return false;
    }
    return call.getKind() != SqlKind.OVER
        && (isAggregate(call)
            || call.getOperandList().stream().anyMatch(GroupingSets::hasAggregate));
  }

  /** Whether the call is to an aggregate function. */
  static boolean isAggregate(SqlCall call) {
    if (call.getKind() == SqlKind.FILTER || call.getKind() == SqlKind.WITHIN_GROUP) {
      return true;
    }
    String name = SqlNames.lower(call.getOperator().getName());
    boolean scalar = (name.equals("min") || name.equals("max")) && call.operandCount() > 1;
    return AggregateNames.contains(name) && !scalar;
  }
}
