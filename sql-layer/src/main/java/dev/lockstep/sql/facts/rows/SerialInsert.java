package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.InsertText.Value;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.runtime.function.SerialKeyFunction;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An INSERT into a table with a serial key, rewritten to take each row's key from {@link
 * SerialKeyFunction}. SQLite would count on from the greatest key, which differs between a step and
 * its commit. Immutable.
 */
public final class SerialInsert {
  /** SQLite compiles each row with a call as a SELECT, so more rows become one subquery. */
  private static final int REWRITTEN_ROWS_MAX = 100;

  /** Keeps SQLite from merging a subquery into its user, which would draw keys before sorting. */
  private static final String FENCE = " LIMIT -1 OFFSET 0";

  private static final Pattern INTEGER = Pattern.compile("\\d{1,18}");

  private static final String NAMES =
      "SELECT t.name, c.name FROM sqlite_schema AS t, pragma_table_info(t.name) AS c"
          + " WHERE t.type = 'table' AND lower(t.name) = ? AND c.pk";

  /**
   * The keys of some executions, as far as text and parameters show them.
   *
   * @param omitted how many rows are known to need a key
   * @param mayNeedMore whether further rows may need one
   * @param greatestGiven the greatest key that a row is known to bring, or 0
   */
  public record Keys(long omitted, boolean mayNeedMore, long greatestGiven) {
    public Keys plus(Keys other) {
      return new Keys(
          omitted + other.omitted,
          mayNeedMore || other.mayNeedMore,
          Math.max(greatestGiven, other.greatestGiven));
    }

    public boolean mayBeNeeded() {
      return omitted > 0 || mayNeedMore;
    }
  }

  private final String table;
  private final String declaredName;
  private final int keyDigest;
  private final String sql;

  /** The keys of one execution that the text alone shows. */
  private final Keys ofText;

  /** The 0-based indexes of the parameters that are keys of rows. */
  private final List<Integer> boundKeys = new ArrayList<>();

  private SerialInsert(ParsedInsert insert, Schema schema) throws SQLException {
    Schema.Row names = schema.query(NAMES, insert.table().name).get(0);
    table = insert.table().name;
    declaredName = (String) names.values().get(0);
    keyDigest = KeyDigests.of(insert.table(), schema);
    ofText = readKeys(insert);
    sql = withKeysOfTriggers(rewrite(insert), (String) names.values().get(1));
  }

  /** Rewrites a statement that compiles. Returns null if it is no INSERT with a serial key. */
  public static SerialInsert of(String sql, Schema schema) throws SQLException {
    InsertText text = InsertText.of(sql);
    ParsedInsert insert = text == null ? null : ParsedInsert.withCounter(text, schema);
    return insert == null || !insert.hasRowidKey() ? null : new SerialInsert(insert, schema);
  }

  /** Returns the table of an INSERT in lower case, or null for any other statement. */
  public static String tableOf(String sql) {
    InsertText text = InsertText.of(sql);
    return text == null ? null : text.table;
  }

  private Keys readKeys(ParsedInsert insert) {
    InsertText text = insert.text();
    if (text.rows.isEmpty() || insert.keyPlace() < 0) {
      return new Keys(text.rows.size(), text.rows.isEmpty(), 0);
    }
    Keys keys = new Keys(0, false, 0);
    for (List<Value> row : text.rows) {
      Value key = row.get(insert.keyPlace());
      String literal = key.isNumber() ? text.text(key).strip() : "";
      if (key.parameter() > 0) {
        boundKeys.add(key.parameter() - 1);
      } else if (INTEGER.matcher(literal).matches()) {
        keys = keys.plus(new Keys(0, false, Long.parseLong(literal)));
      } else {
        keys = keys.plus(new Keys(key.isNull() ? 1 : 0, !key.isNull(), 0));
      }
    }
    return keys;
  }

