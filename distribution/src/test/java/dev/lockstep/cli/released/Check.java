package dev.lockstep.cli.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statement with its expected outcome. A file of checks has these kinds of lines:
 *
 * <pre>
 * # a comment
 * SELECT id, title FROM maker
 * &gt; 1 | a row of the query above
 * searches by_due: SELECT …     the plan must search an index whose name contains by_due
 * fails 23505: INSERT …         the statement must fail with this SQLSTATE
 * </pre>
 */
record Check(Kind kind, String argument, String sql, List<String> rows) {
  private static final Pattern PREFIXED = Pattern.compile("(searches|fails) (\\w+): (.*)");

  enum Kind {
    RUNS,
    SEARCHES,
    FAILS
  }

  /** Returns the checks in the file {@code NAME.checks}. */
  static List<Check> allOf(String name) throws IOException {
    try (InputStream text = Check.class.getResourceAsStream(name + ".checks")) {
      return allIn(new String(text.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private static List<Check> allIn(String text) {
    List<Check> checks = new ArrayList<>();
    for (String line : text.lines().toList()) {
      Matcher prefixed = PREFIXED.matcher(line);
      if (line.startsWith("> ")) {
        checks.get(checks.size() - 1).rows.add(line.substring(2));
      } else if (prefixed.matches()) {
        Kind kind = prefixed.group(1).equals("fails") ? Kind.FAILS : Kind.SEARCHES;
        checks.add(new Check(kind, prefixed.group(2), prefixed.group(3), new ArrayList<>()));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        checks.add(new Check(Kind.RUNS, "", line, new ArrayList<>()));
      }
    }
    return checks;
  }

  Check withSql(String other) {
    return new Check(kind, argument, other, rows);
  }

  void verify(Connection connection) throws SQLException {
    if (kind == Kind.FAILS) {
      assertThatExceptionOfType(SQLException.class)
          .as(sql)
          .isThrownBy(() -> run(connection, sql))
          .satisfies(e -> assertThat(e.getSQLState()).as("%s: %s", sql, e).isEqualTo(argument));
      return;
    }
    assertThat(run(connection, sql)).as(sql).isEqualTo(rows);
    if (kind == Kind.SEARCHES) {
      assertThat(String.join("\n", run(connection, "EXPLAIN QUERY PLAN " + sql)))
          .as(sql)
          .containsPattern("SEARCH .* INDEX \\S*" + argument);
    }
  }

  /** Runs a statement, and returns a line for each row. */
  static List<String> run(Connection connection, String sql) throws SQLException {
    List<String> lines = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          StringJoiner line = new StringJoiner(" | ");
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            line.add(rows.getString(i));
          }
          lines.add(line.toString());
        }
      }
    }
    return lines;
  }
}
