package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values of CITEXT, which compare by their lower case. See {@link CitextType}. */
public final class CitextValues extends Representation {
  CitextValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof CitextType;
  }

  @Override
  public Operand convert(Operand operand, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    boolean isText = operand.type().isUntyped() || owns(operand.type());
    return super.convert(
        isText ? operand : operand.with(context.conversions().toText(operand).sql(), SqlType.TEXT),
        target,
        use,
        column);
  }

  @Override
  public Operand toText(Operand operand) {
    return operand.marked("(" + operand.sql() + ") COLLATE BINARY", SqlType.TEXT);
  }

  public static Operand lowerCase(Operand value) {
    return value.with(CitextType.CITEXT.key().around(value.sql()), SqlType.TEXT);
  }

  @Override
  public List<Operand> compare(String operator, List<Operand> operands, SqlType type)
      throws StatementException {
    if (CitextTypes.hasText(operands)) {
      return operands.stream().map(this::asText).toList();
    } else if (operands.stream().filter(each -> !each.is(Kind.NULL)).count() == 1) {
      return operands;
    }
    // The conversion gives literals and parameters their lower case.
    return comparands(operands, type, false).stream()
        .map(each -> each.adapts() || each.is(Kind.NULL) ? each : lowerCase(each))
        .toList();
  }

  @Override
  List<Operand> unify(List<Operand> alternatives, SqlType type) throws StatementException {
    // A column of * has no place for a conversion.
    return type.is(Kind.TEXT)
        ? alternatives.stream().map(each -> each.node() == null ? each : asText(each)).toList()
        : super.unify(alternatives, type);
  }

  private Operand asText(Operand operand) {
    return owns(operand.type()) ? toText(operand) : operand;
  }
}
