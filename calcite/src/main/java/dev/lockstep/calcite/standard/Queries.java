package dev.lockstep.calcite.standard;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;

/** Helpers for copying and wrapping queries. */
final class Queries {
  /** The name of the common table expression in which translations wrap a query. */
  static final String INNER = "lockstep_rows";

  private Queries() {}

  /** Copies a SELECT with a new select list, dropping DISTINCT and QUALIFY. */
  static SqlSelect copy(SqlSelect select, SqlNodeList items) {
    return copy(select, items, select.getGroup(), select.getHaving());
  }

  static SqlSelect copy(SqlSelect select, SqlNodeList items, SqlNodeList group, SqlNode having) {
    return new SqlSelect(
        Nodes.POS,
        SqlNodeList.EMPTY,
        items,
        select.getFrom(),
        select.getWhere(),
        group,
        having,
        select.getWindowList(),
        null,
        null,
        null,
        null,
        SqlNodeList.EMPTY);
  }

  /**
   * Returns {@code count} internal column names, such as {@code lockstep_c1} and {@code
   * lockstep_c2}.
   */
  static List<String> names(String letter, int count) {
    List<String> names = new ArrayList<>(count);
    for (int i = 1; i <= count; i++) {
      names.add("lockstep_" + letter + i);
    }
    return names;
  }

  /** Returns a select list with {@code column AS label} for each column. */
  static SqlNodeList labelled(List<String> columns, List<String> labels) {
    List<SqlNode> items = new ArrayList<>(labels.size());
    for (int i = 0; i < labels.size(); i++) {
      items.add(Nodes.as(Nodes.name(columns.get(i)), labels.get(i)));
    }
    return Nodes.list(items);
  }

  /**
   * Wraps a query in a SELECT if needed: SQLite accepts only plain SELECTs as members of a UNION.
   */
  static SqlNode member(SqlNode query) {
    return query instanceof SqlSelect ? query : Nodes.all(query);
  }

  /** Gives a query the ORDER BY, OFFSET and FETCH clauses of {@code model}. */
  static SqlOrderBy orderedLike(SqlOrderBy model, SqlNode query) {
    return new SqlOrderBy(Nodes.POS, query, model.orderList, model.offset, model.fetch);
  }
}
