package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.InsertTarget;
import dev.lockstep.sql.statement.RowLock;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A query with a locking clause such as {@code FOR UPDATE}, which SQLite lacks.
 *
 * @param query the SQL without the locking clause
 * @param shared whether the clause is FOR SHARE, which needs no lock because a commit fails if its
 *     reads have changed
 * @param whenTaken how to treat rows locked by other transactions
 * @param tables the tables, aliases or columns after OF; empty for all tables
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
      Set.of(
          "COUNT",
          "SUM",
          "AVG",
          "TOTAL",
          "GROUP_CONCAT",
          "STRING_AGG",
          "JSON_GROUP_ARRAY",
          "JSON_GROUP_OBJECT");

  /**
   * Parses the locking clause; returns null if there is none.
   *
   * @throws StatementException if a subquery has FOR UPDATE
   */
  static LockingQuery of(StatementShape shape) throws StatementException {
    if (shape.kind() == StatementKind.QUERY || shape.kind() == StatementKind.DML) {
      checkSubqueries(shape);
    }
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
        // Advance past this item of the FOR UPDATE OF list. The item is a table name or, in
        // Oracle's and H2's syntax, may be "table.column".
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
    int size = shape.tokens().size();
    // PostgreSQL accepts LIMIT, OFFSET and FETCH before or after the locking clause.
    if (at < size && !Set.of("LIMIT", "OFFSET", "FETCH").contains(shape.word(at))) {
      return null;
    }
    String before = shape.sql().substring(0, shape.tokens().get(begin - 1).end());
    return new LockingQuery(
        at < size ? before + " " + text(shape, at, size) : before, shared, whenTaken, tables);
  }

  /**
   * Refuses FOR UPDATE in a subquery. Ignoring it would let two transactions claim the same row.
   */
  private static void checkSubqueries(StatementShape shape) throws StatementException {
    int depth = 0;
    for (int i = 0; i < shape.tokens().size(); i++) {
      depth += shape.isSymbol(i, '(') ? 1 : shape.isSymbol(i, ')') ? -1 : 0;
      if (depth > 0 && shape.word(i).equals("FOR") && shape.word(i + 1).equals("UPDATE")) {
        throw inSubquery();
      }
    }
  }

  static StatementException inSubquery() {
    return Refusal.unsupported(
        "FOR UPDATE in this subquery; lock the rows with a SELECT of its own in the same"
            + " transaction, or leave the clause out in autocommit mode");
  }

  /**
   * Describes the rows that the query locks.
   *
   * @param shape the query in SQLite's dialect
   * @throws StatementException if the result rows cannot be traced to table rows
   */
  RowLock lock(StatementShape shape, Connection connection)
      throws StatementException, SQLException {
    int from = next(shape, shape.verb() + 1, Set.of("FROM"));
    // The FROM in IS DISTINCT FROM does not start the FROM clause.
    while (shape.word(from).equals("FROM") && shape.word(from - 1).equals("DISTINCT")) {
      from = next(shape, from + 1, Set.of("FROM"));
    }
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
            text(shape, conditionEnd, size),
            null);
    if (keys.isEmpty() || !compiles(lock.withKeys(Map.of()), connection)) {
      throw Refusal.unsupported("FOR UPDATE of something else than rows of tables");
    }
    return lock;
  }

  /**
   * Returns whether SQLite can compile the query. The caller uses this to tell a real table from a
   * common table expression of the same name: it adds the table's key columns to the query, which
   * then fails to compile if the name does not refer to that table.
   */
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
    if (hasAggregate(shape, from)
        || !shape.word(shape.verb()).equals("SELECT")
        || shape.word(shape.verb() + 1).equals("DISTINCT")
        || from == size
        || Set.of("GROUP", "HAVING", "WINDOW").contains(shape.word(rest))
        || next(shape, shape.verb(), Set.of("UNION", "EXCEPT", "INTERSECT")) < size) {
      throw Refusal.unsupported("FOR UPDATE of rows that are made of several");
    }
  }

  /** Whether the select list has an aggregate outside subqueries. */
  private static boolean hasAggregate(StatementShape shape, int from) {
    int[] ends = shape.endsOfParentheses();
    for (int i = shape.verb(); i < from; i++) {
      if (shape.isSymbol(i, '(') && Set.of("SELECT", "WITH").contains(shape.word(i + 1))) {
        i = ends[i];
      } else if (shape.isSymbol(i + 1, '(')) {
        boolean extreme = Set.of("MIN", "MAX").contains(shape.word(i));
        if (AGGREGATES.contains(shape.word(i)) || extreme && hasOneArgument(shape, i + 1, ends)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean hasOneArgument(StatementShape shape, int open, int[] ends) {
    int i = open + 1;
    while (i < ends[open] && !shape.isSymbol(i, ',')) {
      i = shape.isSymbol(i, '(') ? ends[i] + 1 : i + 1;
    }
    return i >= ends[open];
  }

  /**
   * Describes the key that identifies the rows of one table in the query's FROM clause, so that
   * those rows can be locked. Returns null if they are not to be locked, for example because FOR
   * UPDATE OF names only other tables.
   *
   * @param index the token index of the table's name
   */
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
    boolean meant = tables.isEmpty();
    for (String wanted : tables) {
      meant |=
          SqlNames.same(wanted, alias)
              || SqlNames.same(wanted, table)
              || !namesTable(shape, wanted) && hasColumn(table, wanted, connection);
    }
    InsertTarget target = meant ? InsertTarget.ofTable(connection, table) : null;
    if (target == null || target.keyColumns().isEmpty()) {
      return null;
    }
    return new RowLock.Key(
        SqlNames.lower(table), key(target, "`" + alias.replace("`", "``") + "`."), key(target, ""));
  }

  /**
   * Whether the query uses the name as a table. In {@code FOR UPDATE OF x}, a table named x takes
   * precedence over a column named x.
   */
  private static boolean namesTable(StatementShape shape, String name) {
    for (int i = 1; i < shape.tokens().size(); i++) {
      boolean asTable =
          shape.isSymbol(i + 1, '.') || Set.of("FROM", "JOIN").contains(shape.word(i - 1));
      if (asTable && SqlNames.same(shape.text(i), name)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasColumn(String table, String column, Connection connection)
      throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT 1 FROM pragma_table_xinfo(?) WHERE name = ? COLLATE NOCASE")) {
      statement.setString(1, table);
      statement.setString(2, column);
      try (ResultSet row = statement.executeQuery()) {
        return row.next();
      }
    }
  }

  private static String key(InsertTarget target, String prefix) {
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

  /**
   * Returns the index of the first token from {@code begin} on that is one of the words and is
   * outside parentheses, or the token count if there is none.
   */
  private static int next(StatementShape shape, int begin, Set<String> words) {
    int depth = 0;
    for (int i = begin; i < shape.tokens().size(); i++) {
      if (shape.isSymbol(i, '(')) {
        depth++;
      } else if (shape.isSymbol(i, ')')) {
        depth--;
      } else if (depth == 0 && words.contains(shape.word(i)) && !isColumn(shape, i)) {
        return i;
      }
    }
    return shape.tokens().size();
  }

  /**
   * Whether the token is the word WINDOW used as a column name. SQLite treats WINDOW as a keyword
   * only when a name and AS follow.
   */
  private static boolean isColumn(StatementShape shape, int index) {
    return shape.word(index).equals("WINDOW") && !shape.word(index + 2).equals("AS");
  }

  private static String text(StatementShape shape, int begin, int end) {
    return begin >= end
        ? ""
        : shape
            .sql()
            .substring(shape.tokens().get(begin).start(), shape.tokens().get(end - 1).end());
  }
}
