package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.pipeline.inference.NumberedText;
import dev.lockstep.sql.runtime.function.HeldValues;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An UPDATE or DELETE, split around its condition so that it can be restricted to the rows that it
 * has found. A row is identified by its primary key. In a table without one, the rowid and all
 * values identify it, since SQLite gives the rowid of a deleted row to another. Immutable.
 */
public final class SearchedWrite {
  /** The maximum length of a statement that is analysed. */
  private static final int CHARACTERS_MAX = 32_768;

  /** Keeps the expression for a row's values within SQLite's limit on depth. */
  private static final int COLUMNS_MAX = 200;

  private static final Set<String> RANDOM_FUNCTIONS =
      Set.of("random", "randomblob", "gen_random_uuid", "nextval");

  /**
   * Raises "integer overflow" for any value of a column. SQLite would compute a constant before it
   * has found a row.
   */
  private static final String ERROR = "abs(-9223372036854775807 - (typeof(%s) <> ''))";

  private final Table table;
  private final boolean keyIsRowid;
  private final List<String> key;

  /** The {@link #key}, followed by the row's values if the table has no primary key. */
  private final List<String> identity;

  private final String head;
  private final String condition;
  private final String tail;
  private final String search;

  /** The FROM clause of the {@link #search}, or null if it has only the written table. */
  private final String join;

  /** The condition without its parts that have subqueries, or null if it stays whole. */
  private final String ownCondition;

  private final boolean isByKey;
  private final boolean clearsTable;

  /** The shape has the tokens of the written statement, with numbered parameters. */
  private SearchedWrite(
      StatementShape written,
      StatementShape shape,
      StatementTree.SearchedChange change,
      Table table,
      boolean hasKey,
      boolean clearsTable) {
    String sql = shape.sql();
    String name = Table.quoted(change.target().table());
    String alias = change.target().alias() == null ? name : Table.quoted(change.target().alias());
    int[] axes = primaryKeyOf(table);
    this.table = table;
    this.clearsTable = clearsTable;
    keyIsRowid = table.isRowid(axes[0]);
    key = Arrays.stream(axes).mapToObj(axis -> alias + "." + table.expression(axis)).toList();
    identity = new ArrayList<>(key);
    if (keyIsRowid && !table.rowidIsDeclared) {
      identity.add(
          table.columns.stream()
              .map(column -> "quote(" + alias + "." + Table.quoted(column) + ")")
              .collect(Collectors.joining(" || ',' || ")));
    }

    Expression where = change.where();
    int last = where == null ? endOfAssignments(shape) : where.span().endToken(shape.tokens()) - 1;
    int start =
        where == null
            ? shape.tokens().get(last).end()
            : shape.tokens().get(where.span().firstToken(shape.tokens()) - 1).start();
    head = sql.substring(0, start) + " WHERE ";
    condition = where == null ? "1" : "(" + where.span().in(sql) + ")";
    // RETURNING stays as written, since a parameter's number would become part of a label.
    // A named parameter needs its number, or SQLite would take it for a further one.
    StatementShape ending = hasNamedParameter(written) ? shape : written;
    tail = " " + ending.sql().substring(ending.tokens().get(last).end());
    String joined =
        change.from().isEmpty()
            ? ""
            : ", " + sql.substring(change.from().get(0).span().start(), start);
    String from = "FROM main." + name + " AS " + alias + joined;
    join = joined.isEmpty() ? null : from;
    search =
        "%sSELECT %s %s WHERE %s"
            .formatted(
                sql.substring(0, shape.tokens().get(shape.verb()).start()),
                String.join(", ", identity),
                from,
                condition);
    boolean asksOthers = where != null && hasSubquery(where);
    ownCondition =
        asksOthers && joined.isEmpty() && !where.contains(SearchedWrite::holdsJoinedValues)
            ? withoutSubqueries(where, sql)
            : null;
    isByKey = hasKey && !asksOthers && joined.isEmpty();
  }

