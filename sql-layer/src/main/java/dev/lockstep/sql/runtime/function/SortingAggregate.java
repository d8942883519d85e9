package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.compute.JavaAggregate;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.sqlite.core.Codes;

/**
 * Implements the aggregates that sort their numbers. Takes eight bytes for each row, in one array,
 * so that a lack of heap fails at once. Texts that are numbers count as numbers.
 */
final class SortingAggregate extends JavaAggregate {

  /** What is computed. */
  enum Kind {
    /** The most frequent number, or NULL if there is a tie. */
    MODE,
    LOWER_QUARTILE,
    UPPER_QUARTILE
  }

  private static final Pattern NUMBER =
      Pattern.compile("\\s*+[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?\\s*+");
  private static final Pattern INTEGER = Pattern.compile("\\s*+[+-]?\\d++\\s*+");

  private final Kind kind;

  /** Integers, or {@link #sortable} doubles. Groups share the initial array, so it is empty. */
  private long[] values = {};

  private int count;
  private boolean holdsDoubles;

  SortingAggregate(Kind kind) {
    this.kind = kind;
  }

  @Override
  protected void addRow() throws SQLException {
    if (value_type(0) == Codes.SQLITE_NULL) {
      return;
    }
    if (kind == Kind.MODE && !isNumber()) {
      error(
          new InvalidValueException(
                  SqlState.INVALID_PARAMETER_VALUE.code(),
                  "mode() needs numbers; use GROUP BY and count(*) for other values")
              .encoded());
      return;
    }
    // Later values such as 2.0 do not turn integers into doubles.
    if (!holdsDoubles && ((count == 0 && !isInteger()) || !fitsLong())) {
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
    if (kind == Kind.MODE) {
      returnMode();
    } else {
      returnQuartile(kind == Kind.LOWER_QUARTILE ? 1 : 3);
    }
  }

  private void returnMode() throws SQLException {
    int mode = -1;
    int longest = 0;
    int run = 0;
    for (int i = 0; i < count; i++) {
      run = i > 0 && values[i] == values[i - 1] ? run + 1 : 1;
      if (run >= longest) {
        mode = run > longest ? i : -1;
        longest = run;
      }
    }
    if (mode < 0) {
      result();
    } else {
      returnNumber(values[mode]);
    }
  }

  /** A quartile that falls between two numbers is their mean. */
  private void returnQuartile(int quarters) throws SQLException {
    long low = values[(int) (((long) count * quarters - 1) / 4)];
    long high = values[(int) ((long) count * quarters / 4)];
    if (low != high) {
      result(toDouble(low) / 2 + toDouble(high) / 2);
    } else {
      returnNumber(low);
    }
  }

  private void returnNumber(long value) throws SQLException {
    if (holdsDoubles) {
      result(toDouble(value));
    } else {
      result(value);
    }
  }

  private boolean fitsLong() throws SQLException {
    return value_long(0) == value_double(0) && (value_double(0) < 0x1p63 || isInteger());
  }

  private boolean isNumber() throws SQLException {
    return value_type(0) == Codes.SQLITE_TEXT
        ? NUMBER.matcher(value_text(0)).matches()
        : value_type(0) != Codes.SQLITE_BLOB;
  }

  private boolean isInteger() throws SQLException {
    return value_type(0) == Codes.SQLITE_INTEGER
        || (value_type(0) == Codes.SQLITE_TEXT && INTEGER.matcher(value_text(0)).matches());
  }

  private long argument() throws SQLException {
    // Adding zero turns -0.0 into 0.0.
    return holdsDoubles ? sortable(Double.doubleToLongBits(value_double(0) + 0.0)) : value_long(0);
  }

  private double toDouble(long value) {
    return holdsDoubles ? Double.longBitsToDouble(sortable(value)) : value;
  }

  /** Maps the bits of a double to a long that sorts in the same order, and back. */
  private static long sortable(long bits) {
    return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
  }
}
