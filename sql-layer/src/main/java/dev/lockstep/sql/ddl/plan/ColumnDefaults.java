package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Set;

/**
 * Translates column defaults written for other databases in SQLite's mode: function calls and
 * literals with a cast. A default such as now() + 1 would compute nonsense, so it stays an error.
 */
public final class ColumnDefaults extends DefaultsWalker {
  private static final int SECONDS_CHARS = "2026-01-31 10:00:00".length();
  private static final int FRACTION_DIGITS_MAX = 3;
  private static final Set<Form> LITERALS =
      Set.of(Form.NULL, Form.NUMBER, Form.STRING, Form.BLOB, Form.NOW);

  /**
   * A column default's cast to one of these types, as in {@code 'abc'::text}, can simply be
   * removed. A cast to another type may change the value, as in {@code 'f'::boolean}.
   */
  private static final Set<String> TEXT_TYPES =
      Set.of("text", "varchar", "character", "character varying", "bpchar", "json", "jsonb");

  private static final Set<String> BARE_FUNCTIONS =
      Set.of(
          "current_catalog",
          "current_role",
          "current_schema",
          "current_user",
          "localtime",
          "localtimestamp",
          "session_user",
          "user");

  private ColumnDefaults(String sql) {
    super(sql);
  }

  /** Returns the statement with its defaults in SQLite's dialect. */
  static String translate(String sql, StatementTree tree) {
    return new ColumnDefaults(sql).edit(tree);
  }

  /** Whether SQLite accepts the expression after DEFAULT only in parentheses. */
  public static boolean needsParentheses(Expression value) {
    return switch (value.form()) {
      case NULL, NUMBER, STRING, BLOB, NOW, GROUP, ROW, SUBQUERY -> false;
      case COLUMN -> value.qualifier() != null;
      case SIGN -> !LITERALS.contains(value.operand(0).form()) || isNegative(value.operand(0));
      default -> true;
    };
  }

  /** Whether a default is a function of the standard mode without parentheses, and not a text. */
  public static boolean isBareFunction(String value) {
    return BARE_FUNCTIONS.contains(SqlNames.lower(value));
  }

  private static boolean isNegative(Expression literal) {
    return literal.form() == Form.NUMBER && literal.name().startsWith("-");
  }

  @Override
  public void expression(Expression node) {
    if (beginsDefault(node)) {
      String translated = translated(node);
      if (translated == null) {
        super.expression(node);
      } else {
        edited.replace(node.span(), translated);
      }
    }
  }

  /** Returns SQLite's form of a value, or null if the value needs none or has none. */
  private String translated(Expression value) {
    if (value.form() == Form.POSTFIX_CAST) {
      Expression operand = value.operand(0);
      boolean keepsValue =
          (operand.form() == Form.STRING
                  || operand.form() == Form.BLOB
                  || operand.form() == Form.NULL)
              && TEXT_TYPES.contains(SqlNames.lower(value.name()).replaceAll("\\s+", " "));
      return keepsValue ? edited.original(operand.span()) : null;
    } else if (value.form() != Form.CALL || !value.clauses().isEmpty()) {
      return value.operands().isEmpty()
              && SqlNames.same("LOCALTIMESTAMP", edited.original(value.span()))
          ? "CURRENT_TIMESTAMP"
          : null;
    }
    return switch (value.name()) {
      case "now", "current_timestamp", "localtimestamp" -> clock(value.operands());
      case "gen_random_uuid" -> value.operands().isEmpty() ? "(gen_random_uuid())" : null;
      default -> null;
    };
  }

  /** Keeps as many fractional digits as {@code CURRENT_TIMESTAMP(n)} has in a query. */
  private String clock(List<Expression> arguments) {
    String digits = arguments.isEmpty() ? "0" : edited.original(arguments.get(0).span());
    if (arguments.size() > 1 || !digits.matches("[0-9]")) {
      return null;
    } else if (digits.equals("0")) {
      return "CURRENT_TIMESTAMP";
    }
    int chars = SECONDS_CHARS + 1 + Math.min(Integer.parseInt(digits), FRACTION_DIGITS_MAX);
    return "(substr(strftime('%Y-%m-%d %H:%M:%f', 'now'), 1, " + chars + "))";
  }
}
