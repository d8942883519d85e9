package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.Interval;
import dev.lockstep.sql.runtime.value.IntervalText;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.SQLException;
import org.sqlite.core.Codes;

/** The sum or the average of intervals. */
final class IntervalSum extends JavaAggregate {
  private final boolean isAverage;
  private Interval sum = Interval.ZERO;
  private long count;

  /** Raised with the result, because sqlite-jdbc cannot fail in the middle of a group. */
  private InvalidValueException failure;

  IntervalSum(boolean isAverage) {
    this.isAverage = isAverage;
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
    if (failure != null || value_type(0) == Codes.SQLITE_NULL) {
      return;
    }
    try {
      Interval term = IntervalType.read(value_type(0) == Codes.SQLITE_TEXT ? value_text(0) : null);
      sum = sum.plus(sign < 0 ? term.negated() : term);
      count += sign;
    } catch (InvalidValueException e) {
      failure = e;
    } catch (ArithmeticException e) {
      failure = Interval.outOfRange();
    }
  }

  @Override
  protected void returnValue() throws SQLException {
    try {
      if (failure != null) {
        throw failure;
      } else if (count == 0) {
        result();
      } else {
        result(IntervalText.of(isAverage ? IntervalFamily.divided(sum, (double) count) : sum));
      }
    } catch (InvalidValueException e) {
      error(e.encoded());
    } catch (ArithmeticException e) {
      error(Interval.outOfRange().encoded());
    }
  }
}
