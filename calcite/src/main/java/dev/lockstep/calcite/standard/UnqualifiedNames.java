package dev.lockstep.calcite.standard;

import dev.lockstep.sql.standard.InvalidStatementException;
import dev.lockstep.sql.standard.UntranslatableException;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;

/** Finds the unqualified names by which subqueries refer to a column of the enclosing query. */
final class UnqualifiedNames {
  private final Rewriter rewriter;
  private final Set<SqlNode> found = Collections.newSetFromMap(new IdentityHashMap<>());

  UnqualifiedNames(Rewriter rewriter) {
    this.rewriter = rewriter;
  }

  /** Whether a search has found this very node. */
  boolean isOuter(SqlIdentifier name) {
    return found.contains(name);
  }

  /** Searches an expression for a column. Passes over derived tables and queries with WITH. */
  void search(SqlNode node, String column) throws UntranslatableException, SQLException {
    if (!mentions(node, column) || node instanceof SqlWith) {
      return;
    }
    if (node instanceof SqlIdentifier) {
      found.add(node);
    } else if (node instanceof SqlOrderBy ordered && ordered.query instanceof SqlSelect select) {
      searchSelect(select, ordered.orderList, column);
    } else if (node instanceof SqlOrderBy ordered) {
      search(ordered.query, column);
    } else if (node instanceof SqlSelect select) {
      searchSelect(select, null, column);
    } else if (Rewriter.expression(node) != node) {
      search(Rewriter.expression(node), column);
    } else {
      for (SqlNode child : Nodes.children(node)) {
        search(child, column);
      }
    }
  }

  private void searchSelect(SqlSelect select, SqlNode order, String column)
      throws UntranslatableException, SQLException {
    for (SqlNode source : OuterReferences.sources(select.getFrom()).toList()) {
      if (!canSelect(Nodes.star(), source) || canSelect(Nodes.name(column), source)) {
        return;
      }
    }
    search(select.getSelectList(), column);
    // In the other clauses, SQLite prefers an alias to a column of an enclosing query.
    if (!hasAlias(select.getSelectList(), column)) {
      searchJoins(select.getFrom(), column);
      search(select.getWhere(), column);
      search(select.getHaving(), column);
      search(order, column);
    }
  }

  private void searchJoins(SqlNode from, String column)
      throws UntranslatableException, SQLException {
    if (from instanceof SqlJoin join) {
      searchJoins(join.getLeft(), column);
      search(join.getCondition(), column);
    }
  }

  private boolean canSelect(SqlNode item, SqlNode source)
      throws UntranslatableException, SQLException {
    try {
      rewriter.columns(Nodes.select(Nodes.list(item), source, null));
      return true;
    } catch (InvalidStatementException e) {
      return false;
    }
  }

  private static boolean hasAlias(List<SqlNode> items, String column) {
    return items.stream()
        .anyMatch(
            item ->
                !(item instanceof SqlIdentifier) && SqlNames.same(column, Rewriter.alias(item)));
  }

  private static boolean mentions(SqlNode node, String column) {
    return node instanceof SqlIdentifier name
        ? name.isSimple() && SqlNames.same(column, name.getSimple())
        : Nodes.children(node).stream().anyMatch(child -> mentions(child, column));
  }
}
