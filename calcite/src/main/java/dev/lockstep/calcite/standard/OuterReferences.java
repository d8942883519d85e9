package dev.lockstep.calcite.standard;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Replaces a subquery's references to the columns of enclosing queries. An unqualified name may be
 * the subquery's own column, so it counts only if {@link UnqualifiedNames} says so, or where {@link
 * Quantified} has moved it from outside.
 */
final class OuterReferences extends SqlShuttle {
  private final Function<SqlIdentifier, SqlNode> replacement;
  private final Predicate<SqlCall> kept;
  private final UnqualifiedNames unqualified;
  private final Deque<SqlSelect> scopes = new ArrayDeque<>();

  /** The call that its FILTER or OVER clause has just shown to belong to the subquery. */
  private SqlNode ownAggregate;

  private OuterReferences(
      Function<SqlIdentifier, SqlNode> replacement,
      Predicate<SqlCall> kept,
      UnqualifiedNames unqualified) {
    this.unqualified = unqualified;
    this.replacement = replacement;
    this.kept = kept;
  }

  /**
   * Returns the subquery with its references replaced, except inside those {@code kept} calls that
   * use no column of the subquery.
   */
  static SqlNode replace(
      SqlNode subquery,
      Function<SqlIdentifier, SqlNode> replacement,
      Predicate<SqlCall> kept,
      UnqualifiedNames unqualified) {
    return subquery.accept(new OuterReferences(replacement, kept, unqualified));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public SqlNode visit(SqlCall call) {
    if (call != ownAggregate && kept.test(call) && !usesOwnColumn(call)) {
      return call;
    }
    if (call.getKind() == SqlKind.FILTER || call.getKind() == SqlKind.OVER) {
      ownAggregate = call.operand(0);
    }
    SqlSelect innermost = scopes.peek();
    SqlNode replaced;
    if (ordered(call) instanceof SqlSelect select && select != innermost) {
      scopes.push(select);
      replaced = super.visit(call);
      scopes.pop();
    } else if (innermost != null && isDerivedTable(call, innermost)) {
      // A derived table does not see the FROM clause in which it stands.
      scopes.pop();
      replaced = super.visit(call);
      scopes.push(innermost);
    } else {
      replaced = super.visit(call);
    }
    return replaced;
  }

  private boolean usesOwnColumn(SqlNode node) {
    if (node instanceof SqlIdentifier name) {
      return name.isSimple() ? unqualified.isOwn(name) : !name.isStar() && !isOuter(name);
    }
    return node != null
        && !node.isA(SqlKind.QUERY)
        && Nodes.children(node).stream().anyMatch(this::usesOwnColumn);
  }

  /** Returns the query whose names an ORDER BY sees, or any other call unchanged. */
  private static SqlNode ordered(SqlCall call) {
    if (call instanceof SqlOrderBy ordered) {
      return ordered.query instanceof SqlWith with ? with.body : ordered.query;
    }
    return call;
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isDerivedTable(SqlCall call, SqlSelect select) {
    return Rewriter.expression(call).isA(SqlKind.QUERY)
        && sources(select.getFrom()).anyMatch(source -> source == call);
  }

  @Override
  public SqlNode visit(SqlIdentifier name) {
    return !name.isStar() && isOuter(name) && !isTable(name) ? replacement.apply(name) : name;
  }

  /** Whether a name stands in FROM, where {@code lockstep.nodes} is no column. */
  @SuppressWarnings("ReferenceEquality")
  private boolean isTable(SqlIdentifier name) {
    return !scopes.isEmpty()
        && sources(scopes.peek().getFrom()).anyMatch(source -> Rewriter.expression(source) == name);
  }

  private boolean isOuter(SqlIdentifier name) {
    if (name.isSimple()) {
      return unqualified.isOuter(name)
          || (!scopes.isEmpty() && scopes.stream().allMatch(Quantified::isComparison));
    }
    return scopes.stream().noneMatch(select -> hasTableOf(select, name));
  }

  /** Whether the table of a qualified name is in the FROM clause of a SELECT. */
  static boolean hasTableOf(SqlSelect select, SqlIdentifier name) {
    String table = name.names.get(name.names.size() - 2);
    return sources(select.getFrom())
        .anyMatch(source -> SqlNames.same(table, Rewriter.alias(source)));
  }

  static Stream<SqlNode> sources(SqlNode from) {
    return from instanceof SqlJoin join
        ? Stream.concat(sources(join.getLeft()), sources(join.getRight()))
        : Stream.ofNullable(from);
  }
}
