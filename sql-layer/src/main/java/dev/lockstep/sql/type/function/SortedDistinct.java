package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * PostgreSQL finds an aggregate's distinct values by sorting them, and queries rely on that order.
 */
final class SortedDistinct {
  private SortedDistinct() {}

  /** Returns the call with another name and other arguments. With DISTINCT, it sorts its values. */
  static String call(Call call, String function, List<String> arguments) throws StatementException {
    Application written = call.application();
    String order = "";
    if (written.options().distinct()
        && written.sortKeys().isEmpty()
        && call.size() == 1
        && call.argument(0).isRepeatable()) {
      String key =
          Objects.requireNonNullElse(call.context().sortKey(call.argument(0)), call.sql(0));
      order = " ORDER BY " + key + " NULLS LAST";
    }
    List<Operand> values = new ArrayList<>();
    for (String argument : arguments) {
      values.add(Operand.of(argument + order, SqlType.TEXT));
    }
    return call.renamed(function, values).sql();
  }
}
