package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the cheapest order for the nested loops of an inner join, by dynamic programming over the
 * sets of its tables. It never forms a product of tables that no equality connects.
 */
final class JoinOrder {
  /** What a search in a b-tree costs, in rows of a scan. */
  private static final double SEARCH_COST = 4;

  /** The loops over some tables, with the number of rows that they yield. */
  private record Plan(List<JoinedTable> order, double rows, double cost) {
    Plan cheaper(Plan other) {
      return other.cost < cost ? other : this;
    }
  }

  /** A table, the share of its rows that pass its filters, and its equalities with others. */
  private record Node(JoinedTable table, double share, List<Conditions.Equality> equalities) {
    /** Returns the columns that equal a column of the plan's tables. */
    Set<String> keyAfter(Plan plan) {
      Set<String> key = new HashSet<>();
      for (Conditions.Equality each : equalities) {
        if (plan.order().stream().anyMatch(t -> Conditions.isColumnOf(t.source(), each.value()))) {
          key.add(each.name());
        }
      }
      return key;
    }

    Plan first() {
      return new Plan(List.of(table), table.rows() * share, table.rows());
    }

    Plan after(Plan plan, Set<String> key) {
      double found = plan.rows() * table.rowsWith(key);
      // SQLite builds a missing index for the statement.
      double indexed = table.hasIndexOn(key) ? 0 : table.rows();
      return new Plan(
          Stream.concat(plan.order().stream(), Stream.of(table)).toList(),
          found * share,
          plan.cost() + SEARCH_COST * (plan.rows() + found + indexed));
    }
  }

  private JoinOrder() {}

  /** Returns the tables in their best order, or none unless equalities connect them all. */
  static List<JoinedTable> of(List<JoinedTable> tables, Conditions conditions)
      throws StatementException {
    List<Node> nodes = new ArrayList<>();
    // A set of tables is a number with a bit for each.
    Map<Integer, Plan> bestBySet = new HashMap<>();
    for (JoinedTable table : tables) {
      Node node =
          new Node(table, shareOf(table, conditions), conditions.equalitiesOf(table.source()));
      bestBySet.put(1 << nodes.size(), node.first());
      nodes.add(node);
    }
    int all = (1 << nodes.size()) - 1;
    for (int set = 1; set < all; set++) {
      Plan plan = bestBySet.get(set);
      for (int i = 0; plan != null && i < nodes.size(); i++) {
        Set<String> key = (set >> i & 1) == 0 ? nodes.get(i).keyAfter(plan) : Set.of();
        if (!key.isEmpty()) {
          bestBySet.merge(set | 1 << i, nodes.get(i).after(plan, key), Plan::cheaper);
        }
      }
    }
    Plan best = bestBySet.get(all);
    return best == null ? List.of() : best.order();
  }

  private static double shareOf(JoinedTable table, Conditions conditions)
      throws StatementException {
    double share = table.shareOf(table.filtersIn(conditions));
    for (Bound condition : conditions.all()) {
      share *= table.shareImpliedBy(condition);
    }
    return share;
  }
}
