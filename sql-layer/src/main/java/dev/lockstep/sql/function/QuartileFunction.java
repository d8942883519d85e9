package dev.lockstep.sql.function;

import dev.lockstep.sql.compute.JavaAggregate;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.sqlite.core.Codes;

/**
 * Implements {@code lower_quartile} and {@code upper_quartile}. A quartile that falls between two
 * values is their mean. Takes eight bytes for each row.
 */
final class QuartileFunction extends JavaAggregate {

  private static final Pattern INTEGER = Pattern.compile("\\s*+[+-]?\\d{1,18}\\s*+");

  private final int quarters;

  /** Integers, or {@link #sortable} doubles. Groups share the initial array, so it is empty. */
  private long[] values = {};

  private int count;
  private boolean holdsDoubles;

  QuartileFunction(int quarters) {
    this.quarters = quarters;
  }

  @Override
  protected void addRow() throws SQLException {
    if (value_type(0) == Codes.SQLITE_NULL) {
      return;
    }
    if (!holdsDoubles && !isInteger()) {
      Arrays.setAll(values, i -> sortable(Double.doubleToLongBits(values[i])));
      holdsDoubles = true;
    }
    if (count == values.length) {
      values = Arrays.copyOf(values, count + count / 2 + 1);
    }
    values[count++] = argument();
  }

  @Override
  protected void removeRow() throws SQLException {
    if (value_type(0) != Codes.SQLITE_NULL) {
      Arrays.sort(values, 0, count);
      int removed = Arrays.binarySearch(values, 0, count, argument());
      values[removed] = values[--count];
    }
  }

  @Override
  protected void returnValue() throws SQLException {
    if (count == 0) {
      result();
      return;
    }
    Arrays.sort(values, 0, count);
    long low = values[(int) (((long) count * quarters - 1) / 4)];
    long high = values[(int) ((long) count * quarters / 4)];
    if (low != high) {
      result(toDouble(low) / 2 + toDouble(high) / 2);
    } else if (holdsDoubles) {
      result(toDouble(low));
    } else {
      result(low);
    }
  }

  private boolean isInteger() throws SQLException {
    return value_type(0) == Codes.SQLITE_INTEGER
        || (value_type(0) == Codes.SQLITE_TEXT && INTEGER.matcher(value_text(0)).matches());
  }

  private long argument() throws SQLException {
    return holdsDoubles ? sortable(Double.doubleToLongBits(value_double(0))) : value_long(0);
  }

  private double toDouble(long value) {
    return holdsDoubles ? Double.longBitsToDouble(sortable(value)) : value;
  }

  /** Maps the bits of a double to a long that sorts in the same order, and back. */
  private static long sortable(long bits) {
    return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
  }
}
