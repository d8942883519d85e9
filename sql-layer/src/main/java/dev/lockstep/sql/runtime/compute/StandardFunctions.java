package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.LetterCase;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import org.sqlite.Function;

/** Registers the SQL functions that statements call after rewriting for the standard mode. */
public final class StandardFunctions {
  /** The argument count that registers a function as variadic. */
  private static final int VARIADIC = -1;

  private static final int SCALE_MAX = 1000;

  /** The stubs that came with log format 4. */
  public static final FunctionFamily PLACEHOLDERS =
      new FunctionFamily()
          .since(4)
          .scalar("lockstep_operator", VARIADIC, StandardFunctions::notRewritten);

  /**
   * The Java implementation of an SQL function. Each argument is null, a Long, a Double, a String
   * or a byte array.
   */
  public interface Body {
    Object apply(Object[] arguments) throws InvalidValueException;
  }

  /** Makes a deterministic scalar function known to SQLite. */
  public interface Registry {
    void add(String name, int argumentCount, Body body) throws SQLException;
  }

  private StandardFunctions() {}

  public static void register(Connection connection, Registry scalars) throws SQLException {
    Function.create(connection, "lockstep_sum", new ExactSum(false), 1, 0);
    Function.create(connection, "lockstep_avg", new ExactSum(true), 1, 0);
    scalars.add("lockstep_number", VARIADIC, Formula::evaluate);
    scalars.add("lockstep_greatest", VARIADIC, values -> extreme(values, 1));
    scalars.add("lockstep_least", VARIADIC, values -> extreme(values, -1));

    Registry strict = (name, count, body) -> scalars.add(name, count, nullOnNull(body));

    strict.add("lockstep_digits", 2, a -> digits(a[0], a[1]));
    strict.add(
        "lockstep_real_text",
        1,
        a -> a[0] instanceof Double real ? Decimals.realText(real) : text(a[0]));
    strict.add("lockstep_substring_bound", 1, a -> substringBound(a[0]));
    strict.add("lockstep_within", 2, a -> ValueRange.check(a[0], a[1]));
    strict.add("lockstep_datetime", 3, a -> DateArithmetic.apply(text(a[0]), a[1], a[2]));
    strict.add("lockstep_field", 2, a -> DateFields.extract(text(a[0]), text(a[1])));
    strict.add("lockstep_date_trunc", 2, a -> DateFields.truncate(text(a[0]), text(a[1])));
    strict.add("lockstep_time_text", 1, a -> withoutTrailingZeros(text(a[0])));
    // Using LetterCase here loads its Unicode tables in advance. If a statement triggered the
    // loading and memory ran out, the failure would be reported as an error in that statement.
    for (LetterCase letterCase : LetterCase.values()) {
      strict.add(
          "lockstep_" + SqlNames.lower(letterCase.name()), 1, a -> letterCase.apply(text(a[0])));
    }
    strict.add("lockstep_json_quoted", 1, a -> quotedScalar(text(a[0])));
    strict.add("lockstep_glob", 2, a -> LikePattern.toGlob(text(a[0]), text(a[1])));

    // The following functions are stubs. SQLite first compiles a statement, which requires them to
    // exist, and the rewriter then replaces their calls.
    scalars.add("lockstep_ilike", 0, StandardFunctions::notRewritten);
    scalars.add("lockstep_interval", 1, StandardFunctions::notRewritten);
    scalars.add("lockstep_extract", 2, StandardFunctions::notRewritten);
    scalars.add("lockstep_date_part", 2, StandardFunctions::notRewritten);
    scalars.add("lockstep_trunc", 1, StandardFunctions::notRewritten);
    scalars.add("lockstep_trunc", 2, StandardFunctions::notRewritten);
  }

  /** Returns a function that yields NULL if any argument is NULL. */
  public static Body nullOnNull(Body body) {
    return arguments -> Arrays.asList(arguments).contains(null) ? null : body.apply(arguments);
  }

  private static Object notRewritten(Object[] arguments) throws InvalidValueException {
    throw new InvalidValueException(
        Refusal.UNSUPPORTED, "ILIKE, INTERVAL, EXTRACT and trunc() cannot be used in this place");
  }

  /** Returns the greatest ({@code direction} 1) or least (-1) of the non-null values. */
  private static Object extreme(Object[] values, int direction) throws InvalidValueException {
    Object best = null;
    for (Object value : values) {
      if (value != null && (best == null || Integer.signum(compare(value, best)) == direction)) {
        best = value;
      }
    }
    return best;
  }

  private static int compare(Object left, Object right) throws InvalidValueException {
    if (left instanceof String one && right instanceof String other) {
      return compare(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    } else if (left instanceof byte[] one && right instanceof byte[] other) {
      return Arrays.compareUnsigned(one, other);
    }
    return TypedNumber.ofAny(left).value().compareTo(TypedNumber.ofAny(right).value());
  }

  /** Formats a decimal with at least {@code scale} fractional digits, padding with zeros. */
  private static String digits(Object value, Object scale) throws InvalidValueException {
    if (!(scale instanceof Long digits) || digits < 0 || digits > SCALE_MAX) {
      throw invalidArgument("a scale must be between 0 and " + SCALE_MAX);
    }
    BigDecimal decimal = Decimals.of(value);
    return decimal.setScale(Math.max(decimal.scale(), digits.intValue())).toPlainString();
  }

  /** Turns a JSON number or boolean into a JSON string, and leaves other JSON values unchanged. */
  private static String quotedScalar(String json) {
    boolean isNumberOrBoolean = !json.isEmpty() && "-0123456789tf".indexOf(json.charAt(0)) >= 0;
    return isNumberOrBoolean ? '"' + json + '"' : json;
  }

  private static String withoutTrailingZeros(String time) {
    int end = time.length();
    if (time.contains(".")) {
      while (time.charAt(end - 1) == '0') {
        end--;
      }
    }
    return time.substring(0, end);
  }

  static String text(Object value) throws InvalidValueException {
    if (Coercion.assign(value, ColumnType.TEXT, null) instanceof String text) {
      return text;
    }
    throw invalidArgument("expected a text, but found a blob");
  }

  private static Object substringBound(Object value) throws InvalidValueException {
    if (Decimals.of(value).signum() < 0) {
      throw negativeSubstringBound();
    }
    return value;
  }

  /** Returns the error for a substring with a negative start or length. */
  public static InvalidValueException negativeSubstringBound() {
    return invalidArgument(
        "the start or length of a substring is negative; limit it with greatest(), or use right()");
  }

  /** Returns the error for a call such as {@code sqrt(-1)}. */
  public static InvalidValueException outsideDomain(String function) {
    return new InvalidValueException(
        InvalidValueException.OUT_OF_RANGE,
        "an argument of " + function + "() is out of range; exclude it with CASE or nullif()");
  }

  static InvalidValueException invalidArgument(String message) {
    return new InvalidValueException(SqlState.INVALID_PARAMETER_VALUE.code(), message);
  }
}
