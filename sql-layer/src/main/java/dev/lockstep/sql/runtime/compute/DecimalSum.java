package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.WideDecimal;
import java.math.BigDecimal;
import java.sql.SQLException;
import org.sqlite.core.Codes;

/** The sum of {@link WideDecimal}s. */
final class DecimalSum extends JavaAggregate {
  /** Whether a sum of short values is rounded to 15 digits where {@link ExactSum} does so. */
  private final boolean rounds;

  private BigDecimal sum = BigDecimal.ZERO;
  private long count;
  private long approximateCount;
  private long longCount;

  /** The error of a row, or null. sqlite-jdbc cannot fail in the middle of a group. */
  private InvalidValueException failure;

  DecimalSum(boolean rounds) {
    this.rounds = rounds;
  }

  @Override
  protected void addRow() throws SQLException {
    add(1);
  }

  @Override
  protected void removeRow() throws SQLException {
    add(-1);
  }

  private void add(int sign) throws SQLException {
    try {
      switch (value_type(0)) {
        case Codes.SQLITE_NULL -> {}
        case Codes.SQLITE_INTEGER -> add(TypedNumber.integer(value_long(0)), sign);
        case Codes.SQLITE_FLOAT -> add(TypedNumber.ofUnscaled(value_double(0)), sign);
        default -> {
          add(TypedNumber.ofDecimal(value_text(0)), sign);
          longCount += sign;
        }
      }
    } catch (InvalidValueException e) {
      failure = e;
    }
  }

  private void add(TypedNumber term, int sign) {
    sum = sign > 0 ? sum.add(term.value()) : sum.subtract(term.value());
    count += sign;
    approximateCount += term.approximate() ? sign : 0;
  }

  @Override
  protected void returnValue() throws SQLException {
    try {
      Object total = total();
      if (total instanceof Long integer) {
        result(integer.longValue());
      } else if (total instanceof Double real) {
        result(real.doubleValue());
      } else if (total instanceof String digits) {
        result(digits);
      } else {
        result();
      }
    } catch (InvalidValueException e) {
      error(e.encoded());
    }
  }

  private Object total() throws InvalidValueException {
    if (failure != null) {
      throw failure;
    }
    TypedNumber total = new TypedNumber(TypedNumber.Kind.DECIMAL, sum, approximateCount > 0);
    return count == 0 ? null : WideDecimal.stored(total.decimal(rounds && longCount == 0));
  }
}
