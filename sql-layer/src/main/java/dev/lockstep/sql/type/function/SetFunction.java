package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A function that returns rows, defined by a query in the standard mode.
 *
 * @param columns PostgreSQL's names for the columns
 * @param query calls its results c1, c2 and so on, and the row's number {@code ordinal}. {@code $1}
 *     stands for the first argument, and {@code $*} for all
 */
public record SetFunction(String name, List<String> columns, String query) {
  private static final int ZIPPED_MAX = 100;
  private static final Pattern ARGUMENT = Pattern.compile("\\$([1-9*])");

  /**
   * A column of a function that {@link #each} defines.
   *
   * @param value may use the array as {@code lockstep_set}, and {@code json_each}'s {@code key},
   *     {@code value} and {@code type}
   */
  record Column(String name, String value) {}

  static Column column(String name, String value) {
    return new Column(name, value);
  }

  /** Defines a function that has a row for each element of a JSON array. */
  static SetFunction each(String name, String array, Column... columns) {
    return each(name, array, "lockstep_set", columns);
  }

  /** Like the other {@code each}, for a set that the expression {@code json} turns into JSON. */
  static SetFunction each(String name, String set, String json, Column... columns) {
    StringBuilder query = new StringBuilder("SELECT ");
    for (int i = 0; i < columns.length; i++) {
      Words value = Words.of(columns[i].value());
      query
          .append(
              value.replaceEach(at ->
                  value.isOneOf(at, "KEY", "VALUE", "TYPE")
                      ? "lockstep_each." + value.unquoted(at)
                      : null))
          .append(" AS c" + (i + 1) + ", ");
    }
    // The subquery keeps the columns of json_each, such as id, from hiding those in the arguments.
    query.append(
        "CAST(lockstep_each.key + 1 AS LOCKSTEP_INTEGER(64)) AS ordinal FROM (SELECT %s AS lockstep_set) AS lockstep_argument, json_each(%s) AS lockstep_each"
            .formatted(set, json));
    return new SetFunction(name, Stream.of(columns).map(Column::name).toList(), query.toString());
  }

  /** Returns a function that has only one of these columns. */
  public SetFunction field(String column) throws StatementException {
    int number = columns.indexOf(column) + 1;
    if (number == 0) {
      throw Refusal.of(SqlState.UNDEFINED_COLUMN, name + "() has no column " + column);
    }
    return new SetFunction(
        name,
        List.of(column),
        "SELECT c%s AS c1, ordinal FROM (%s) AS lockstep_fields".formatted(number, query));
  }

  /** Returns the query for a call. */
  public String rows(List<String> arguments) throws StatementException {
    int count = arguments.size();
    if (count == 0
        || query.contains("$" + (count + 1))
        || !(query.contains("$*") || query.contains("$" + count))) {
      throw Refusal.of(
          SqlState.UNDEFINED_FUNCTION, "wrong number of arguments to function " + name + "()");
    }
    return ARGUMENT
        .matcher(query)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1).equals("*")
                    ? String.join(", ", arguments)
                    : "(" + arguments.get(Integer.parseInt(found.group(1)) - 1) + ")"));
  }

  /** Puts the rows of queries with one column side by side. NULL fills up the shorter ones. */
  public static String zip(List<String> queries) throws StatementException {
    if (queries.size() == 1) {
      return queries.get(0);
    } else if (queries.size() > ZIPPED_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "at most " + ZIPPED_MAX + " sets can stand side by side");
    }
    StringBuilder results = new StringBuilder();
    StringJoiner union = new StringJoiner(" UNION ALL ");
    for (int i = 1; i <= queries.size(); i++) {
      results.append("max(c%1$s) AS c%1$s, ".formatted(i));
      StringBuilder values = new StringBuilder();
      for (int column = 1; column <= queries.size(); column++) {
        values.append(column == i ? "c1" : "NULL").append(" AS c" + column + ", ");
      }
      union.add("SELECT %sordinal FROM (%s)".formatted(values, queries.get(i - 1)));
    }
    return "SELECT %sordinal FROM (%s) GROUP BY ordinal".formatted(results, union);
  }
}
