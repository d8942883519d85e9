package dev.lockstep.calcite.standard;

import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Replaces a subquery's references to the columns of enclosing queries. An unqualified name may be
 * the subquery's own column, so it counts only where {@link Quantified} has moved it from outside.
 */
final class OuterReferences extends SqlShuttle {
  private final Function<SqlIdentifier, SqlNode> replacement;
  private final Deque<SqlSelect> scopes = new ArrayDeque<>();

  private OuterReferences(Function<SqlIdentifier, SqlNode> replacement) {
    this.replacement = replacement;
  }

  static SqlNode replace(SqlNode subquery, Function<SqlIdentifier, SqlNode> replacement) {
    return subquery.accept(new OuterReferences(replacement));
  }

  @Override
  public SqlNode visit(SqlCall call) {
    SqlNode query = call instanceof SqlOrderBy ordered ? ordered.query : call;
    if (!(query instanceof SqlSelect select)) {
      return super.visit(call);
    }
    scopes.push(select);
    SqlNode replaced = super.visit(call);
    scopes.pop();
    return replaced;
  }

  @Override
  public SqlNode visit(SqlIdentifier name) {
    return !name.isStar() && isOuter(name) ? replacement.apply(name) : name;
  }

  private boolean isOuter(SqlIdentifier name) {
    if (name.isSimple()) {
      return !scopes.isEmpty() && scopes.stream().allMatch(Quantified::isComparison);
    }
    String table = name.names.get(name.names.size() - 2);
    return scopes.stream().noneMatch(select -> defines(select.getFrom(), table));
  }

  private static boolean defines(SqlNode from, String table) {
    if (from instanceof SqlJoin join) {
      return defines(join.getLeft(), table) || defines(join.getRight(), table);
    }
    return from != null && SqlNames.same(table, Rewriter.alias(from));
  }
}
