package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.facts.rows.InsertText.Gap;
import dev.lockstep.sql.facts.rows.InsertText.Value;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An INSERT that is rewritten to generate no INTEGER PRIMARY KEY below a given floor, so that it
 * skips the keys of open transactions. Immutable.
 *
 * <p>The floor applies only if it is greater than all keys in the table; otherwise the key is NULL,
 * and SQLite generates it as usual. So an upsert or REPLACE never overwrites a row because of the
 * floor. A single row takes the floor as its key. Several rows are first stored in a temporary
 * table, and then numbered from the floor on.
 */
public final class FlooredInsert {
  private static final String ROWS = "lockstep_new_rows";

  /**
   * The most rows of a VALUES clause inside a query. After a WITH, which the rewriting adds, SQLite
   * compiles each row as a SELECT. That can take quadratic time, or overflow the native stack.
   */
  private static final int NESTED_ROWS_MAX = 1_000;

  /** Keys are not counted on from a given key above this one, because they could overflow. */
  private static final long GIVEN_KEY_MAX = 1L << 62;

  /** Matches EXPLAIN's name of a function that tells a JSON value from the same plain text. */
  private static final Pattern READS_SUBTYPE =
      Pattern.compile("(subtype|jsonb?_(\\w*(array|object|insert)|replace|set|quote))\\(-?\\d+\\)");

  /** The rewritten INSERT with its rows of parameters. */
  public record Call(String sql, List<Object[]> parameterRows) {}

  private final String table;
  private final int keyDigest;

  /** The rewritten SQL, split where the floor belongs. */
  private final Gap gap;

  /** The rewritten SQL with a parameter for the floor, or null if no parameter can be added. */
  private final InsertText.Parameterized parameterized;

  /** The 0-based indexes of the parameters that are keys of rows. */
  private final List<Integer> boundKeys = new ArrayList<>();

  /** The number of other rows whose key may be generated. A SELECT counts as one row. */
  private final int unboundKeys;

  private final String keylessRows;

  private FlooredInsert(
      ParsedInsert insert, int keyDigest, Gap gap, int parameters, String keylessRows) {
    this.table = insert.table().name;
    this.keyDigest = keyDigest;
    this.gap = gap;
    this.keylessRows = keylessRows;
    unboundKeys = findKeys(insert);
    parameterized = gap.withParameter(parameters);
  }

  /** Fills {@link #boundKeys}, and returns the value for {@link #unboundKeys}. */
  private int findKeys(ParsedInsert insert) {
    InsertText text = insert.text();
    if (text.rows.isEmpty() || insert.keyPlace() < 0) {
      return Math.max(text.rows.size(), text.branches.size());
    }
    int unbound = 0;
    for (List<Value> row : text.rows) {
      Value key = row.get(insert.keyPlace());
      if (key.parameter() > 0) {
        boundKeys.add(key.parameter() - 1);
      } else if (!key.isNumber()) {
        unbound++;
      }
    }
    return unbound;
  }

  /**
   * Rewrites a statement that is known to compile. Returns null if it is no INSERT into a table
   * with an INTEGER PRIMARY KEY, or if rewriting could change more than its generated keys.
   *
   * @param readsSession whether it calls a function like {@code last_insert_rowid()}, whose value
   *     changes from row to row
   * @throws SQLException also if the rewritten statement exceeds a limit of SQLite
   */
  public static FlooredInsert of(String sql, boolean readsSession, Schema schema)
      throws SQLException {
    InsertText text = InsertText.of(sql);
    ParsedInsert insert = text == null ? null : ParsedInsert.of(text, schema);
    if (insert == null || !insert.hasRowidKey()) {
      return null;
    }
    int parameters = SqlTokens.parameterCount(sql);
    int keyDigest = KeyDigests.of(insert.table(), schema);
    FlooredInsert floored;
    if (text.rows.size() == 1) {
      floored = new FlooredInsert(insert, keyDigest, ofOneRow(insert), parameters, null);
    } else {
      String source = text.sourceWithoutAffinity(insert.given().size());
      if (source == null
          || readsSession
          || text.mostNestedRows > NESTED_ROWS_MAX
          || SqlNames.lower(sql).contains(ROWS)
          || readsJsonSubtype(insert, schema)
          || mayStoreOtherKeys(insert, schema)) {
        return null;
      }
      floored = ofRows(insert, keyDigest, source, parameters);
    }
    schema.connection().prepareStatement(floored.withLiteral(0)).close();
    return floored;
  }

  private static Gap ofOneRow(ParsedInsert insert) {
    Gap key = insert.keyGap();
    if (insert.omitsKey()) {
      return FloorSubquery.asKey(insert, key);
    }
    String given = insert.text().text(insert.keyOfFirstRow());
    return FloorSubquery.asOperand(
        insert, new Gap(key.before() + "ifnull(" + given + ", ", ")" + key.behind()));
  }

