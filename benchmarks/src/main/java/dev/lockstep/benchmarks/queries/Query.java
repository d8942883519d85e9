package dev.lockstep.benchmarks.queries;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A statement to be timed.
 *
 * @param parameters each a letter for the type, a colon and the value, such as {@code i:7}
 */
public record Query(String name, String sql, List<String> parameters) {
  private static final Pattern WRITE =
      Pattern.compile(
          "^(INSERT|UPDATE|DELETE|MERGE)\\b|\\bFOR UPDATE\\b", Pattern.CASE_INSENSITIVE);

  /** Reads lines of the form {@code name | SQL | parameter ; parameter}. */
  public static List<Query> parseAll(String text) {
    return text.lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Query::parse)
        .toList();
  }

  private static Query parse(String line) {
    String[] parts = line.split(" \\| ", -1);
    if (parts.length < 2 || parts.length > 3) {
      throw new IllegalArgumentException("Expected \"name | SQL | parameters\": " + line);
    }
    return new Query(
        parts[0], parts[1], parts.length == 2 ? List.of() : List.of(parts[2].split(" ; ", -1)));
  }

  boolean writes() {
    return WRITE.matcher(sql).find();
  }

  /** Whether the order of the rows is part of the result. */
  boolean isOrdered() {
    int order = sql.toUpperCase(Locale.ROOT).lastIndexOf("ORDER BY");
    String rest = sql.substring(Math.max(order, 0));
    return order >= 0 && count(rest, '(') == count(rest, ')');
  }

  private static long count(String text, char wanted) {
    return text.chars().filter(c -> c == wanted).count();
  }

  void bind(PreparedStatement statement) throws SQLException {
    for (int i = 0; i < parameters.size(); i++) {
      statement.setObject(i + 1, value(statement.getConnection(), parameters.get(i)));
    }
  }

  private static Object value(Connection connection, String parameter) throws SQLException {
    String value = parameter.substring(2);
    return switch (parameter.charAt(0)) {
      case 'i' -> Long.valueOf(value);
      case 'n' -> new BigDecimal(value);
      case 's' -> value;
      case 'd' -> LocalDate.parse(value);
      case 't' -> OffsetDateTime.parse(value);
      case 'u' -> UUID.fromString(value);
      case 'a' ->
          connection.createArrayOf(
              "bigint", Arrays.stream(value.split(",", -1)).map(Long::valueOf).toArray());
      default -> throw new IllegalArgumentException("Unknown type of parameter: " + parameter);
    };
  }
}
