package dev.lockstep.sql.analysis;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.program.Program;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.statement.LockingWrite;
import dev.lockstep.sql.statement.RowLock;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.text.TwoPhaseUpdate;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.translate.rewrite.ScalarSubquery;
import dev.lockstep.sql.types.NumberedText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A {@code FOR UPDATE} subquery inside an UPDATE or DELETE, as job queues use to claim a job.
 *
 * @param statement the whole statement without the locking clause
 * @param ordinal the 0-based index of the subquery's SELECT among the statement's SELECT keywords
 * @param selects the number of SELECT keywords in the statement
 */
record LockingSubquery(String statement, LockingQuery query, int ordinal, int selects) {
  /** Parses an UPDATE or DELETE; returns null unless it has exactly one locking subquery. */
  static LockingSubquery of(StatementShape shape) throws StatementException {
    if (!Set.of("UPDATE", "DELETE").contains(shape.word(shape.verb()))) {
      return null;
    }
    int[] clauses =
        IntStream.range(0, shape.tokens().size())
            .filter(
                i ->
                    shape.word(i).equals("FOR")
                        && Set.of("UPDATE", "NO").contains(shape.word(i + 1)))
            .toArray();
    int[] selects = selects(shape);
    int[] ends = shape.endsOfParentheses();
    // The locking subquery must be able to run on its own. If the statement starts with WITH,
    // consider only the first subquery, because later subqueries could refer to a common table
    // expression.
    int candidates = shape.verb() == 0 ? selects.length : Math.min(1, selects.length);
    for (int i = 0; clauses.length == 1 && i < candidates; i++) {
      int close = ends[selects[i] - 1];
      if (selects[i] < clauses[0] && clauses[0] < close) {
        String sql = shape.sql();
        int begin = shape.tokens().get(selects[i]).start();
        int end = shape.tokens().get(close - 1).end();
        LockingQuery query = LockingQuery.of(StatementShape.of(sql.substring(begin, end)));
        return query == null
            ? null
            : new LockingSubquery(
                sql.substring(0, begin) + query.query() + sql.substring(end),
                query,
                i,
                selects.length);
      }
    }
    return null;
  }

  /**
   * Whether the subquery is used as {@code WHERE … AND column IN (subquery) AND …}. If such a
   * subquery finds no rows, it can be replaced with {@code IN (NULL)}. The condition is then NULL
   * instead of FALSE, which makes no difference in this position but could elsewhere.
   */
  private static boolean isPlainFilter(StatementShape shape, int open) {
    int[] ends = shape.endsOfParentheses();
    boolean inWhere = false;
    int at = 0;
    while (at < open && !Set.of("CASE", "RETURNING").contains(shape.word(at))) {
      inWhere |= shape.word(at).equals("WHERE");
      at = shape.isSymbol(at, '(') ? ends[at] + 1 : at + 1;
    }
    if (at != open || !inWhere || !shape.word(open - 1).equals("IN")) {
      return false;
    }
    int column = shape.isSymbol(open - 3, '.') ? open - 4 : open - 2;
    int after = ends[open] + 1;
    return Set.of("WHERE", "AND").contains(shape.word(column - 1))
        && (after == shape.tokens().size()
            || shape.isSymbol(after, ';')
            || Set.of("AND", "RETURNING").contains(shape.word(after)));
  }

  /**
   * Whether {@code column =} precedes the subquery, so that the column decides how values compare.
   */
  private static boolean followsColumnAndEquals(StatementShape shape, int open) {
    if (!shape.isSymbol(open - 1, '=')
        || !Set.of(SqlToken.Type.WORD, SqlToken.Type.QUOTED)
            .contains(shape.tokens().get(open - 2).type())) {
      return false;
    }
    int before = shape.isSymbol(open - 3, '.') ? open - 5 : open - 3;
    return Set.of("WHERE", "AND", "OR", "SET").contains(shape.word(before))
        || shape.isSymbol(before, ',')
        || shape.isSymbol(before, '(');
  }

