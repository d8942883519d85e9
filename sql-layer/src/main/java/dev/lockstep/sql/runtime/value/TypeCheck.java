package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.error.SqlState;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the CHECK constraint that enforces a column's type in the standard SQL mode. Arithmetic
 * and comparisons require each type's values to be stored in one format. {@link Coercion} converts
 * values to that format or rejects them, and the constraint guarantees that nothing else is stored.
 * The constraint calls only cheap built-in SQLite functions, so other programs can still read and
 * write the file.
 *
 * <p>The constraint is recognized by an SQL comment inside it. It has no name, because SQLite would
 * report that name for the unnamed constraints that follow it too.
 */
public final class TypeCheck {
  private static final String MARKER = "/* lockstep ";
  private static final Pattern FAILURE =
      Pattern.compile(
          "CHECK constraint failed: /\\* lockstep (\\S++) \\*/[^\"]*+\"((?:[^\"]++|\"\")*+)\"");

  /** Takes the place of the check in a CITEXT column, and so comes and goes with the type. */
  private static final String NOCASE = "COLLATE " + MARKER + "CITEXT */ NOCASE";

  private TypeCheck() {}

  /**
   * Returns the CHECK constraint that enforces a column's type, or null if the type needs no check.
   */
  public static String constraint(String column, ColumnType type) {
    String condition = condition(type);
    if (condition == null) {
      return type.custom() == CitextType.CITEXT ? NOCASE : null;
    }
    String quoted = '"' + column.replace("\"", "\"\"") + '"';
    // A user's type may have any name, but the comment must hold one word.
    String name = type.name().replaceAll("[\\s*\"]", "_");
    return "CHECK (" + MARKER + name + " */ " + condition.replace("$", quoted) + ")";
  }

  /** Whether a constraint's SQL is a CHECK that this class generated to enforce a column's type. */
  public static boolean isTypeCheck(String constraint) {
    return constraint.startsWith("CHECK (" + MARKER) || constraint.equals(NOCASE);
  }

  /**
   * Translates SQLite's message about a failed type check to an exception. Returns null for other
   * messages.
   */
  public static InvalidValueException violation(String message) {
    Matcher failure = FAILURE.matcher(message);
    if (!failure.lookingAt()) {
      return null;
    }
    String sqlState =
        switch (ColumnType.ofBuiltIn(failure.group(1)).kind()) {
          case INTEGER, DECIMAL, REAL -> InvalidValueException.OUT_OF_RANGE;
          case TEXT -> InvalidValueException.TOO_LONG;
          case DATE, TIME, TIMESTAMP -> InvalidValueException.DATETIME_FORMAT;
          case BOOLEAN, UUID, CUSTOM, ANY -> InvalidValueException.INVALID_TEXT;
        };
    String cause =
        switch (SqlState.of(sqlState)) {
          case NUMERIC_VALUE_OUT_OF_RANGE -> "the number has too many digits";
          case STRING_DATA_RIGHT_TRUNCATION -> "the text is too long";
          default -> "the value does not have the type's form";
        };
    String column = failure.group(2).replace("\"\"", "\"");
    return new InvalidValueException(
        sqlState,
        "the value does not fit column " + column + " of type " + failure.group(1) + ": " + cause);
  }

  /**
   * Returns the CHECK condition for a type, with {@code $} in place of the column, or null for
   * none.
   */
  private static String condition(ColumnType type) {
    return switch (type.kind()) {
      case BOOLEAN -> "$ IN (0, 1)";
      case INTEGER ->
          type.equals(ColumnType.BIGINT)
              ? "$ = $ | 0"
              : "$ = $ | 0 AND $ BETWEEN " + (-type.integerMax() - 1) + " AND " + type.integerMax();
      case DECIMAL -> type.isWide() ? wideDecimal(type) : decimal(type);
      case TEXT -> type.size() == ColumnType.UNLIMITED ? null : "length($) <= " + type.size();
      case DATE -> "$ GLOB '????-[01]?-[0-3]?'";
      case TIME -> time("??:??:??");
      case TIMESTAMP -> time("????-??-?? ??:??:??");
      case UUID -> "$ GLOB '????????-????-????-????-????????????'";
      case CUSTOM -> type.custom().condition();
      case REAL, ANY -> null;
    };
  }

  /**
   * Returns the CHECK condition for a decimal type. The upper bound also excludes strings and
   * blobs, which SQLite sorts after all numbers.
   */
  private static String decimal(ColumnType type) {
    int digits =
        type.scale() == ColumnType.UNLIMITED
            ? Decimals.EXPONENT_MAX
            : Math.min(type.integerDigitsMax(), Decimals.EXPONENT_MAX);
    String range = "$ > -1e" + digits + " AND $ < 1e" + digits;
    if (type.hasWholeUnits()) {
      return "$ = round($ * 1e" + type.scale() + ") / 1e" + type.scale() + " AND " + range;
    }
    return type.scale() == 0 ? "$ = $ | 0 AND " + range : range;
  }

  /**
   * Returns the CHECK condition for a {@link WideDecimal}: a number, or the digits of a long one.
   */
  private static String wideDecimal(ColumnType type) {
    boolean hasScale = type.scale() != ColumnType.UNLIMITED;
    int before = hasScale ? type.integerDigitsMax() : WideDecimal.DIGITS_MAX;
    int after = hasScale ? type.scale() : WideDecimal.DIGITS_MAX;
    String number = "$ > -1e%1$s AND $ < 1e%1$s".formatted(Math.min(before, Decimals.EXPONENT_MAX));
    if (after <= ColumnType.WHOLE_UNITS_SCALE_MAX) {
      // Only a number of up to 15 digits can be tested for further places.
      number +=
          " AND ($ = round($ * 1e%1$s) / 1e%1$s OR $ NOT BETWEEN -1e%2$s AND 1e%2$s)"
              .formatted(after, Decimals.DIGITS_MAX - after);
    }
    String digits =
        ("$ GLOB '[-0-9]*' AND $ NOT GLOB '?*[^.0-9]*' AND $ NOT GLOB '*.*0' AND length($) > %s"
                + " AND instr(ltrim($, '-0') || '.', '.') <= %s"
                + " AND length($) - instr($ || '.', '.') <= %s")
            .formatted(Decimals.DIGITS_MAX, Math.max(before, 0) + 1, after);
    return "iif(typeof($) = 'text', " + digits + ", " + number + ")";
  }

  /**
   * Returns the CHECK condition for a time or timestamp. Fractional seconds must come in groups of
   * three digits, and the last group must not be 000.
   */
  private static String time(String pattern) {
    return "$ GLOB '"
        + pattern
        + "' OR $ GLOB '"
        + pattern
        + ".???*' AND length($) % 3 = "
        + (pattern.length() + 1) % 3
        + " AND $ NOT GLOB '*000'";
  }
}
