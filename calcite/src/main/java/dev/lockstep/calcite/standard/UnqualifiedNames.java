package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;

/**
 * Finds out whether the unqualified names in subqueries mean their own columns or those of an
 * enclosing query. Names in derived tables, in queries with WITH, and beside correlated sources
 * stay undecided.
 */
final class UnqualifiedNames {
  private final Rewriter rewriter;
  private final Set<SqlNode> outer = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<SqlNode> own = Collections.newSetFromMap(new IdentityHashMap<>());

  UnqualifiedNames(Rewriter rewriter) {
    this.rewriter = rewriter;
  }

  boolean isOuter(SqlIdentifier name) {
    return outer.contains(name);
  }

  boolean isOwn(SqlIdentifier name) {
    return own.contains(name);
  }

  /** Decides the names in an expression of the enclosing query, which may be null. */
  void resolve(SqlNode expression) throws UntranslatableException, SQLException {
    Set<String> columns = new TreeSet<>(SqlNames.ORDER);
    names(expression).forEach(name -> columns.add(name.getSimple()));
    for (String column : columns) {
      search(expression, column);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private void search(SqlNode node, String column) throws UntranslatableException, SQLException {
    if (node == null || node instanceof SqlWith) {
      return;
    }
    if (node instanceof SqlIdentifier) {
      outer.addAll(mentions(node, column));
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
    if (mentions(select, column).isEmpty() && mentions(order, column).isEmpty()) {
      return;
    }
    for (SqlNode source : OuterReferences.sources(select.getFrom()).toList()) {
      if (canSelect(Nodes.name(column), source)) {
        own.addAll(mentions(select.getSelectList(), column));
        own.addAll(mentions(select.getHaving(), column));
        return;
      }
      if (!canSelect(Nodes.star(), source)) {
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
        .anyMatch(item ->
            !(item instanceof SqlIdentifier) && SqlNames.same(column, Rewriter.alias(item)));
  }

  private static List<SqlIdentifier> mentions(SqlNode node, String column) {
    return names(node).filter(name -> SqlNames.same(column, name.getSimple())).toList();
  }

  private static Stream<SqlIdentifier> names(SqlNode node) {
    return node instanceof SqlIdentifier name
        ? Stream.of(name).filter(SqlIdentifier::isSimple)
        : Nodes.children(node).stream().flatMap(UnqualifiedNames::names);
  }
}
