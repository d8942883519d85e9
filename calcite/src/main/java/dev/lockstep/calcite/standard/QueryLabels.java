package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;

/**
 * Finds the labels of a query's columns. SQLite tells them if it can compile the query alone. If
 * the query refers to an enclosing query or to the row of a trigger, they are read off its select
 * list.
 */
final class QueryLabels {
  private final Rewriter rewriter;

  QueryLabels(Rewriter rewriter) {
    this.rewriter = rewriter;
  }

  List<String> of(SqlNode query) throws UntranslatableException, SQLException {
    try {
      return rewriter.columns(query);
    } catch (InvalidStatementException e) {
      List<String> labels = new ArrayList<>();
      if (!e.sqlState().equals(SqlState.UNDEFINED_COLUMN.code()) || !addQuery(query, labels)) {
        throw e;
      }
      return labels;
    }
  }

  /** Adds the labels of a query, and returns whether all are known. */
  private boolean addQuery(SqlNode query, List<String> labels)
      throws UntranslatableException, SQLException {
    if (query instanceof SqlWith with) {
      if (with.body instanceof SqlSelect body
          && body.getSelectList().stream().noneMatch(Rewriter::isStar)) {
        return addQuery(body, labels);
      }
      // A star may read a table of this WITH clause, so SQLite must see the whole query.
      labels.addAll(rewriter.columns(query));
      return true;
    }
    if (!(query instanceof SqlSelect select)) {
      return (query instanceof SqlOrderBy || query.isA(SqlKind.SET_QUERY))
          && addQuery(((SqlCall) query).operand(0), labels);
    }
    for (SqlNode item : select.getSelectList()) {
      if (!Rewriter.isStar(item)) {
        labels.add(Objects.requireNonNullElseGet(Rewriter.alias(item), () -> rewriter.write(item)));
      } else if (select.getFrom() == null
          || !Rewriter.expression(select.getFrom()).isA(SqlKind.QUERY)) {
        labels.addAll(rewriter.columns(Nodes.select(Nodes.list(item), select.getFrom(), null)));
      } else if (!addQuery(Rewriter.expression(select.getFrom()), labels)) {
        return false;
      }
    }
    return true;
  }
}
