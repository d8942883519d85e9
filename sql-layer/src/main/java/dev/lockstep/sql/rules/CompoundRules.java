package dev.lockstep.sql.rules;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Refuses nested compound queries that would overflow the native stack, which ends the process.
 * SQLite's compiler recurses from a compound's last term to its first. It limits each compound to
 * 500 terms, but the compounds that a term reads add to the depth, which is estimated here in
 * bytes. A list of rows with a window function is compiled as a UNION ALL too, without any limit.
 */
public final class CompoundRules {
  /** The stack that terms may take: 1 MiB, the JVM's default, less room for everything else. */
  private static final int STACK_BYTES_MAX = 910_000;

  private static final int UNION_ALL_BYTES = 1_400;
  private static final int EXCEPT_OR_INTERSECT_BYTES = 1_700;

  /** Bounds this class's own recursion. Views that are nested deeper are not counted. */
  private static final int NESTED_VIEWS_MAX = 500;

  /** What has been read of the statement, or of one pair of parentheses. */
  private static final class Level {
    int depth;

    /** The start of the current list item. In a WITH clause, that is a common table's name. */
    String item = "";

    boolean isCommonTable;

    /** Whether this is a VALUES clause or the list after IN. */
    boolean isRowList;

    boolean isQuery;
    boolean hasWindow;
    int uncountedRows;

    void addNested(Level inner) {
      depth = Math.max(depth, inner.depth);
      hasWindow |= inner.hasWindow && !inner.isQuery;
      uncountedRows += isRowList ? 1 : 0;
      if (isRowList && hasWindow) {
        depth += uncountedRows * UNION_ALL_BYTES;
        uncountedRows = 0;
      }
    }

    void beginQuery(boolean isValues) {
      isQuery = true;
      isRowList = isValues;
      hasWindow = false;
      uncountedRows = 0;
    }
  }

  private final StoredQueries stored;

  /** The depth of each view and common table, by its name in lower case. */
  private final Map<String, Integer> depths = new HashMap<>();

  private CompoundRules(StoredQueries stored) {
    this.stored = stored;
  }

  public static void check(StatementShape shape, Connection connection)
      throws StatementException, SQLException {
    if (IntStream.range(0, shape.tokens().size())
            .anyMatch(i -> isOperator(shape, i) || isWindow(shape, i))
        && new CompoundRules(new StoredQueries(connection)).depthOf(shape, 0) > STACK_BYTES_MAX) {
      throw Refusal.of(
          SqlState.STATEMENT_TOO_COMPLEX,
          "too many terms in compound SELECT, counting those of its subqueries and views,"
              + " and the rows of a list with a window function");
    }
  }

  /** A plain UNION does not count, because a chain of them takes far less stack. */
  private static boolean isOperator(StatementShape shape, int index) {
    var token = shape.tokens().get(index);
    String sql = shape.sql();
    return (token.isWord(sql, "UNION") && shape.word(index + 1).equals("ALL"))
        || token.isWord(sql, "INTERSECT")
        || token.isWord(sql, "EXCEPT");
  }

  private static boolean isWindow(StatementShape shape, int index) {
    return index > 0
        && shape.tokens().get(index).isWord(shape.sql(), "OVER")
        && shape.isSymbol(index - 1, ')');
  }

  private int depthOf(StatementShape shape, int enclosingViews) {
    String ownName = SqlNames.lower(TextRules.definedName(shape));
    depths.put(ownName, 0);
    Deque<Level> outer = new ArrayDeque<>();
    Level level = new Level();
    int deepest = 0;
    for (int i = 1; i < shape.tokens().size(); i++) {
      String before = shape.word(i - 1);
      if (before.equals("SELECT") || before.equals("VALUES")) {
        level.beginQuery(before.equals("VALUES"));
      }
      level.hasWindow |= isWindow(shape, i);
      if (shape.isSymbol(i, '(')) {
        outer.push(level);
        level = new Level();
        level.isCommonTable = before.equals("AS") || before.equals("MATERIALIZED");
        level.isRowList = before.equals("IN");
      } else if (shape.isSymbol(i, ')') && !outer.isEmpty()) {
        Level inner = level;
        level = outer.pop();
        if (inner.isCommonTable) {
          depths.merge(level.item, inner.depth, Math::max);
        } else {
          level.addNested(inner);
        }
      } else if (shape.isSymbol(i, ';')) {
        level = new Level();
      } else if (isOperator(shape, i)) {
        level.depth += shape.word(i).equals("UNION") ? UNION_ALL_BYTES : EXCEPT_OR_INTERSECT_BYTES;
      } else {
        String name = SqlNames.lower(shape.text(i));
        level.depth = Math.max(level.depth, depthOfName(name, enclosingViews));
        if (before.equals("WITH") || before.equals("RECURSIVE") || shape.isSymbol(i - 1, ',')) {
          level.item = name;
        }
      }
      deepest = Math.max(deepest, level.depth);
    }
    depths.put(ownName, deepest);
    return deepest;
  }

  private int depthOfName(String name, int enclosingViews) {
    String view = stored.view(name);
    if (view == null || depths.containsKey(name) || enclosingViews > NESTED_VIEWS_MAX) {
      return depths.getOrDefault(name, 0);
    }
    return depthOf(StatementShape.of(view), enclosingViews + 1);
  }
}
