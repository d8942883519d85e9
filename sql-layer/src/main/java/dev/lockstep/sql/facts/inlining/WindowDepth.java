package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses statements that would crash SQLite's compiler. In a SELECT with a window function, the
 * compiler recurses once for each row of VALUES that a subquery among the results or sort keys
 * reads. Too many rows overflow the native stack, which ends the process.
 */
final class WindowDepth extends TreeWalker<RuntimeException> {
  /** The most rows that fit safely in a stack of 1 MiB, the JVM's default. */
  static final int ROWS_MAX = 10_000;

  /** The names in all FROM clauses, in lower case. */
  private final Set<String> sources = new HashSet<>();

  private final Deque<String> unvisitedSources = new ArrayDeque<>();

  /** The rows of all VALUES clauses together, because a row of one clause may read another. */
  private long rows;

  private boolean hasSubqueryBesideWindow;

  private WindowDepth(StatementTree tree) {
    statement(tree);
  }

  static void check(StatementTree tree, StoredSources stored)
      throws StatementException, SQLException {
    if (overflows(tree, stored)) {
      throw Refusal.of(
          SqlState.STATEMENT_TOO_COMPLEX,
          "VALUES may have at most "
              + ROWS_MAX
              + " rows in all, views included, if a SELECT computes both a window function and a"
              + " subquery; move the subquery into FROM");
    }
  }

  /** Whether the statement overflows the stack, or makes a stored view or trigger do so. */
  private static boolean overflows(StatementTree tree, StoredSources stored) throws SQLException {
    WindowDepth own = new WindowDepth(tree);
    if (own.hasSubqueryBesideWindow) {
      return own.withViews(stored).rows > ROWS_MAX;
    }
    return tree instanceof Definition.CreateView view
        && own.withViews(stored).rows > ROWS_MAX
        && isReadBesideWindow(SqlNames.lower(view.head().name().name()), stored);
  }

  private static boolean isReadBesideWindow(String view, StoredSources stored) throws SQLException {
    return stored.viewsAndTriggers().stream()
        .map(definition -> new WindowDepth(SqlParser.tryParse(definition.sql())))
        .anyMatch(reader ->
            reader.hasSubqueryBesideWindow && reader.withViews(stored).sources.contains(view));
  }

  /** Also visits the views that the statement reads, directly or through other views. */
  private WindowDepth withViews(StoredSources stored) {
    while (!unvisitedSources.isEmpty()) {
      if (stored.parseView(unvisitedSources.pop()) instanceof Definition.CreateView view) {
        query(view.query());
      }
    }
    return this;
  }

  @Override
  public void statement(StatementTree tree) {
    // SQLite also builds a SELECT for UPDATE … FROM, and for UPDATE or DELETE with ORDER BY.
    if (tree instanceof StatementTree.SearchedChange change) {
      addSource(change.target().table());
      inspect(change.assignments().stream().map(StatementTree.Assignment::value), change.orderBy());
      inspect(Stream.ofNullable(change.where()), List.of());
    }
    super.statement(tree);
  }

  @Override
  public void query(QueryTree query) {
    int remaining = query.selects().size();
    for (Select select : query.selects()) {
      rows += select.isValues() ? 1 : 0;
      inspect(
          select.outputs().stream().map(QueryTree.Output::expression),
          --remaining == 0 ? query.orderBy() : List.of());
      // A row in the list after IN becomes a SELECT too.
      inspect(Stream.ofNullable(select.where()), List.of());
    }
    super.query(query);
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (join.source() instanceof QueryTree.Named named) {
      addSource(named.name());
    }
    super.join(join);
  }

  private void addSource(String name) {
    if (sources.add(SqlNames.lower(name))) {
      unvisitedSources.push(name);
    }
  }

  private void inspect(Stream<Expression> results, List<Expression> sortKeys) {
    List<Expression> all = Stream.concat(results, sortKeys.stream()).toList();
    hasSubqueryBesideWindow |=
        all.stream().anyMatch(each -> each.contains(Inlining::isWindowCall))
            && all.stream().anyMatch(each -> each.contains(part -> part.query() != null));
  }
}
