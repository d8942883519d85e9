package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;

/** The other SQL for values of JSON. SQLite leaves out the blanks of JSONB's normal form. */
public final class JsonForms {
  /**
   * SQLite's own SQL for a document. A further arrow uses it, as the indexes of 0.2.0 do.
   *
   * @param isNormal whether only the blanks are missing from JSONB's normal form
   */
  public record InSqlite(String sql, boolean isNormal) implements Operand.OtherForms {}

  /** The SQL for {@code ->>} on JSONB that gives objects and arrays with their blanks. */
  public record Spaced(String sql) implements Operand.OtherForms {}

  private JsonForms() {}

  public static Operand asInSqlite(Operand document) {
    if (!(document.otherForms() instanceof InSqlite form)) {
      return document;
    }
    boolean isGroup = document.node() != null && document.bound().form() == Form.GROUP;
    return document.with(isGroup ? "(" + form.sql() + ")" : form.sql(), document.type());
  }

  public static Operand spaced(Operand text) {
    return text.otherForms() instanceof Spaced form
        ? text.marked(form.sql(), SqlType.TEXT).with(form)
        : text;
  }
}
