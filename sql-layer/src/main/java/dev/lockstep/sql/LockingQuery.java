package dev.lockstep.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A query with {@code FOR UPDATE} or its kin at the end, which SQLite does not have.
 *
 * @param query the text before it
 * @param shared whether others may ask for the same; then nobody has to wait, since no commit takes
 *     effect if what it has read has changed
 * @param whenTaken what it says about rows that others have
 * @param tables names or aliases after OF; empty for all tables
 */
record LockingQuery(
    String query, boolean shared, RowLock.WhenTaken whenTaken, List<String> tables) {
  private static final Set<String> ENDS_OF_SOURCE =
      Set.of("WHERE", "GROUP", "HAVING", "WINDOW", "ORDER", "LIMIT");

  private static final Set<String> NO_ALIAS =
      Set.of(
          "ON", "USING", "JOIN", "LEFT", "RIGHT", "FULL", "INNER", "OUTER", "CROSS", "NATURAL",
          "INDEXED", "NOT", "WHERE", "GROUP", "HAVING", "WINDOW", "ORDER", "LIMIT");

  private static final Set<String> AGGREGATES =
      Set.of("COUNT", "SUM", "AVG", "TOTAL", "GROUP_CONCAT", "STRING_AGG");

  /** Reads a statement; null if it is another one. */
  static LockingQuery of(StatementShape shape) {
    if (shape.kind() != StatementKind.QUERY) {
      return null;
    }
    int begin = shape.tokens().size() - 1;
    while (begin > 0 && !shape.word(begin).equals("FOR")) {
      begin--;
    }
    int at = begin + 1;
    if (shape.word(at).equals("NO") && shape.word(at + 1).equals("KEY")) {
      at += 2;
    } else if (shape.word(at).equals("KEY")) {
      at++;
    }
    if (begin == 0 || !Set.of("UPDATE", "SHARE").contains(shape.word(at))) {
      return null;
    }
    boolean shared = shape.word(at).equals("SHARE");
    at++;
    List<String> tables = new ArrayList<>();
    if (shape.word(at).equals("OF")) {
      do {
        boolean qualified = shape.isSymbol(at + 2, '.');
        tables.add(shape.text(at + 1));
        // Oracle's and H2's have columns there.
        at += qualified ? 4 : 2;
      } while (shape.isSymbol(at, ','));
    }
    RowLock.WhenTaken whenTaken = RowLock.WhenTaken.WAIT;
    if (shape.word(at).equals("NOWAIT")) {
      whenTaken = RowLock.WhenTaken.FAIL;
      at++;
    } else if (shape.word(at).equals("SKIP") && shape.word(at + 1).equals("LOCKED")) {
      whenTaken = RowLock.WhenTaken.SKIP;
      at += 2;
    }
    return at < shape.tokens().size()
        ? null
        : new LockingQuery(
            shape.sql().substring(0, shape.tokens().get(begin - 1).end()),
            shared,
            whenTaken,
            tables);
  }

  /**
   * What the query locks.
   *
   * @param shape the query as SQLite reads it
   * @throws StatementException if it cannot be told whose rows it returns
   */
  RowLock lock(StatementShape shape, Connection connection)
      throws StatementException, SQLException {
    int from = next(shape, shape.verb() + 1, Set.of("FROM"));
    int sourceEnd = next(shape, from, ENDS_OF_SOURCE);
    boolean where = shape.word(sourceEnd).equals("WHERE");
    int conditionEnd = where ? next(shape, sourceEnd + 1, ENDS_OF_SOURCE) : sourceEnd;
    int size = shape.tokens().size();
    checkRows(shape, from, conditionEnd);
    List<RowLock.Key> keys = new ArrayList<>();
    for (int i = from; i < sourceEnd; i++) {
      boolean table = i == from || shape.isSymbol(i, ',') || shape.word(i).equals("JOIN");
      if (shape.isSymbol(i, '(')) {
        i = shape.endsOfParentheses()[i];
      } else if (table && i + 1 < sourceEnd && shape.tokens().get(i + 1).isName()) {
        RowLock.Key key = key(shape, i + 1, connection);
        if (key != null) {
          keys.add(key);
        }
      }
    }
    RowLock lock =
        new RowLock(
            whenTaken,
            keys,
            text(shape, 0, from),
            text(shape, from, sourceEnd),
            where ? text(shape, sourceEnd + 1, conditionEnd) : "",
            text(shape, conditionEnd, size));
    if (keys.isEmpty() || !compiles(lock.withKeys(Map.of()), connection)) {
      throw Refusal.unsupported("FOR UPDATE of something else than rows of tables");
    }
    return lock;
  }

  /** Not if WITH gives a table's name to something else, which has not its key. */
  private static boolean compiles(String sql, Connection connection) throws SQLException {
    try {
      connection.prepareStatement(sql).close();
      return true;
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      return false;
    }
  }

  private static void checkRows(StatementShape shape, int from, int rest)
      throws StatementException {
    int size = shape.tokens().size();
    boolean aggregate = false;
    for (int i = shape.verb(); i < from; i++) {
      aggregate |= AGGREGATES.contains(shape.word(i)) && shape.isSymbol(i + 1, '(');
    }
    if (aggregate
        || !shape.word(shape.verb()).equals("SELECT")
        || shape.word(shape.verb() + 1).equals("DISTINCT")
        || from == size
        || Set.of("GROUP", "HAVING", "WINDOW").contains(shape.word(rest))
        || next(shape, shape.verb(), Set.of("UNION", "EXCEPT", "INTERSECT")) < size) {
      throw Refusal.unsupported("FOR UPDATE of rows that are made of several");
    }
  }

  /** The key of the table that is named at an index; null if its rows are not to be locked. */
  private RowLock.Key key(StatementShape shape, int index, Connection connection)
      throws SQLException {
    int name = shape.isSymbol(index + 1, '.') ? index + 2 : index;
    int next = shape.word(name + 1).equals("AS") ? name + 2 : name + 1;
    boolean hasAlias =
        next < shape.tokens().size()
            && shape.tokens().get(next).isName()
            && !NO_ALIAS.contains(shape.word(next));
    String alias = shape.text(hasAlias ? next : name);
    String table = shape.text(name);
    boolean meant =
        tables.isEmpty()
            || tables.stream()
                .anyMatch(wanted -> SqlNames.same(wanted, alias) || SqlNames.same(wanted, table));
    String key = meant ? key(table, "`" + alias.replace("`", "``") + "`.", connection) : null;
    return key == null ? null : new RowLock.Key(SqlNames.lower(table), key);
  }

  /** Null for what is no table. */
  private static String key(String table, String prefix, Connection connection)
      throws SQLException {
    InsertTarget target = InsertTarget.ofTable(connection, table);
    if (target == null || target.keyColumns().isEmpty()) {
      return null;
    }
    List<String> columns =
        target.keyColumns().stream()
            .map(column -> prefix + "`" + column.label().replace("`", "``") + "`")
            .toList();
    return target.keyColumns().get(0).declaredType().equals("INTEGER") && columns.size() == 1
        ? columns.get(0)
        : "("
            + String.join(" || ',' || ", columns.stream().map(c -> "quote(" + c + ")").toList())
            + ")";
  }

  /** The index of the first of these words outside of parentheses; the size if there is none. */
  private static int next(StatementShape shape, int begin, Set<String> words) {
    int depth = 0;
    for (int i = begin; i < shape.tokens().size(); i++) {
      if (shape.isSymbol(i, '(')) {
        depth++;
      } else if (shape.isSymbol(i, ')')) {
        depth--;
      } else if (depth == 0 && words.contains(shape.word(i))) {
        return i;
      }
    }
    return shape.tokens().size();
  }

  private static String text(StatementShape shape, int begin, int end) {
    return begin >= end
        ? ""
        : shape
            .sql()
            .substring(shape.tokens().get(begin).start(), shape.tokens().get(end - 1).end());
  }
}
