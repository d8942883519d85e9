package dev.lockstep.calcite.types;

import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;

/** Inspects the modifier arguments of SQLite's date and time functions. */
final class TimeModifiers {
  private TimeModifiers() {}

  /**
   * Whether the call may have the {@code subsec} modifier, which makes {@code unixepoch()} return a
   * real number.
   */
  static boolean mayBeSubsecond(SqlCall call) {
    List<SqlNode> arguments = call.getOperandList();
    for (int i = 0; i < arguments.size(); i++) {
      boolean literal = arguments.get(i) instanceof SqlLiteral;
      boolean asked =
          literal
              && CalciteText.SUBSECOND.equals(
                  ((SqlLiteral) arguments.get(i)).getValueAs(String.class));
      if (asked || !literal && i > 0) {
        return true;
      }
    }
    return false;
  }
}
