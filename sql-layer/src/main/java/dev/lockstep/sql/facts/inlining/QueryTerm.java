package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Select;
import java.util.ArrayList;
import java.util.List;

/**
 * A term of a compound query.
 *
 * @param rows one SELECT, or all rows of a VALUES clause
 * @param next the set operator after the term, or null for the last term
 */
record QueryTerm(List<Select> rows, Connector next) {
  static List<QueryTerm> allOf(QueryTree query) {
    List<QueryTerm> terms = new ArrayList<>();
    int first = 0;
    for (int i = 0; i < query.selects().size(); i++) {
      Connector next = i < query.connectors().size() ? query.connectors().get(i) : null;
      if (next != Connector.NEXT_ROW) {
        terms.add(new QueryTerm(query.selects().subList(first, i + 1), next));
        first = i + 1;
      }
    }
    return terms;
  }

  boolean isValues() {
    return rows.get(0).isValues();
  }
}
