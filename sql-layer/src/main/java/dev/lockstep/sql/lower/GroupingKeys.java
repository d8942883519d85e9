package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Splice;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.ArrayList;
import java.util.List;

/** Lowers the keys of GROUP BY, which compare as their {@link EqualityKeys}. */
record GroupingKeys(ExpressionLowering expressions) {
  /** Lowers ROLLUP, CUBE, GROUPING SETS or a list in parentheses. */
  String sets(Bound item) throws StatementException {
    if (item.form() != Form.GROUPING && item.form() != Form.ROW) {
      Operand key = expressions.checked(item);
      // Calcite looks for each key in the results, so no operator may merge it into a formula.
      expressions.keepWhole(key);
      return EqualityKeys.orValue(key).sql();
    }
    List<Operand> members = new ArrayList<>();
    for (Bound member : item.operands()) {
      members.add(Operand.of(sets(member), member.type()));
    }
    return Splice.of(item, members, List.of());
  }
}