  /** Returns null for any other statement, and for one that cannot be restricted. */
  static SearchedWrite of(
      String text, List<RowWrite> writes, List<Scan> scans, List<Instruction> code) {
    if (writes.isEmpty() || text.length() > CHARACTERS_MAX) {
      return null;
    }
    StatementShape written = StatementShape.of(text);
    if (!Set.of("UPDATE", "DELETE").contains(written.word(written.verb()))) {
      return null;
    }
    StatementShape shape = StatementShape.of(NumberedText.of(text).text());
    if (!(SqlParser.tryParse(shape.sql()) instanceof StatementTree.SearchedChange change)
        || !change.limit().expressions().isEmpty()
        || (change.where() == null && !change.from().isEmpty())
        || (change.where() != null && mayBeRandom(change.where(), code))) {
      return null;
    }
    String name = SqlNames.lower(change.target().table());
    List<RowWrite> own = writes.stream().filter(w -> w.table().name.equals(name)).toList();
    Table table = own.isEmpty() ? null : own.get(0).table();
    if (table == null || !table.canBeSelected() || table.columns.size() > COLUMNS_MAX) {
      return null;
    }
    boolean hasKey =
        scans.stream()
                .filter(scan -> scan.table == table && !scan.checksUniqueness)
                .allMatch(SearchedWrite::isLookup)
            && change.where() != null;
    boolean clears =
        change.where() == null
            && code.stream().anyMatch(op -> op.is("Clear"))
            && written.word(written.verb()).equals("DELETE");
    return new SearchedWrite(written, shape, change, table, hasKey, clears);
  }

  private static boolean hasNamedParameter(StatementShape shape) {
    return shape.tokens().stream()
        .filter(token -> token.type() == SqlToken.Type.VARIABLE)
        .anyMatch(token -> shape.sql().charAt(token.start()) != '?');
  }

  private static boolean isLookup(Scan scan) {
    Set<Integer> fixed =
        scan.conditions.stream()
            .filter(Scan.Equal.class::isInstance)
            .map(Scan.Condition::axis)
            .collect(Collectors.toSet());
    return scan.table.uniqueKeys.stream()
        .anyMatch(unique -> Arrays.stream(unique).allMatch(fixed::contains));
  }

  /** A subquery may hide a call in a view, which only the bytecode shows. */
  private static boolean mayBeRandom(Expression where, List<Instruction> code) {
    return RANDOM_FUNCTIONS.stream()
        .anyMatch(function ->
            where.contains(node -> node.isCallOf(function))
                || (hasSubquery(where) && code.stream().anyMatch(op -> op.calls(function))));
  }

  private static boolean hasSubquery(Expression expression) {
    return expression.contains(node -> node.query() != null && !listsCandidates(node));
  }

  /** The candidates of an inverted index change no result, so they ask no other rows. */
  private static boolean listsCandidates(Expression node) {
    return node.query() != null
        && Candidates.FILTER.equals(node.query().selects().get(0).outputs().get(0).alias());
  }

  /** Whether this is the join of a DELETE … USING, and RETURNING reads the values that it finds. */
  private static boolean holdsJoinedValues(Expression node) {
    if (node.query() == null) {
      return false;
    }
    Output rowid = node.query().selects().get(0).outputs().get(0);
    return AddedQueries.DELETED.equals(rowid.alias())
        && rowid.expression().contains(part -> part.isCallOf(HeldValues.HOLD));
  }

  /** The parts stay in the text, so that the statement keeps its parameters. */
  private static String withoutSubqueries(Expression condition, String sql) {
    Expression node = condition.ungrouped();
    if (node.form() == Expression.Form.PREDICATE && node.name().equals("AND")) {
      return node.operands().stream()
          .map(operand -> withoutSubqueries(operand, sql))
          .collect(Collectors.joining(" AND "));
    }
    if (node.contains(SearchedWrite::listsCandidates)) {
      return "1";
    }
    return (hasSubquery(node) ? "(1 OR (%s))" : "(%s)").formatted(node.span().in(sql));
  }

  /** Returns the index of the last token before RETURNING or the end. */
  private static int endOfAssignments(StatementShape shape) {
    List<SqlToken> tokens = shape.tokens();
    int last = shape.verb();
    while (last + 1 < tokens.size()
        && !shape.word(last + 1).equals("RETURNING")
        && !shape.isSymbol(last + 1, ';')) {
      last++;
    }
    return last;
  }

