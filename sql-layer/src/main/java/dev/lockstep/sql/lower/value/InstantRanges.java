package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.RangeType;
import dev.lockstep.sql.type.SqlType;

/** Shows the bounds of a TSTZRANGE in the session's time zone. {@link Zones} reads them in it. */
final class InstantRanges extends Representation {
  InstantRanges(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() == RangeType.TSTZRANGE;
  }

  @Override
  public Operand toText(Operand operand) throws StatementException {
    return context.zones().apply()
        ? operand.marked(context.zones().call("lockstep_local_range", operand.sql()), SqlType.TEXT)
        : super.toText(operand);
  }
}
