package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Trait;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Binds {@code ->} and {@code ->>} to SQLite's operators, which are fast and which other programs
 * can evaluate. SQLite leaves out the blanks of JSONB's normal form, so they are put back.
 */
final class JsonArrows {
  /** The keys that SQLite misreads. A path such as {@code $.a} keeps SQLite's meaning. */
  private static final Pattern ODD_KEY =
      Pattern.compile("(?s)|\\[.*|\\$[^.\\[].*|(?!\\$).*[\"\\\\].*");

  private static final Pattern SEARCH =
      Pattern.compile("length|instr|lockstep_regexp_\\w+|!?~\\*?|SIMILAR TO");

  private final RewriteContext context;

  /** SQLite's own SQL for documents. A further arrow uses it, as the indexes of 0.2.0 do. */
  private final Map<Span, String> sqliteForms = new HashMap<>();

  /** For each {@code ->>} on JSONB, the SQL that gives objects and arrays with their blanks. */
  private final Map<Span, String> spacedForms = new HashMap<>();

  JsonArrows(RewriteContext context) {
    this.context = context;
  }

  void noteCast(Expression cast, Operand value) {
    boolean keepsText = SqlNames.same("JSON", cast.name());
    if (keepsText || (SqlNames.same("JSONB", cast.name()) && !value.adapts())) {
      sqliteForms.put(cast.span(), "json(" + value.sql() + ")");
    }
  }

  Operand asInSqlite(Operand document) {
    String sql =
        document.node() == null ? null : sqliteForms.get(document.node().ungrouped().span());
    return sql == null
        ? document
        : document.with(
            document.node().form() == Form.GROUP ? "(" + sql + ")" : sql, document.type());
  }

  /** Gives a result of {@code ->>} its blanks. No index serves this form. */
  Operand spaced(Operand text) {
    String sql =
        context.isPortable() || text.node() == null
            ? null
            : spacedForms.get(text.node().ungrouped().span());
    return sql == null ? text : context.put(text.marked(sql, OperandType.TEXT));
  }

  List<Operand> spaced(List<Operand> texts) {
    return texts.stream().map(this::spaced).toList();
  }

  /** Whether a node measures or searches a text. Indexes rarely hold such a call. */
  static boolean seesBlanks(Expression node) {
    return node.form() == Form.CALL
        && SEARCH.matcher(Objects.toString(OperatorRules.nameOf(node), node.name())).matches();
  }

  /** Adds the blanks in a comparison with the literal text of an object or array. */
  List<Operand> compared(List<Operand> sides) {
    boolean needsBlanks =
        !spacedForms.isEmpty()
            && sides.stream()
                .anyMatch(
                    side ->
                        side.literal() instanceof String text
                            && (text.startsWith("{") || text.startsWith("[")));
    return needsBlanks ? spaced(sides) : sides;
  }

  Operand apply(Expression node, Operand document, Operand key, NameScope scope)
      throws StatementException {
    boolean keepsJson = node.name().equals("->");
    boolean isJsonb = document.type().matches(JsonRules.JSONB);
    if (isJsonb && key.literal() instanceof String name && ODD_KEY.matcher(name).matches()) {
      String sql = "lockstep_jsonb_extract_path(" + document.sql() + ", " + key.sql() + ")";
      Operand member = context.keep(node, JsonRules.JSONB).marked(sql, JsonRules.JSONB);
      return keepsJson ? member : unquoted(member);
    }
    // A key from a column is quoted, since it may look like a path.
    Operand path =
        isJsonb && key.is(OperandType.Kind.TEXT) && isColumn(key, scope)
            ? context.put(
                key.marked(
                    "'$.' || nullif(json_quote(" + key.sql() + "), 'null')", OperandType.TEXT))
            : key;
    String json = context.put(asInSqlite(document)).sql() + " -> " + path.sql();
    Operand element =
        context.keep(
            node,
            OperandType.ANY.with(JsonRules.isJsonb(document) ? Trait.JSONB : Trait.JSON, true));
    if (!isJsonb) {
      return keepsJson ? element : text(element, json);
    }
    // Only a part of a normal document is normal, and the cast of a text has been skipped.
    String normal =
        json.matches("(?s)\\(*+json\\(.*")
            ? Coercion.call(json, JsonType.JSONB, Use.CAST, null)
            : "replace(replace(json_pretty(" + json + ", ''), char(44, 10), ', '), char(10), '')";
    if (keepsJson) {
      sqliteForms.put(node.span(), json);
      return element.marked(normal, JsonRules.JSONB);
    }
    spacedForms.put(
        node.span(),
        element.isRepeatable()
            ? "CASE WHEN substr(%s, 1, 1) IN ('{', '[') THEN %s ELSE %s END"
                .formatted(json, normal, text(element, json).sql())
            : "lockstep_json_text(" + normal + ")");
    return text(element, json);
  }

  private static boolean isColumn(Operand key, NameScope scope) throws StatementException {
    return key.column() != null
        || (key.is(Form.SEARCHED_CASE)
            && LateralRows.elementReadBy(key.node().ungrouped(), scope) != null);
  }

  /** Makes {@code ->>} give a text. SQLite would give numbers for JSON's numbers and booleans. */
  private static Operand text(Operand element, String json) {
    return element.marked(
        element.isRepeatable()
            ? "CASE WHEN typeof(%1$s) IN ('integer', 'real') THEN %2$s ELSE %1$s END"
                .formatted(element.sql(), json)
            : "lockstep_json_quoted(" + json + ") ->> '$'",
        OperandType.TEXT);
  }

  static Operand unquoted(Operand json) {
    return json.marked("lockstep_json_text(" + json.sql() + ")", OperandType.TEXT);
  }
}
