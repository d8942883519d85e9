package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Spells standard syntax as the casts and calls that SQLite can parse, and that the binder then
 * implements. For example, {@code seen::date + INTERVAL '7' DAY} becomes {@code CAST(seen AS date)
 * + lockstep_interval('7 DAY')}.
 */
public final class StandardSyntax {
  /** Marks ILIKE: {@code a ILIKE b} becomes {@code a LIKE lockstep_ilike() || b}. */
  public static final String ILIKE_MARKER = "lockstep_ilike";

  private static final Pattern RENAMED_FUNCTION =
      Pattern.compile(
          "lockstep_(?=(?:greatest|least|date_trunc|date_part|trunc|extract|interval)\\()");
  private static final Pattern ZONED_TYPE =
      Pattern.compile("(\\w+)\\s*+(\\([^)]*\\))?\\s*+WITH(OUT)?\\s+TIME\\s+ZONE");

  private StandardSyntax() {}

  /** Returns the label of a result column without an alias: its SQL, without added prefixes. */
  public static String label(String expanded) {
    return RENAMED_FUNCTION.matcher(expanded).replaceAll("");
  }

  /**
   * Returns the new text of a node other than a call, or null if the node stays.
   *
   * @param text has the new text of the node's operands
   */
  static String of(Expression node, EditedText text) throws StatementException {
    return switch (node.form()) {
      case POSTFIX_CAST, TYPED_LITERAL -> cast(node, text);
      case CAST ->
          node.name().contains("(") && !typeName(node.name()).equals(node.name())
              ? cast(node, text)
              : null;
      case INTERVAL -> IntervalSyntax.of(node, text);
      case STRING ->
          Character.toUpperCase(text.charAt(node.span().start())) == 'N'
              ? Words.string(node.name())
              : null;
      case LIKE -> node.name().endsWith("ILIKE") ? ilike(node, text) : null;
      case COLUMN -> isWord(node, "LOCALTIMESTAMP") ? "CAST(CURRENT_TIMESTAMP AS TIMESTAMP)" : null;

      default -> null;
    };
  }

  /** Whether the node is this word, without quotes and without a table. */
  static boolean isWord(Expression node, String word) {
    return node.detail() instanceof Detail.Column column
        && column.quote().isEmpty()
        && node.qualifier() == null
        && SqlNames.same(node.name(), word);
  }

  private static String cast(Expression node, EditedText text) throws StatementException {
    String operand = text.current(node.operand(0).span());
    String type = SqlNames.upper(node.name());

    return type.startsWith("INTERVAL")
        ? IntervalSyntax.ofValue(operand)
        : "CAST(" + operand + " AS " + typeName(node.name()) + ")";
  }

  /**
   * Shortens {@code TIMESTAMP(3) WITH TIME ZONE}, because SQLite allows no word after the
   * precision.
   */
  static String typeName(String written) {
    Matcher zoned = ZONED_TYPE.matcher(SqlNames.upper(written));
    return zoned.matches()
        ? zoned.group(1)
            + (zoned.group(3) == null ? "TZ" : "")
            + Objects.toString(zoned.group(2), "")
        : written;
  }

  private static String ilike(Expression node, EditedText text) {
    Expression pattern = node.operand(1);
    // Without parentheses, the marker would become a part of the JSON document.
    boolean hasPath = pattern.contains(part -> part.form() == Form.JSON_PATH);
    return (hasPath ? "%s %s %s() || (%s)%s" : "%s %s %s() || %s%s")
        .formatted(
            text.current(node.operand(0).span()),
            node.name().replace("ILIKE", "LIKE"),
            ILIKE_MARKER,
            text.current(pattern.span()),
            text.current(new Span(pattern.span().end(), node.span().end())));
  }
}
