package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.JsonForms;
import dev.lockstep.sql.lower.value.JsonValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.TypeMarker;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lowers {@code ->} and {@code ->>} to SQLite's operators, which are fast and which other programs
 * can evaluate. SQLite leaves out the blanks of JSONB's normal form, so they are put back.
 */
final class JsonArrows {
  /** The keys that SQLite misreads. A path such as {@code $.a} keeps SQLite's meaning. */
  private static final Pattern ODD_KEY =
      Pattern.compile("(?s)|\\[.*|\\$[^.\\[].*|(?!\\$).*[\"\\\\].*");

  /**
   * A part of a document, in SQLite's SQL.
   *
   * @param written the arrow that the author wrote
   * @param json the same with {@code ->}
   */
  private record Part(Operand written, String json) {
    static Part of(Call call, Operand key) throws StatementException {
      Operand document = JsonForms.asInSqlite(call.argument(0));
      return new Part(call.keep(List.of(document, key)), document.sql() + " -> " + key.sql());
    }

    /** Makes {@code ->>} give a text. SQLite would give numbers for JSON's numbers and booleans. */
    Operand text() {
      return written.marked(
          written.isRepeatable()
              ? "CASE WHEN typeof(%1$s) IN ('integer', 'real') THEN %2$s ELSE %1$s END"
                  .formatted(written.sql(), json)
              : "lockstep_json_quoted(" + json + ") ->> '$'",
          SqlType.TEXT);
    }
  }

  private JsonArrows() {}

  static Operand ofJson(Call call) throws StatementException {
    Part part = Part.of(call, call.argument(1));
    return keepsJson(call) ? part.written() : part.text();
  }

  static Operand ofJsonb(Call call) throws StatementException {
    Operand key = call.argument(1);
    if (key.literal() instanceof String name && ODD_KEY.matcher(name).matches()) {
      String sql = "lockstep_jsonb_extract_path(" + call.sql(0) + ", " + key.sql() + ")";
      return keepsJson(call) ? call.marked(sql) : unquoted(call, sql, JsonTypes.JSONB);
    }
    Part part = Part.of(call, quotedIfColumn(key));
    // Only a part of a normal document is normal, and the cast of a text has been skipped.
    boolean isNormal =
        !(call.argument(0).otherForms() instanceof JsonForms.InSqlite form) || form.isNormal();
    String normal =
        isNormal
            ? "replace(replace(json_pretty(%s, ''), char(44, 10), ', '), char(10), '')"
                .formatted(part.json())
            : Coercion.call(part.json(), JsonType.JSONB, Use.CAST, null);
    if (keepsJson(call)) {
      return call.marked(normal).with(new JsonForms.InSqlite(part.json(), isNormal));
    }
    String spaced =
        part.written().isRepeatable()
            ? "CASE WHEN substr(%s, 1, 1) IN ('{', '[') THEN %s ELSE %s END"
                .formatted(part.json(), normal, part.text().sql())
            : "lockstep_json_text(" + normal + ")";
    String usual = part.text().sql();
    // With one arrow, this form is as cheap as the rule's.
    String sql = call.node().operand(0).is(Form.COLUMN) ? usual : JsonPath.text(call, usual);
    Operand text =
        (sql.equals(usual) ? part.text() : part.text().marked(sql, SqlType.TEXT))
            .with(new JsonForms.Spaced(JsonPath.text(call, spaced)));
    return call.context().computesResults()
        ? JsonValues.spaced(call.context(), List.of(text)).get(0)
        : text;
  }

  private static boolean keepsJson(Call call) {
    return call.name().equals("->");
  }

  /** A key from a column is quoted, since it may look like a path. */
  private static Operand quotedIfColumn(Operand key) {
    return key.is(Kind.TEXT) && key.column() != null
        ? key.marked("'$.' || nullif(json_quote(" + key.sql() + "), 'null')", SqlType.TEXT)
        : key;
  }

  /** Returns the text of a document, in which a string has no quotes. */
  static Operand unquoted(Call call, String document, SqlType type) throws StatementException {
    return call.callOf("lockstep_json_text", TypeMarker.around(document, type));
  }
}
