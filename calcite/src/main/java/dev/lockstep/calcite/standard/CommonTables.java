package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;

/** Rewrites WITH clauses, and knows which of their tables are in scope meanwhile. */
final class CommonTables {
  private final Rewriter rewriter;

  /** The rewritten tables in scope, the innermost last. */
  private final List<SqlWithItem> scope = new ArrayList<>();

  CommonTables(Rewriter rewriter) {
    this.rewriter = rewriter;
  }

  /** Rewrites the tables of {@code with}, and then {@code body} in their scope. */
  SqlNode rewrite(SqlWith with, SqlNode body) throws UntranslatableException, SQLException {
    int outer = scope.size();
    for (SqlNode item : with.withList) {
      SqlWithItem table = (SqlWithItem) item;
      table.query = rewriter.rewrite(table.query);
      scope.add(table);
    }
    SqlNode query = prepend(with.withList, rewriter.rewrite(body));
    scope.subList(outer, scope.size()).clear();
    return query;
  }

  /** Brings a rewritten table of an INSERT, UPDATE, DELETE or MERGE into scope. */
  void declare(SqlWithItem table) {
    scope.add(table);
  }

  /** Puts the tables in scope before a query, so that SQLite can compile it alone. */
  SqlNode standalone(SqlNode query) {
    Map<String, SqlNode> visible = new TreeMap<>(SqlNames.ORDER);
    for (SqlWithItem table : scope) {
      if (visible.containsKey(table.name.getSimple())) {
        // Earlier tables may mean the one that is hidden now, so they cannot share its WITH.
        visible.clear();
      }
      visible.put(table.name.getSimple(), table);
    }
    return visible.isEmpty() ? query : prepend(List.copyOf(visible.values()), query);
  }

  /** SQLite allows one WITH before a query, so the tables of a translation join the given ones. */
  private static SqlNode prepend(List<SqlNode> tables, SqlNode query) {
    if (query instanceof SqlOrderBy ordered) {
      return Queries.orderedLike(ordered, prepend(tables, ordered.query));
    }
    if (query instanceof SqlWith inner && isOfTranslation(inner)) {
      List<SqlNode> all = new ArrayList<>(tables);
      all.addAll(inner.withList);
      return prepend(all, inner.body);
    }
    return new SqlWith(
        Nodes.POS, Nodes.list(tables), query instanceof SqlWith ? Nodes.all(query) : query);
  }

  private static boolean isOfTranslation(SqlWith with) {
    return ((SqlWithItem) with.withList.get(0)).name.getSimple().startsWith("lockstep_");
  }
}
