package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.standard.SchemaReader;
import dev.lockstep.sql.statement.RowLock;
import dev.lockstep.sql.text.AggregateNames;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A query with a locking clause such as {@code FOR UPDATE}, which SQLite lacks.
 *
 * @param query the SQL without the locking clause
 * @param shared whether the clause is FOR SHARE, which needs no lock because a commit fails if its
 *     reads have changed
 * @param whenTaken how to treat rows locked by other transactions
 * @param timeoutMillis the limit of {@code WAIT seconds}, or 0 if there is none
 * @param tables the tables, aliases or columns after OF; empty for all tables
 */
record LockingQuery(
    String query,
    boolean shared,
    RowLock.WhenTaken whenTaken,
    int timeoutMillis,
    List<String> tables) {
  private static final Set<String> ENDS_OF_SOURCE =
      Set.of("WHERE", "GROUP", "HAVING", "WINDOW", "ORDER", "LIMIT");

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
    int timeoutMillis = 0;
    if (shape.word(at).equals("WAIT")) {
      timeoutMillis = millis(shape.text(at + 1));
      whenTaken = timeoutMillis == 0 ? RowLock.WhenTaken.FAIL : whenTaken;
      at += 2;
    } else if (shape.word(at).equals("NOWAIT")) {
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
    String query = at < size ? before + " " + text(shape, at, size) : before;
    return new LockingQuery(query, shared, whenTaken, timeoutMillis, tables)
        .after(of(StatementShape.of(query)));
  }

  private static int millis(String seconds) throws StatementException {
    if (!seconds.matches("\\d{1,9}(\\.\\d{1,3})?")) {
      throw Refusal.unsupported("this WAIT of a locking clause; give seconds, as in WAIT 2.5");
    }
    return (int) Math.min(Math.round(Double.parseDouble(seconds) * 1000), Integer.MAX_VALUE);
  }

  /** Combines this clause with the query's preceding locking clause, which may be null. */
  private LockingQuery after(LockingQuery earlier) throws StatementException {
    if (earlier == null) {
      return this;
    } else if (shared) {
      return earlier;
    } else if (earlier.shared) {
      return new LockingQuery(earlier.query, false, whenTaken, timeoutMillis, tables);
    } else if (earlier.whenTaken != whenTaken || earlier.timeoutMillis != timeoutMillis) {
      throw Refusal.unsupported("FOR UPDATE clauses that differ in WAIT, NOWAIT or SKIP LOCKED");
    }
    List<String> both =
        tables.isEmpty() || earlier.tables.isEmpty()
            ? List.of()
            : Stream.concat(earlier.tables.stream(), tables.stream()).toList();
    return new LockingQuery(earlier.query, false, whenTaken, timeoutMillis, both);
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
    List<RowLock.Key> keys = LockedTables.keys(shape.sql(), tables, connection);
    RowLock lock =
        new RowLock(
            whenTaken,
            timeoutMillis,
            keys,
            text(shape, 0, from),
            text(shape, from, sourceEnd),
            where ? text(shape, sourceEnd + 1, conditionEnd) : "",
            text(shape, conditionEnd, size),
            null);
    if (keys.isEmpty() || !new SchemaReader(connection).compiles(lock.withKeys(Map.of()))) {
      throw Refusal.unsupported("FOR UPDATE of something else than rows of tables");
    }
    return lock;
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
        if (extreme
            ? hasOneArgument(shape, i + 1, ends)
            : AggregateNames.ALL.contains(SqlNames.lower(shape.text(i)))) {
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
