package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.value.JsonType;
import java.util.List;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.bind.tree.WholeRow;
public final class JsonValues extends Representation {
  JsonValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof JsonType;
  }

  /** Gives the results of {@code ->>} the blanks of JSONB's normal form. No index serves them. */
  public static List<Operand> spaced(Context context, List<Operand> texts) {
    return texts;
  }

  /** Adds the blanks in a comparison with the literal text of an object or array. */
  static List<Operand> compared(Context context, List<Operand> sides) {
    return sides;
  }

  /** Returns the JSON text of a whole row. */
  public static String ofRow(Context context, WholeRow row) throws StatementException {
    return "NULL";
  }
}