  private String rewrite(ParsedInsert insert) {
    InsertText text = insert.text();
    String head = insert.keyPlace() < 0 ? text.headWith(insert.table().rowidName) : text.head();
    boolean inPlace = !text.rows.isEmpty() && text.rows.size() <= REWRITTEN_ROWS_MAX;
    return head + " " + (inPlace ? asValues(insert) : asQuery(insert)) + " " + text.tail();
  }

  private String asValues(ParsedInsert insert) {
    StringJoiner rows = new StringJoiner(", ", insert.text().beforeRows(), "");
    for (List<Value> row : insert.text().rows) {
      rows.add("(" + withKey(row.stream().map(insert.text()::text).toList(), insert) + ")");
    }
    return rows.toString();
  }

  private String asQuery(ParsedInsert insert) {
    List<String> columns = List.of("*");
    String rows = "SELECT * FROM (" + insert.text().source() + ")";
    if (insert.keyPlace() >= 0) {
      // An empty first branch names the columns.
      columns = IntStream.range(0, insert.given().size()).mapToObj(i -> "c" + i).toList();
      rows =
          columns.stream()
              .map(name -> "NULL AS " + name)
              .collect(Collectors.joining(", ", "SELECT ", " WHERE 0 UNION ALL " + rows));
    }
    // WHERE keeps SQLite from taking a following ON CONFLICT for a join's condition.
    return "SELECT " + withKey(columns, insert) + " FROM (" + rows + FENCE + ") WHERE 1";
  }

  private String withKey(List<String> values, ParsedInsert insert) {
    List<String> keyed = new ArrayList<>(values);
    if (insert.keyPlace() < 0) {
      keyed.add(SerialKeyFunction.next(table));
    } else {
      keyed.set(
          insert.keyPlace(), SerialKeyFunction.givenOrNext(table, values.get(insert.keyPlace())));
    }
    return String.join(", ", keyed);
  }

  /** Replaces the keys that {@code FoldedInsert} computes for BEFORE triggers that read them. */
  private String withKeysOfTriggers(String insert, String key) {
    String last = CounterUpdate.lastInside(declaredName, key);
    return insert
        .replace(last + " + 1", SerialKeyFunction.required(SerialKeyFunction.ofStatement(table)))
        .replace(
            last + " + row_number() OVER ()",
            SerialKeyFunction.required(SerialKeyFunction.next(table)));
  }

  /** Returns the table's name in lower case. */
  public String table() {
    return table;
  }

  /** Returns the table's name as its counter has it. */
  public String declaredName() {
    return declaredName;
  }

  /** See {@link KeyDigests}; 0 if the table has none. */
  public int keyDigest() {
    return keyDigest;
  }

  /** Returns the rewritten INSERT, which has the same parameters. */
  public String sql() {
    return sql;
  }

  /** Returns the keys of one execution for each row of parameters. */
  public Keys keysOf(List<Object[]> parameterRows) {
    long omitted = ofText.omitted * parameterRows.size();
    long greatest = ofText.greatestGiven;
    for (Object[] row : boundKeys.isEmpty() ? List.<Object[]>of() : parameterRows) {
      for (int key : boundKeys) {
        omitted += row[key] == null ? 1 : 0;
        greatest = row[key] instanceof Long given ? Math.max(greatest, given) : greatest;
      }
    }
    return new Keys(omitted, ofText.mayNeedMore, greatest);
  }

  /** Returns a query that takes a table's next reserved key, as {@code nextval()} would. */
  public static String ofNextValue(String table, String label) {
    return "SELECT %s(%s, %s, 1) AS %s"
        .formatted(
            CurrentValueFunctions.SET,
            Words.string(table),
            SerialKeyFunction.required(SerialKeyFunction.next(table)),
            Words.name(label));
  }

  /** Returns the keys of a routine's statement, which runs any number of times with any values. */
  public static Keys keysInRoutine() {
    return new Keys(0, true, 0);
  }
}
