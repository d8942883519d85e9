package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.SqlType;
import java.util.List;
import java.util.StringJoiner;

/** The overloads of {@code count} for rows. */
final class RowCounts {
  /** {@code count(DISTINCT (a, b))}, as mappers write it for a composite key. */
  static final Overload OF_COLUMNS =
      Overload.takes(ParameterType.ANY)
          .when(call -> call.size() == 1 && isRowOfColumns(call.operands().get(0)))
          .returns(SqlType.COUNT)
          .loweredBy(RowCounts::lowerColumns);

  /** {@code count(t.*)}, which leaves out the rows that an outer join has not found. */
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

  private static boolean isRowOfColumns(Bound value) {
    return value.form() == Form.ROW
        && value.operands().stream().allMatch(each -> each.form() == Form.COLUMN);
  }

  /**
   * Counts one text for each row. As in PostgreSQL, a row counts even if all its values are NULL.
   */
  private static Operand lowerColumns(Call call) throws StatementException {
    StringJoiner key = new StringJoiner(" || ',' || ");
    for (Bound column : call.node().operand(0).operands()) {
      Operand value = EqualityKeys.orValue(call.lower(column));
      // A text equals itself in both cases only without letters, or if its column ignores case.
      String pattern =
          value.is(SqlType.Kind.TEXT)
              ? "quote(iif(%1$s = upper(%1$s) AND %1$s = lower(%1$s), lower(%1$s), %1$s))"
              // An integer and a fraction of the same value must give the same text.
              : "quote(iif(typeof(%1$s) = 'real' AND %1$s = CAST(%1$s AS INTEGER), CAST(%1$s AS"
                  + " INTEGER), %1$s))";
      key.add(pattern.formatted(value.sql()));
    }
    return call.keep(List.of(Operand.of("(" + key + ")", SqlType.DYNAMIC)));
  }
}