  /** Returns the axes of the first unique key without NULLs, or else of the undeclared rowid. */
  private static int[] primaryKeyOf(Table table) {
    List<int[]> keys = table.uniqueKeys;
    if (!table.hasRowid || table.rowidIsDeclared) {
      return keys.get(0);
    }
    return keys.stream()
        .skip(1)
        .filter(unique ->
            Arrays.stream(unique)
                .allMatch(axis -> table.notNull.contains(table.axes.get(axis).column())))
        .findFirst()
        .orElse(keys.get(0));
  }

  /** Returns the name of the table in lower case. */
  public String table() {
    return table.name;
  }

  /** Whether rows are named by their rowids, which are not final where SQLite has chosen them. */
  public boolean namesRowids() {
    return keyIsRowid;
  }

  /** Whether unique keys find the rows, so that no other row can take the place of a locked one. */
  public boolean isByKey() {
    return isByKey;
  }

  /**
   * If SQLite would empty the table without visiting its rows, returns the write with a condition
   * that prevents this. Otherwise returns null.
   */
  public String rowByRow() {
    return clearsTable ? head + condition + tail : null;
  }

  /** Whether {@link #ofRows} leaves subqueries out, and so may change the rows in another order. */
  public boolean dropsSubqueries() {
    return ownCondition != null;
  }

  /** Returns a query for the identities of the rows. Its parameters are the write's first ones. */
  public String search() {
    return search;
  }

  /** Returns a row of the {@link #search} as literals, or null if a value has none. */
  public List<String> identityOf(Object[] values) {
    List<String> literals = Arrays.stream(values).map(SearchedWrite::literal).toList();
    return literals.stream().anyMatch(Objects::isNull) ? null : literals;
  }

  private static String literal(Object value) {
    if (value instanceof String text) {
      // U+FFFD may stand for bytes that were not valid UTF-8.
      boolean isExact = text.indexOf('\0') < 0 && text.indexOf('\uFFFD') < 0;
      return isExact ? "'" + text.replace("'", "''") + "'" : null;
    } else if (value instanceof byte[] blob) {
      return "X'" + HexFormat.of().formatHex(blob) + "'";
    }
    return value instanceof Long ? value.toString() : null;
  }

  /** Returns the write of exactly these rows, whatever its subqueries would find. */
  public String ofRows(Collection<List<String>> rows) {
    return ownCondition == null
        ? amongRows(rows)
        : head + ownCondition + " AND " + isAmong(key, "", rows) + tail;
  }

  /** Returns the write of those of its rows that are among these. It keeps its plan. */
  public String amongRows(Collection<List<String>> rows) {
    return head + condition + " AND " + isAmong(key, "+", rows) + tail;
  }

  /** Returns the write, which fails if it finds a row that is not among these. */
  public String failingBeyond(Collection<List<String>> rows) {
    String isListed = isAmong(identity, "+", rows);
    // In a join, SQLite replaces a column by the constant that it must equal. It may then take the
    // condition for true before it has found the row, so a second search confirms that row.
    String isFound =
        join == null
            ? condition
            : "%s AND EXISTS (SELECT 1 %s WHERE %s AND NOT (%s))"
                .formatted(condition, join, condition, isListed);
    return "%s%s AND CASE WHEN %s THEN 1 WHEN %s THEN %s END%s"
        .formatted(head, condition, isListed, isFound, ERROR.formatted(key.get(0)), tail);
  }

  /**
   * Returns the test whether a row is one of these.
   *
   * @param prefix a plus keeps the planner from searching by the columns
   */
  private static String isAmong(
      List<String> columns, String prefix, Collection<List<String>> rows) {
    String tested =
        columns.stream().map(each -> prefix + "(" + each + ")").collect(Collectors.joining(", "));
    String listed =
        rows.stream()
            .map(row -> String.join(", ", row.subList(0, columns.size())))
            .collect(Collectors.joining(columns.size() == 1 ? ", " : "), ("));
    if (rows.isEmpty() || columns.size() == 1) {
      return rows.isEmpty() ? "0" : tested + " IN (" + listed + ")";
    }
    // SQLite searches no index for a row value among VALUES, but does for a SELECT of them.
    String names =
        IntStream.rangeClosed(1, columns.size())
            .mapToObj(i -> "column" + i)
            .collect(Collectors.joining(", "));
    return "(%s) IN (SELECT %s FROM (VALUES (%s)))".formatted(tested, names, listed);
  }
}
