package dev.lockstep.testkit.postgres;

import static java.util.stream.Collectors.joining;

import dev.lockstep.testkit.postgres.Script.Case;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A system's answer to a statement.
 *
 * @param outcome {@code rows}, {@code done}, an update count as in {@code 3 changed}, or an
 *     SQLSTATE
 * @param rows the values, as {@link Values#text} writes them
 * @param message the error or the first warning; empty if there is neither
 */
record Answer(String outcome, List<Column> columns, List<List<String>> rows, String message) {
  private static final String ROWS = "rows";
  private static final String DONE = "done";
  private static final String CHANGED = " changed";
  private static final String BAR = " | ";
  private static final Pattern CHANGE = Pattern.compile("(?i)INSERT|UPDATE|DELETE|MERGE|WITH");

  /**
   * A column of the result.
   *
   * @param classes the classes of the objects that the driver has returned; not recorded
   */
  record Column(String label, String type, Set<String> classes) {}

  static Answer failure(String state, String message) {
    return new Answer(state, List.of(), List.of(), message);
  }

  static Answer of(Connection connection, String sql) {
    return of(connection, sql, Reading.OBJECTS);
  }

  private static Answer of(Connection connection, String sql, Reading reading) {
    try (Statement statement = connection.createStatement()) {
      return read(statement, sql, statement.execute(sql), reading);
    } catch (SQLException e) {
      return failure(String.valueOf(e.getSQLState()), e.getMessage());
    }
  }

  static Answer of(Connection connection, Case asked, Reading reading) {
    if (!asked.parameters().isEmpty()) {
      try (PreparedStatement statement = connection.prepareStatement(asked.sql())) {
        for (int i = 0; i < asked.parameters().size(); i++) {
          asked.parameters().get(i).bind(statement, i + 1);
        }
        return read(statement, asked.sql(), statement.execute(), reading).inOrderOf(asked);
      } catch (SQLException e) {
        return failure(String.valueOf(e.getSQLState()), e.getMessage());
      }
    }
    return of(connection, asked.sql(), reading).inOrderOf(asked);
  }

  private static Answer read(Statement statement, String sql, boolean hasRows, Reading reading)
      throws SQLException {
    List<Column> columns = new ArrayList<>();
    List<List<String>> rows = new ArrayList<>();
    String outcome = DONE;
    if (hasRows) {
      outcome = ROWS;
      ResultSet result = statement.getResultSet();
      ResultSetMetaData described = result.getMetaData();
      for (int i = 1; i <= described.getColumnCount(); i++) {
        String type = reading.type(described, i);
        columns.add(new Column(Values.text(described.getColumnLabel(i)), type, new TreeSet<>()));
      }
      while (result.next()) {
        rows.add(readRow(result, columns, reading));
      }
    } else if (CHANGE.matcher(sql).lookingAt()) {
      outcome = statement.getUpdateCount() + CHANGED;
    }
    SQLException warning = statement.getWarnings();
    return new Answer(outcome, columns, rows, warning == null ? "" : warning.getMessage());
  }

  private static List<String> readRow(ResultSet result, List<Column> columns, Reading reading)
      throws SQLException {
    List<String> row = new ArrayList<>();
    for (Column column : columns) {
      int place = row.size() + 1;
      Object value = result.getObject(place);
      if (value != null) {
        column.classes().add(Values.className(value));
      }
      row.add(reading.value(result, place, column.type()));
    }
    return row;
  }

  private Answer inOrderOf(Case asked) {
    if (!asked.prefix().equals("unordered")) {
      return this;
    }
    Comparator<List<String>> byValues =
        Comparator.comparing(row -> row.stream().map(Values::canonical).collect(joining(BAR)));
    return new Answer(outcome, columns, rows.stream().sorted(byValues).toList(), message);
  }

  /** Reads what {@link #record} has written. */
  static Answer parse(List<String> record) {
    if (record.isEmpty() || record.get(0).matches("\\d+" + CHANGED)) {
      return new Answer(record.isEmpty() ? DONE : record.get(0), List.of(), List.of(), "");
    }
    List<List<String>> lines =
        record.stream().map(line -> List.of(line.split(Pattern.quote(BAR), -1))).toList();
    List<Column> columns = new ArrayList<>();
    for (String heading : lines.get(0)) {
      int space = heading.lastIndexOf(' ');
      columns.add(new Column(heading.substring(0, space), heading.substring(space + 1), Set.of()));
    }
    return new Answer(ROWS, columns, lines.subList(1, lines.size()), "");
  }

  /** Returns the lines that stand below the statement in a {@link Script}. */
  List<String> record() {
    if (!outcome.equals(ROWS)) {
      return outcome.endsWith(CHANGED) ? List.of(outcome) : List.of();
    }
    List<String> headings = columns.stream().map(each -> each.label + " " + each.type).toList();
    return Stream.concat(Stream.of(headings), rows.stream())
        .map(line -> String.join(BAR, line))
        .toList();
  }

  boolean failed() {
    return !outcome.equals(ROWS) && !outcome.equals(DONE) && !outcome.endsWith(CHANGED);
  }

  /** Returns the outcome, or else the rows without the scale of their decimals. */
  String value() {
    if (!outcome.equals(ROWS)) {
      return outcome;
    }
    return rows.stream()
        .map(row ->
            IntStream.range(0, row.size())
                .mapToObj(i -> isDecimal(i) ? Values.canonical(row.get(i)) : row.get(i))
                .collect(joining(BAR)))
        .collect(joining("; ", "[", "]"));
  }

  private boolean isDecimal(int column) {
    return columns.get(column).classes().contains("BigDecimal");
  }

  /**
   * Splits the answer into facts with names such as {@code type 2}, which can differ one by one.
   */
  Map<String, String> facts() {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("outcome", outcome);
    for (int i = 0; i < columns.size(); i++) {
      int column = i;
      facts.put("label " + (i + 1), columns.get(i).label());
      facts.put("type " + (i + 1), columns.get(i).type());
      facts.put(
          "values " + (i + 1), rows.stream().map(row -> row.get(column)).collect(joining(BAR)));
    }
    return facts;
  }

  @Override
  public String toString() {
    return value() + " " + message;
  }
}
