package dev.lockstep.calcite.types;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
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
          arguments.get(i) instanceof SqlCharStringLiteral text
              && SqlNames.lower(text.getValueAs(String.class)).startsWith("subsec");
      if (asked || !literal && i > 0) {
        return true;
      }
    }
    return false;
  }
}
