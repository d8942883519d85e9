package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the uses of a whole record in terms of its fields, because SQLite has no row values. */
final class WholeRecords {

  /** SQLite limits the arguments of a function to fewer than the columns of a table. */
  private static final int FIELDS_PER_CALL = 40;

  private WholeRecords() {}

  /** Replaces {@code record.*} with the fields in a list, and elsewhere with the record's name. */
  static String withoutStars(String written, Variables variables) throws StatementException {
    String sql = withoutParentheses(written, variables);
    Words words = new Words(sql, ClientTokens.of(sql));
    EditedText text = new EditedText(sql);
    for (int i = 1; i < words.size(); i++) {
      Map<String, String> fields =
          words.isSymbol(i + 1, '.') && words.isSymbol(i + 2, '*')
              ? variables.fields(SqlNames.lower(words.unquoted(i)))
              : null;
      if (fields != null) {
        String record = words.text(i, i + 1);
        text.replace(
            new Span(words.tokens().get(i).start(), words.tokens().get(i + 2).end()),
            isInList(words, i)
                ? fields.keySet().stream()
                    .map(field -> record + "." + SqlNames.quoted(field))
                    .collect(Collectors.joining(", "))
                : record);
      }
    }
    return text.current();
  }

  /** Replaces {@code (record).field} with {@code record.field}. */
  private static String withoutParentheses(String sql, Variables variables)
      throws StatementException {
    Words words = new Words(sql, ClientTokens.of(sql));
    EditedText text = new EditedText(sql);
    for (int i = 1; i < words.size(); i++) {
      if (words.isSymbol(i - 1, '(')
          && words.isSymbol(i + 1, ')')
          && words.isSymbol(i + 2, '.')
          && variables.fields(SqlNames.lower(words.unquoted(i))) != null) {
        text.replace(
            new Span(words.tokens().get(i - 1).start(), words.tokens().get(i + 1).end()),
            " " + words.text(i, i + 1));
      }
    }
    return text.current();
  }

  private static boolean isInList(Words words, int record) {
    boolean beginsItem =
        words.isSymbol(record - 1, ',')
            || words.isOneOf(record - 1, "SELECT", "DISTINCT", "RETURNING")
            || (words.isSymbol(record - 1, '(')
                && record > 1
                && !words.isOneOf(record - 2, "TO_JSON", "TO_JSONB", "ROW_TO_JSON"));
    return beginsItem
        && !(record + 3 < words.size() && words.unquoted(record + 3).matches("(?i)IS|[=<>!]"));
  }

  /**
   * Returns the SQL for an operation on whole records, or null if it is not supported.
   *
   * @param first the fields of the first operand
   * @param second those of the second, or null if that is no record
   */
  static String operation(Expression node, Map<String, String> first, Map<String, String> second) {
    if (node.detail() instanceof Detail.Is is) {
      if (!is.distinctFrom() && node.operand(1).form() == Form.NULL) {
        return first.values().stream()
            .map(field -> field + (is.not() ? " IS NOT NULL" : " IS NULL"))
            .collect(Collectors.joining(" AND ", "(", ")"));
      }
      return compared(first, is.not() == is.distinctFrom(), second);
    }
    // In a comparison of records, unlike one of row constructors, NULL equals NULL.
    return node.form() == Form.COMPARISON && node.name().matches("=|<>|!=")
        ? compared(first, node.name().equals("="), second)
        : null;
  }

  /**
   * Returns the SQL for a record as JSON or JSONB.
   *
   * @param isAbsent whether the record is NULL until a field is assigned, as OLD is in an INSERT
   */
  static String asJson(Map<String, String> fields, String type, boolean isAbsent) {
    StringBuilder text = new StringBuilder("concat('{'");
    int count = 0;
    for (Map.Entry<String, String> field : fields.entrySet()) {
      String key = (count++ == 0 ? "" : ",") + Json.quoted(field.getKey()) + ":";
      text.append(count % FIELDS_PER_CALL == 0 ? ") || concat(" : ", ")
          .append(Words.string(key))
          .append(", coalesce(CAST(to_json(" + field.getValue() + ") AS TEXT), 'null')");
    }
    String json = "CAST(" + text + ", '}') AS " + type + ")";
    if (!isAbsent) {
      return json;
    }
    return fields.values().stream()
        .map(field -> field + " IS NOT NULL")
        .collect(Collectors.joining(", ", "(CASE WHEN TRUE IN (", ") THEN " + json + " END)"));
  }

  private static String compared(
      Map<String, String> first, boolean asEqual, Map<String, String> second) {
    return second == null
        ? null
        : "((%s) IS %sDISTINCT FROM (%s))"
            .formatted(
                String.join(", ", first.values()),
                asEqual ? "NOT " : "",
                String.join(", ", second.values()));
  }
}
