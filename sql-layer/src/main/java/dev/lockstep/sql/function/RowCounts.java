package dev.lockstep.sql.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.SqlType;
import java.util.List;

/**
 * The overload for {@code count(t.*)}, which leaves out the rows that an outer join has not found.
 */
final class RowCounts {
  static final Overload OVERLOAD =
      Overload.takes(
              new ParameterType(
                  "row",
                  SqlType.ROW,
                  value -> value.is(SqlType.Kind.ROW) ? Casts.Fit.EXACT : Casts.Fit.NONE))
          .returns(SqlType.COUNT)
          .loweredBy(RowCounts::lower);

  private RowCounts() {}

  private static Operand lower(Call call) throws StatementException {
    Bound argument = call.node().operand(0);
    if (!(argument.ungrouped().meaning() instanceof WholeRow row)
        || (call.node().detail() instanceof Detail.Call options && options.distinct())) {
      throw Refusal.unsupported("count() takes a row only as count(t.*); name a column instead");
    }
    List<String> key = row.relation().primaryKey();
    if (row.relation().optional() && key.isEmpty()) {
      throw Refusal.unsupported(
          row.alias() + " has no primary key; count one of its columns that is never NULL");
    }
    String witness = key.isEmpty() ? "1" : Words.name(row.alias()) + "." + Words.name(key.get(0));
    return call.keep(List.of(Operand.of(witness, SqlType.DYNAMIC)));
  }
}
