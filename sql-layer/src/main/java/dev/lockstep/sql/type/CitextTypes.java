package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;

/** The rules of CITEXT. Where it meets a TEXT, PostgreSQL converts it to one. */
public final class CitextTypes extends TypeFamily {
  public static final SqlType CITEXT = SqlType.of(CitextType.CITEXT);

  public static boolean isCitext(Typed value) {
    return value.type().matches(CITEXT);
  }

  /** Whether a value has the type TEXT. A string literal has not. */
  public static boolean hasText(List<? extends Typed> values) {
    return values.stream().anyMatch(value -> value.is(Kind.TEXT) && !value.adapts());
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof CitextType;
  }

  @Override
  void checkComparison(String operator, List<? extends Typed> operands, SqlType type)
      throws StatementException {
    if (!hasText(operands)) {
      super.checkComparison(operator, operands, type);
    }
  }

  @Override
  SqlType commonType(List<? extends Typed> alternatives, SqlType first) throws StatementException {
    return hasText(alternatives) ? SqlType.TEXT : super.commonType(alternatives, first);
  }
}
