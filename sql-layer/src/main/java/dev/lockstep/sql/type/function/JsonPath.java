package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RowRules;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rule that reads a value of the expected kind from a JSONB column with one path. Values of
 * other kinds take the usual SQL.
 *
 * @param path SQLite's path, as a literal
 * @param word a part of the usual SQL
 */
record JsonPath(Call call, String document, String path, String word) {
  private static final Pattern PLAIN_KEY = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern PLAIN_KEYS =
      Pattern.compile("\\{[A-Za-z_]\\w*+(, ?[A-Za-z_]\\w*+)*+}");

  /** Returns the SQL for the call, which is {@code #>>} or ends a chain of arrows with a text. */
  static String text(Call call, String usual) throws StatementException {
    JsonPath path = of(call, call.node());
    if (path == null || !path.applies()) {
      return usual;
    }
    String scalars =
        "CASE ifnull(json_type(%1$s, %2$s), 'null') WHEN 'text' THEN %1$s ->> %2$s"
            + " WHEN 'null' THEN NULL WHEN 'integer' THEN %1$s -> %2$s"
            + " WHEN 'real' THEN %1$s -> %2$s ELSE ";
    return scalars.formatted(path.document, path.path) + usual + " END";
  }

  /** Returns the call, which is a cast to a built-in type. */
  static Operand cast(Call call, Operand usual) throws StatementException {
    SqlType type = usual.type();
    String test = testFor(type);
    JsonPath path = test == null ? null : of(call, call.node().operand(0).ungrouped());
    if (test == null || path == null) {
      return usual;
    }
    // The cast of a number's text gives an integer for 2.0, as Lockstep's does.
    String value = type.is(Kind.DECIMAL) ? "CAST(%1$s -> %2$s AS NUMERIC)" : "%1$s ->> %2$s";
    String sql = path.either(test, value, usual.exact().sql());
    if (sql.equals(usual.exact().sql())) {
      return usual;
    }
    return usual.isLong() ? LongDecimals.ofComputed(usual, sql) : usual.marked(sql, type);
  }

  /** Returns the condition under which a value fits a type. A short number is always in range. */
  private static @Nullable String testFor(SqlType type) {
    String isNumber = "json_type(%1$s, %2$s) IN ('integer'";
    String isShort = ") AND length(%1$s -> %2$s) < ";
    if (type.is(Kind.BOOLEAN)) {
      return "json_type(%1$s, %2$s) IN ('true', 'false')";
    } else if (type.is(Kind.INTEGER)) {
      return isNumber
          + isShort
          + Long.toString(Long.MAX_VALUE >> (Long.SIZE - type.size())).length();
    }
    return type.is(Kind.DECIMAL) && type.scale() < 0
        ? isNumber + ", 'real'" + isShort + Decimals.DIGITS_MAX
        : null;
  }

  private boolean applies() {
    return RowRules.apply(call.context(), RewriteRule.JSON_PATH, call.node(), word);
  }

  private String either(String test, String value, String usual) {
    if (!applies()) {
      return usual;
    }
    String cases = "CASE WHEN " + test + " THEN " + value + " WHEN %1$s ->> %2$s NOTNULL THEN ";
    return cases.formatted(document, path) + usual + " END";
  }

  /** Returns null unless the node reads a text from a column, with constant and plain keys. */
  private static @Nullable JsonPath of(Call call, Bound text) throws StatementException {
    // A shorter chain may be the key of a grouping set, which Calcite must find again.
    if (!call.context().allows(RewriteRule.JSON_PATH) || call.context().hasAnalyticalForm()) {
      return null;
    }
    String path = "";
    String word = null;
    Bound node = text;
    for (String suffix = ">>"; isStep(node, suffix); suffix = ">") {
      String steps = steps(node);
      if (steps == null) {
        return null;
      }
      path = steps + path;
      if (word == null && node.operand(1).literal() instanceof String key) {
        word = Coercion.literal(key);
      }
      node = node.operand(0).ungrouped();
    }
    return word != null && RowRules.isColumn(node) && node.type().matches(JsonTypes.JSONB)
        ? new JsonPath(call, call.lower(node).sql(), Coercion.literal("$" + path), word)
        : null;
  }

  private static boolean isStep(Bound node, String suffix) {
    return node.meaning() instanceof Overload
        && node.operands().size() == 2
        && List.of("-" + suffix, "#" + suffix).contains(Operators.nameOf(node.syntax()));
  }

  private static @Nullable String steps(Bound step) {
    Object key = step.operand(1).literal();
    if (Operators.nameOf(step.syntax()).startsWith("#")) {
      return key instanceof String keys && PLAIN_KEYS.matcher(keys).matches() && !hasNull(keys)
          ? keys.replaceAll("[{,] ?", ".").replace("}", "")
          : null;
    } else if (key instanceof Long index) {
      return index >= 0 && index <= Integer.MAX_VALUE ? "[" + index + "]" : null;
    }
    return key instanceof String name && PLAIN_KEY.matcher(name).matches() ? "." + name : null;
  }

  private static boolean hasNull(String array) {
    return SqlNames.lower(array).contains("null");
  }
}
