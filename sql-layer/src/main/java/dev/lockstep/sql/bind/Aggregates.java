package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.bind.tree.WholeRow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the aggregates over the rows of one query. An aggregate belongs to the innermost query
 * whose columns it reads, so it may stand in a subquery.
 */
record Aggregates(Scope scope) {
  /** Returns an aggregate of this query in one of its expressions, or null. */
  @Nullable Bound firstIn(Bound node) {
    if (node.isAggregate() && (!readsOnlyColumns(node) || readsOwnColumn(node))) {
      return node;
    } else if (node.isSubquery()) {
      return usedBy(node).stream().filter(Bound::isAggregate).findFirst().orElse(null);
    }
    for (List<Bound> children : List.of(node.operands(), node.clauses())) {
      for (Bound child : children) {
        Bound found = firstIn(child);
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }

  /** Returns this query's aggregates, and its columns outside them, that a subquery uses. */
  List<Bound> usedBy(Bound subquery) {
    List<Bound> uses = new ArrayList<>();
    collect(subquery, uses);
    return uses;
  }

  private void collect(Bound node, List<Bound> uses) {
    if (node.meaning() instanceof Reference name ? scope.owns(name) : isOwnInSubquery(node)) {
      uses.add(node);
    } else if (node.meaning() instanceof Subquery subquery) {
      subquery.expressions().forEach(child -> collect(child, uses));
    } else {
      node.operands().forEach(child -> collect(child, uses));
      node.clauses().forEach(child -> collect(child, uses));
    }
  }

  private boolean isOwnInSubquery(Bound node) {
    return node.isAggregate()
        && readsOnlyColumns(node)
        && readsOwnColumn(node)
        && !node.contains(part -> part.meaning() instanceof Reference name && !scope.sees(name));
  }

  /** Whether columns decide where an aggregate belongs. Otherwise it belongs where it stands. */
  private static boolean readsOnlyColumns(Bound call) {
    return call.contains(part -> part.meaning() instanceof Reference)
        && !call.contains(part -> part.isSubquery() || part.meaning() instanceof WholeRow);
  }

  private boolean readsOwnColumn(Bound call) {
    return call.contains(part -> part.meaning() instanceof Reference name && scope.owns(name));
  }
}
