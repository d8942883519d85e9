package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.DecimalOrder;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.ShortQuotient;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.List;
import java.util.stream.Collectors;

/** Lowers {@code min}, {@code max}, {@code least} and {@code greatest} of long decimals. */
final class WideExtremes {
  private WideExtremes() {}

  static boolean areNeeded(Call call, List<Operand> values) {
    return call.node().type().isWide() && values.stream().anyMatch(Operand::isLong);
  }

  /** SQLite compares the short values as they are, and the long ones by their keys. */
  static Operand ofRows(Call call, Operand value) throws StatementException {
    DecimalOrder order = call.context().decimalOrder();
    String key = order.key(value);
    Calculation calculation = Calculation.of(value);
    String name = call.node().name();
    String sql = "lockstep_decimal_of_key(%s)".formatted(call.aggregate(name, key, null));
    ShortQuotient quotient = ShortQuotient.of(value, call.context());
    if (quotient != null) {
      String ofShort = call.aggregate(name, quotient.value(), quotient.test());
      sql =
          either(
              name,
              "lockstep_exact('d value', " + ofShort + ")",
              call.aggregate(name, quotient.either("NULL", key), null));
    } else if (LongDecimals.isPlain(value)) {
      String stored = value.exact().sql();
      // SQLite sorts texts after numbers, so its minimum is short if any value is.
      String isShort = name.equalsIgnoreCase("min") ? null : stored + " < ''";
      sql =
          either(
              name,
              call.aggregate(name, stored, isShort),
              call.aggregate(name, key, stored + " >= ''"));
    } else if (calculation.canRepeatUnits()) {
      sql =
          either(
              name,
              call.aggregate(name, calculation.ifLong("NULL"), null),
              call.aggregate(name, calculation.ifLong(key, "NULL"), null));
    }
    return LongDecimals.ofComputed(call.result(""), sql);
  }

  /** Chooses between the extreme of the short values, and the key of that of the long ones. */
  private static String either(String name, String ofShort, String keyOfLong) {
    return "CASE WHEN %3$s ISNULL THEN %2$s ELSE lockstep_decimal_%1$s(%2$s, lockstep_decimal_of_key(%3$s)) END"
        .formatted(name, ofShort, keyOfLong);
  }

  static Operand ofValues(Call call, List<Operand> values) throws StatementException {
    String function =
        call.name().endsWith("least") ? "lockstep_decimal_min(" : "lockstep_decimal_max(";
    return LongDecimals.ofComputed(
        call.result(""),
        values.stream()
            .map(value -> value.exact().sql())
            .collect(Collectors.joining(", ", function, ")")));
  }
}
