package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.Objects;

/** Types and lowers {@code nullif}, which compares two values and returns the first. */
final class NullIf {
  private NullIf() {}

  static SqlType typeOf(Application call) throws StatementException {
    if (CitextTypes.isCitext(call.argument(0))) {
      // Any value can be an alternative to a CITEXT, but not be compared with one.
      CommonTypes.checkComparison("=", call.arguments());
    }
    SqlType value = call.type(0);
    if (value.is(Kind.CUSTOM)) {
      CommonTypes.checkComparison("=", call.arguments());
    }
    SqlType common = Choices.orderedType(call);
    if (value.is(Kind.DATE)) {
      return value;
    }
    return value.is(common.kind()) ? value.with(Trait.VARYING, false) : common;
  }

  static Operand of(Call call) throws StatementException {
    if (needsKeys(call.argument(0), call.argument(1))) {
      return byKeys(call);
    }
    List<Operand> values = Choices.ordered(call);
    Operand result = call.keep(call.context().singleReals().compare(call.arguments(), values));
    if (result.is(Kind.DECIMAL) && values.stream().anyMatch(Operand::isLong)) {
      // Equal values have the same wide form, and nullif() converts neither.
      String exact = call.keep(values.stream().map(Operand::exact).toList()).sql();
      return values.get(0).isLong() ? LongDecimals.ofComputed(result, exact) : call.result(exact);
    }
    if (!result.is(Kind.DATE) || !call.argument(1).is(Kind.TIMESTAMP)) {
      return result;
    }
    // The date has become a timestamp for the comparison, and beside an instant an instant.
    Operand midnight =
        call.zones().toward(result.with(result.sql(), call.argument(1).type()), SqlType.TIMESTAMP);
    return call.marked("substr(" + midnight.sql() + ", 1, 10)");
  }

  /** Returns the type that the comparison with a CHAR leaves to the first value. */
  static SqlType typeOfPadded(Application call) throws StatementException {
    CommonTypes.checkComparison("=", call.arguments());
    Typed value = call.argument(0);
    Typed other = call.argument(1);
    SqlType type =
        value.adapts() ? other.type() : value.is(Kind.CUSTOM) ? SqlType.TEXT : value.type();
    boolean isOtherTyped = !other.adapts() && !other.is(Kind.NULL);
    if (type.countsAsVarchar()
        || (value.type().isSingleChar()
            && isOtherTyped
            && !other.is(Kind.CUSTOM)
            && !other.type().isSingleChar())) {
      type = SqlType.ANY_CHAR.with(Trait.IGNORES_CASE, type.ignoresCase());
    }
    boolean comparesTexts =
        other.is(Kind.TEXT)
            && isOtherTyped
            && !other.type().isFixedLength()
            && !other.type().isVarying();
    return comparesTexts ? type.plain() : type;
  }

  static Operand ofPadded(Call call) throws StatementException {
    return call.keep(call.context().comparisons().compare("=", call.arguments()));
  }

  /** Whether two values may be equal in different spellings. Only letters and digits have them. */
  private static boolean needsKeys(Operand value, Operand other) {
    String sql = Objects.requireNonNullElse(other.constant(), other.sql());
    return EqualityKeys.of(value) != null
        && !(other.is(Kind.TEXT) && !other.adapts())
        && !sql.matches(value.type().custom() == JsonType.JSONB ? "'[^'\\d]*+'" : "'[{}\\[\\]]*+'");
  }

  private static Operand byKeys(Call call) throws StatementException {
    Operand value = call.argument(0);
    if (!value.isRepeatable()) {
      throw Refusal.unsupported(
          "nullif() of this " + value.type().description() + " is not supported; use CASE");
    }
    List<Operand> keys = call.context().comparisons().compare("=", call.arguments());
    return call.marked(
        "iif((%s) = (%s), NULL, %s)".formatted(keys.get(0).sql(), keys.get(1).sql(), value.sql()));
  }
}