  private static int[] selects(StatementShape shape) {
    Set<Integer> added = ScalarSubquery.addedSelects(shape);
    return IntStream.range(1, shape.tokens().size())
        .filter(
            i ->
                shape.word(i).equals("SELECT")
                    && !added.contains(i)
                    && !TwoPhaseUpdate.hasAdded(shape, i))
        .toArray();
  }

  /**
   * Returns a description of the rows that the FOR UPDATE subquery locks.
   *
   * @param compiled the SQL of the whole statement as SQLite compiled it, which may be a
   *     translation of the user's SQL
   */
  RowLock lock(String compiled, Connection connection) throws StatementException, SQLException {
    StatementShape shape = StatementShape.of(NumberedText.of(compiled).text());
    int[] found = selects(shape);
    if (found.length != selects) {
      throw LockingQuery.inSubquery();
    }
    int open = found[ordinal] - 1;
    int begin = shape.tokens().get(open + 1).start();
    int end = shape.tokens().get(shape.endsOfParentheses()[open] - 1).end();
    String subquery = shape.sql().substring(begin, end);
    RowLock lock = query.lock(subquery, connection);
    LockingWrite.Use use =
        followsColumnAndEquals(shape, open)
            ? LockingWrite.Use.VALUE
            : isPlainFilter(shape, open) ? LockingWrite.Use.LIST : LockingWrite.Use.TABLE;
    if (Program.explain(connection, subquery).calls(NextValueFunction.NAME)) {
      throw Refusal.unsupported(
          "a subquery with FOR UPDATE cannot call nextval(); call it in SET instead");
    }
    // On its own, the subquery would take an outer column in double quotes for a text.
    String strict = withBackticks(subquery);
    SchemaReader schema = new SchemaReader(connection);
    if (!strict.equals(subquery)
        && !schema.compiles(strict)
        && schema.compiles(shape.sql().substring(0, begin) + strict + shape.sql().substring(end))) {
      throw LockingQuery.inSubquery();
    }
    try (PreparedStatement alone = connection.prepareStatement(subquery)) {
      return lock.within(
          new LockingWrite(
              shape.sql().substring(0, begin),
              shape.sql().substring(end),
              use,
              alone.getParameterMetaData().getParameterCount(),
              collations(lock, alone.getMetaData().getColumnCount(), connection)));
    }
  }

  private static String withBackticks(String sql) {
    Words words = Words.of(sql);
    return words.replaceEach(
        i ->
            sql.charAt(words.tokens().get(i).start()) == '"'
                ? Words.name(words.unquoted(i))
                : null);
  }

  /** Finds the collation of each column by how it compares a sample. Reads no stored row. */
  private static List<String> collations(RowLock lock, int count, Connection connection)
      throws SQLException {
    List<String> columns = IntStream.range(0, count).mapToObj(i -> "c" + i).toList();
    String tests =
        columns.stream()
            .map(
                "CASE %s WHEN 'A' THEN 'NOCASE' WHEN 'a ' THEN 'RTRIM' ELSE 'BINARY' END"
                    ::formatted)
            .collect(Collectors.joining(", "));
    String sql =
        ("WITH lockstep_sample(%s) AS MATERIALIZED (SELECT * FROM (%s %s LIMIT 0)"
                + " UNION ALL SELECT 'a'%s) SELECT %s FROM lockstep_sample")
            .formatted(
                String.join(", ", columns),
                lock.items(),
                lock.source(),
                ", 'a'".repeat(count - 1),
                tests);
    try (PreparedStatement query = connection.prepareStatement(sql);
        ResultSet row = query.executeQuery()) {
      row.next();
      List<String> collations = new ArrayList<>();
      for (int i = 1; i <= count; i++) {
        collations.add(row.getString(i));
      }
      return collations;
    }
  }
}
