package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Refuses nested compound queries that would overflow the native stack, which ends the process.
 * SQLite's compiler recurses from a compound's last term to its first. It limits each compound to
 * 500 terms, but the compounds that a term reads add to the depth, which is estimated here in
 * bytes. A list of rows with a window function is compiled as a UNION ALL too, without any limit.
 */
final class CompoundDepth extends TreeWalker<RuntimeException> {
  /** The stack that terms may take: 1 MiB, the JVM's default, less room for everything else. */
  private static final int STACK_BYTES_MAX = 910_000;

  private static final int UNION_ALL_BYTES = 1_400;

  private static final int EXCEPT_OR_INTERSECT_BYTES = 1_700;

  /** A text with no more tokens cannot reach the limit by itself: a term takes at least three. */
  static final int HARMLESS_TOKENS = 3 * (STACK_BYTES_MAX / EXCEPT_OR_INTERSECT_BYTES);

  private final StoredSources stored;

  /** The depth of each view and common table, by its name in lower case. */
  private final Map<String, Long> depths = new HashMap<>();

  /** The depth of what has been visited of the current query. */
  private long depth;

  /** The calls of window functions visited so far, without those of finished subqueries. */
  private int windowCalls;

  private CompoundDepth(StoredSources stored) {
    this.stored = stored;
  }

  static void check(StatementTree tree, StoredSources stored) throws StatementException {
    CompoundDepth walker = new CompoundDepth(stored);
    walker.statement(tree);
    if (walker.depth > STACK_BYTES_MAX) {
      throw Refusal.of(
          SqlState.STATEMENT_TOO_COMPLEX,
          "too many terms in compound SELECT, counting those of its subqueries and views,"
              + " and the rows of a list with a window function");
    }
  }

  @Override
  public void query(QueryTree query) {
    include(depthOf(query));
  }

  @Override
  public void expression(Expression node) {
    int earlierCalls = windowCalls;
    windowCalls += Inlining.isWindowCall(node) ? 1 : 0;
    long earlierDepth = depth;
    depth = 0;
    super.expression(node);
    if (windowCalls > earlierCalls && ValuesDepth.isRowInList(node)) {
      depth += (node.operands().size() - 1L) * UNION_ALL_BYTES;
    }
    include(earlierDepth);
  }

  @Override
  protected void target(StatementTree.Target target) {
    define(target.with());
    includeSource(target.table());
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (join.source() instanceof QueryTree.Named named) {
      includeSource(named.name());
    }
    super.join(join);
  }

  private long depthOf(QueryTree query) {
    define(query.with());
    long outerDepth = depth;
    int outerCalls = windowCalls;
    depth = 0;
    for (QueryTerm term : QueryTerm.allOf(query)) {
      term.rows().forEach(this::select);
      if (term.isValues() && windowCalls > outerCalls) {
        depth += (long) term.rows().size() * UNION_ALL_BYTES;
      }
      windowCalls = outerCalls;
      depth += term.next() == null ? 0 : bytesOf(term.next());
    }
    query.orderBy().forEach(this::expression);
    query.limits().forEach(this::expression);
    long ownDepth = depth;
    depth = outerDepth;
    windowCalls = outerCalls;
    return ownDepth;
  }

  /** A plain UNION does not count, because a chain of them takes far less stack. */
  private static int bytesOf(Connector operator) {
    return switch (operator) {
      case NEXT_ROW, UNION -> 0;
      case UNION_ALL -> UNION_ALL_BYTES;
      case INTERSECT, INTERSECT_ALL, EXCEPT, EXCEPT_ALL -> EXCEPT_OR_INTERSECT_BYTES;
    };
  }

  private void define(List<QueryTree.CommonTable> tables) {
    for (QueryTree.CommonTable table : tables) {
      // A view of the same name stays visible outside the WITH clause, so the deeper one counts.
      long hidden = depthOfSource(table.name());
      depths.put(SqlNames.lower(table.name()), Math.max(hidden, depthOf(table.query())));
    }
  }

  private void includeSource(String name) {
    include(depthOfSource(name));
  }

  private long depthOfSource(String name) {
    String key = SqlNames.lower(name);
    if (depths.putIfAbsent(key, 0L) == null
        && stored.parseView(name) instanceof Definition.CreateView view) {
      depths.put(key, depthOf(view.query()));
    }
    return depths.get(key);
  }

  private void include(long nestedDepth) {
    depth = Math.max(depth, nestedDepth);
  }
}
