package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RowRules;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;

/** The rule that lets SQLite's {@code lower} and {@code upper} take the texts that are ASCII. */
final class AsciiCase {
  private AsciiCase() {}

  /** Returns the SQL for a text in lower case, as an operand of the call. */
  static String lower(Call call, Operand text) {
    String usual = "lockstep_lower(" + text.sql() + ")";
    return change(call, "lower", text, Operand.of(usual, SqlType.TEXT)).sql();
  }

  /** Returns {@code function(text)}, whose SQL is otherwise {@code usual}. */
  static Operand change(Call call, String function, Operand text, Operand usual) {
    if (!RowRules.isColumn(text)
        || !text.bound().is(Kind.TEXT)
        || !RowRules.apply(
            call.context(), RewriteRule.ASCII_CASE, text.bound(), "lockstep_" + function)) {
      return usual;
    }
    String sql = "CASE WHEN %s THEN %s ELSE %s(%s) END";
    return usual.with(
        sql.formatted(isNotAscii(text.sql()), usual.sql(), function, text.sql()), usual.type());
  }

  /** A table from SQLite's mode may have bytes in a column of texts. */
  static String isNotAscii(String text) {
    return "length(%1$s) < octet_length(%1$s) OR typeof(%1$s) = 'blob'".formatted(text);
  }
}
