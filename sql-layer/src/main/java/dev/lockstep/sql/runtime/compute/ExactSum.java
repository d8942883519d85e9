package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.math.BigDecimal;
import java.sql.SQLException;
import org.sqlite.core.Codes;

/**
 * The aggregates {@code lockstep_sum} and {@code lockstep_avg}, for numbers whose scale is not
 * known in advance.
 */
final class ExactSum extends JavaAggregate {
  private final boolean average;
  private BigDecimal sum = BigDecimal.ZERO;
  private TypedNumber.Kind kind = TypedNumber.Kind.INTEGER;
  private long count;
  private long approximateCount;

  /**
   * An error caused by an input row, or null. The error is raised only when the result is
   * requested, because sqlite-jdbc cannot fail in the middle of a group.
   */
  private InvalidValueException failure;

  ExactSum(boolean average) {
    this.average = average;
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
        case Codes.SQLITE_FLOAT -> add(TypedNumber.ofAny(value_double(0)), sign);
        default -> add(TypedNumber.ofAny(value_text(0)), sign);
      }
    } catch (InvalidValueException e) {
      failure = e;
    }
  }

  private void add(TypedNumber term, int sign) {
    sum = sign > 0 ? sum.add(term.value()) : sum.subtract(term.value());
    kind = term.kind().compareTo(kind) > 0 ? term.kind() : kind;
    count += sign;
    approximateCount += term.approximate() ? sign : 0;
  }

  @Override
  protected void returnValue() throws SQLException {
    try {
      Number total = total();
      if (total == null) {
        result();
      } else if (total instanceof Long) {
        result(total.longValue());
      } else {
        result(total.doubleValue());
      }
    } catch (InvalidValueException e) {
      error(e.encoded());
    }
  }

  private Number total() throws InvalidValueException {
    if (failure != null) {
      throw failure;
    } else if (count == 0) {
      return null;
    }
    TypedNumber total =
        new TypedNumber(
            kind == TypedNumber.Kind.INTEGER ? TypedNumber.Kind.DECIMAL : kind,
            sum,
            approximateCount > 0);
    return (Number) (average ? total.apply('/', TypedNumber.integer(count)) : total).result();
  }
}
