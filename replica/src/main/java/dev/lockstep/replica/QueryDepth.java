package dev.lockstep.replica;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Estimates how deeply SQLite recurses when it compiles a query. Each operator and each row of
 * VALUES counts as one level. Of several expressions in parentheses, only the deepest counts.
 * Subqueries all count, because SQLite may substitute one into another. With a window function, all
 * parentheses count, because SQLite may turn windows and rows into nested queries.
 */
final class QueryDepth {
  private static final Set<String> OPERATORS =
      Set.of(
          ("+ - * / % | & ~ < > = : and or not is isnull notnull in between like ilike glob"
                  + " regexp match collate case")
              .split(" "));

  private QueryDepth() {}

  /** The text between two parentheses, or the whole query. */
  private static final class Group {
    int levels;
    int deepestExpression;
    boolean hasQuery;
    boolean isValues;

    int depth() {
      return levels + deepestExpression;
    }

    void addQuery(int depth) {
      levels += depth;
      hasQuery = true;
    }

    void add(Group inner) {
      if (inner.hasQuery) {
        addQuery(1 + inner.depth());
      } else {
        deepestExpression = Math.max(deepestExpression, 1 + inner.depth());
      }
    }
  }

  /** Returns the estimate, or the greatest integer if a parenthesis is not closed. */
  static int of(Words words) {
    boolean hasWindow = IntStream.range(0, words.size()).anyMatch(i -> words.are(i, "OVER"));
    Deque<Group> outer = new ArrayDeque<>();
    Group group = new Group();
    for (int i = 0; i < words.size(); i++) {
      if (words.isSymbol(i, '(')) {
        outer.push(group);
        group = new Group();
        group.hasQuery = hasWindow;
      } else if (words.isSymbol(i, ')') && !outer.isEmpty()) {
        outer.peek().add(group);
        group = outer.pop();
      } else if (words.isOneOf(i, "SELECT", "VALUES")) {
        group.addQuery(1);
        group.isValues = words.are(i, "VALUES");
      } else if (group.isValues && words.isSymbol(i, ',')) {
        group.levels++;
      } else if (OPERATORS.contains(SqlNames.lower(words.unquoted(i)))) {
        group.levels++;
      }
    }
    return outer.isEmpty() ? group.depth() : Integer.MAX_VALUE;
  }
}
