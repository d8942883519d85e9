package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.LocalDay;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RowRules;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rule that cuts the parts of a date out of its stored text, {@code 2026-01-31 23:59:59}. Each
 * method returns null if the rule does not apply.
 */
final class DateText {
  private static final String FORM = "YYYY-MM-DD HH:MI:SS";
  private static final String START = "0001-01-01 00:00:00";
  private static final int DATE_LENGTH = FORM.indexOf(' ');

  /** The place after each unit in the text. */
  private static final Map<String, Integer> ENDS =
      Map.of("year", 4, "month", 7, "day", 10, "hour", 13, "minute", 16, "second", 19);

  /** A field of {@code to_char}, or a separator. Twice the same field would be another one. */
  private static final Pattern ELEMENT =
      Pattern.compile("\\G(?:(YYYY|MM|DD|HH24|MI|SS)(?!\\1)|[-/.: _])");

  private DateText() {}

  /** Returns the SQL for {@code date_trunc}. */
  static @Nullable String truncated(Call call, Operand moment) throws StatementException {
    Integer end =
        call.argument(0).literal() instanceof String unit ? ENDS.get(SqlNames.lower(unit)) : null;
    if (end == null || end > length(moment) || !applies(call, "trunc")) {
      return null;
    }
    return "(" + part(call, moment, 0, end) + " || " + Coercion.literal(START.substring(end)) + ")";
  }

  /** Returns the SQL for {@code date(moment)}. */
  static @Nullable String day(Call call, Operand moment) {
    return length(moment) > 0 && applies(call, "date") ? part(call, moment, 0, DATE_LENGTH) : null;
  }

  /** Returns the SQL for a field of {@code extract} beside the year, the month and the day. */
  static @Nullable String field(Call call, String field, Operand moment) {
    Integer end = ENDS.get(field.equals("quarter") ? "month" : field);
    if (end == null || end > length(moment) || !applies(call, "lockstep_field")) {
      return null;
    }
    String number = "CAST(" + part(call, moment, end - 2, end) + " AS INTEGER)";
    return field.equals("quarter") ? "((" + number + " + 2) / 3)" : number;
  }

  /** Returns the SQL for {@code to_char} with a template of numbers, such as {@code DD.MM.YYYY}. */
  static @Nullable String formatted(Call call, Operand moment) throws StatementException {
    if (!(call.argument(1).literal() instanceof String template)
        || template.length() > 2 * FORM.length()) {
      return null;
    }
    String shape = template.replace("HH24", "HH");
    List<String> parts = new ArrayList<>();
    int fields = 0;
    int read = 0;
    for (Matcher element = ELEMENT.matcher(template); element.find(); read = element.end()) {
      String name = element.group().replace("24", "");
      int start = FORM.indexOf(name);
      if (element.group(1) == null) {
        parts.add(Coercion.literal(name));
      } else if (start < length(moment)) {
        parts.add(part(call, moment, start, start + name.length()));
        fields++;
      } else {
        return null;
      }
    }
    boolean isPrefix = FORM.startsWith(shape) && shape.length() <= length(moment);
    if (read < template.length()
        || fields == 0
        || !(isPrefix || RowRules.isColumn(moment))
        || !applies(call, "to_char")) {
      return null;
    }
    return isPrefix ? part(call, moment, 0, shape.length()) : String.join(" || ", parts);
  }

  /** Returns how much of the form a value is sure to have. */
  private static int length(Operand moment) {
    return moment.is(Kind.TIMESTAMP) ? FORM.length() : moment.is(Kind.DATE) ? DATE_LENGTH : 0;
  }

  private static String part(Call call, Operand moment, int start, int end) {
    String sql = end <= DATE_LENGTH ? LocalDay.of(moment, call.context()) : moment.sql();
    return "substr(" + sql + ", " + (start + 1) + ", " + (end - start) + ")";
  }

  private static boolean applies(Call call, String word) {
    return RowRules.apply(call.context(), RewriteRule.DATE_TEXT, call.node(), word);
  }
}
