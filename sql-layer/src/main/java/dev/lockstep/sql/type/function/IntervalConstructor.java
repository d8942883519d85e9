package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Defines {@code make_interval(days => n)} as a sum of intervals. */
final class IntervalConstructor {
  private static final List<String> UNITS =
      List.of("years", "months", "weeks", "days", "hours", "mins", "secs");

  private IntervalConstructor() {}

  static String define(Application call) throws StatementException {
    List<String> terms = new ArrayList<>();
    Set<String> used = new HashSet<>();
    for (int i = 0; i < call.size(); i++) {
      String name =
          call.syntax().detail() instanceof Detail.Keywords words
              ? words.beforeOperands().get(i).replaceAll("\\W", "")
              : "";
      String unit = name.isEmpty() ? UNITS.get(i) : SqlNames.lower(name);
      if (!UNITS.contains(unit) || !used.add(unit)) {
        throw call.malformed();
      } else if (call.operand(i).form() != Form.NUMBER || !call.operand(i).name().equals("0")) {
        // Without its zero months, an interval has a fixed length and can be compared.
        terms.add("?" + (i + 1) + " * lockstep_interval('1 " + unit + "')");
      }
    }
    return terms.isEmpty() ? "lockstep_interval('0 days')" : "(" + String.join(" + ", terms) + ")";
  }
}