  private static FlooredInsert ofRows(
      ParsedInsert insert, int keyDigest, String source, int parameters) {
    InsertText text = insert.text();
    int width = insert.given().size();
    boolean given = insert.keyPlace() >= 0;
    int place = given ? insert.keyPlace() : width;
    List<String> names = IntStream.range(0, width).mapToObj(i -> "c" + i).toList();
    String rows =
        " WITH %s(%s) AS MATERIALIZED (%s)".formatted(ROWS, String.join(", ", names), source);
    String key = given ? names.get(place) : "NULL";

    StringBuilder before =
        new StringBuilder(given ? text.head() : text.headWith(insert.table().rowidName));
    before.append(rows).append(" SELECT ");
    names.stream().limit(place).forEach(name -> before.append(name).append(", "));
    StringBuilder behind = new StringBuilder();
    String from = ROWS;
    if (given) {
      // Generated keys begin above the given ones, so that no row replaces another.
      before.append("ifnull(" + key + ", max(");
      behind.append(", CASE WHEN g < " + GIVEN_KEY_MAX + " THEN g + 1 END)");
      behind.append(" + sum(" + key + " IS NULL) OVER (ROWS UNBOUNDED PRECEDING) - 1)");
      // The greatest given key must come from a join. For a scalar subquery next to a window
      // function, SQLite recurses once per row of VALUES, and overflows the native stack.
      from =
          "(SELECT ifnull(max(CAST(%s + 0 AS INTEGER)), 0) AS g FROM %s) CROSS JOIN %s"
              .formatted(key, ROWS, ROWS);
    } else {
      behind.append(" + row_number() OVER () - 1");
    }
    names.stream().skip(place + 1L).forEach(name -> behind.append(", ").append(name));
    behind.append(" FROM " + from + " WHERE 1 ").append(text.tail());

    // The query mentions the last parameter, so that it takes as many values as the INSERT.
    String last = parameters == 0 ? "0" : "?" + parameters;
    String keylessRows =
        "%s SELECT NULL FROM (%s SELECT %s FROM %s WHERE %s IS NULL)"
            .formatted(text.with(), rows, last, ROWS, key);
    return new FlooredInsert(
        insert,
        keyDigest,
        FloorSubquery.asOperand(insert, new Gap(before.toString(), behind.toString())),
        parameters,
        text.hasQuery() ? keylessRows : null);
  }

  /**
   * Whether resolving a conflict may store a row under a key that is meant for a later row. An
   * upsert can change a key, and a foreign key action can fire a trigger that inserts a row.
   */
  private static boolean mayStoreOtherKeys(ParsedInsert insert, Schema schema) throws SQLException {
    if (!insert.text().resolvesConflicts) {
      return false;
    }
    List<RowWrite> stores =
        StatementRanges.of(withRowOfNulls(insert), schema).writes.stream()
            .filter(
                write -> write.kind() == RowWrite.Kind.INSERT && write.table() == insert.table())
            .toList();
    return stores.size() != 1 || !stores.get(0).hooked();
  }

  /**
   * Whether an upsert, RETURNING or the table's definition builds JSON. A JSON value loses its
   * subtype in the temporary table, so a function like {@code json_insert()} would quote it.
   */
  private static boolean readsJsonSubtype(ParsedInsert insert, Schema schema) throws SQLException {
    return Instruction.explain(schema.connection(), withRowOfNulls(insert)).stream()
        .anyMatch(each -> each.p4() != null && READS_SUBTYPE.matcher(each.p4()).matches());
  }

  /** Returns the INSERT with a trivial source, so that its bytecode shows how a row is stored. */
  private static String withRowOfNulls(ParsedInsert insert) {
    String row = " VALUES (NULL" + ", NULL".repeat(insert.given().size() - 1) + ") ";
    return insert.text().head() + row + insert.text().tail();
  }

  /** Returns the table name in lower case. */
  public String table() {
    return table;
  }

  /** See {@link KeyDigests}. */
  public int keyDigest() {
    return keyDigest;
  }

  /** Returns how many keys the INSERT may generate, counting a SELECT as one row. */
  public long keysFor(List<Object[]> parameterRows) {
    long keys = (long) unboundKeys * parameterRows.size();
    if (!boundKeys.isEmpty()) {
      for (Object[] row : parameterRows) {
        keys += boundKeys.stream().filter(key -> row[key] == null).count();
      }
    }
    return keys;
  }

  /**
   * Returns a query that takes the INSERT's parameters and yields a row for each generated key.
   * Returns null if the INSERT has a single row or no query, so that {@link #keysFor} suffices.
   */
  public String keylessRows() {
    return keylessRows;
  }

  /**
   * Returns the rewritten INSERT. All executions of a batch share the floor, because SQLite counts
   * on from the first row that is stored. The floor is a parameter where possible, so that replicas
   * compile the statement only once.
   */
  public Call call(List<Object[]> parameterRows, long floor) {
    if (parameterized == null || parameterRows.size() > KeyedInsert.ROWS_MAX) {
      return new Call(withLiteral(floor), parameterRows);
    }
    return new Call(
        parameterized.sql(),
        parameterRows.stream()
            .map(row -> KeyedInsert.withKey(row, parameterized.parameter(), floor))
            .toList());
  }

  /** Returns the rewritten INSERT of a program, which reads its floor from the given operand. */
  public Op.Sql inProgram(Op.Sql insert, int operand, long floor) {
    if (parameterized == null) {
      return insert.with(withLiteral(floor), insert.arguments());
    }
    List<Integer> arguments = new ArrayList<>(insert.arguments());
    arguments.add(parameterized.parameter(), operand);
    return insert.with(parameterized.sql(), arguments);
  }

  private String withLiteral(long floor) {
    return gap.before() + floor + gap.behind();
  }
}
