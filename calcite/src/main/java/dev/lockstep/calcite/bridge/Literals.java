package dev.lockstep.calcite.bridge;

import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import dev.lockstep.sql.legacy.MarkedTypes;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.avatica.util.TimeUnitRange;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** Builds Calcite's literals and units of time. */
final class Literals {
  /** A unit of an interval with its precisions, such as {@code SECOND(2,3)}. */
  private static final Pattern FIELD =
      Pattern.compile("([A-Z]+?)S?(?:\\((\\d{1,4})(?:,(\\d{1,4}))?\\))?");

  private Literals() {}

  static SqlLiteral text(String value) {
    return SqlLiteral.createCharString(value, ZERO);
  }

  static SqlLiteral blob(String written) throws InvalidStatementException {
    if (!written.matches("[xX]'\\p{XDigit}*'") || written.length() % 2 == 0) {
      throw unrecognized(written);
    }
    return SqlLiteral.createBinaryString(written.substring(2, written.length() - 1), ZERO);
  }

  static SqlNumericLiteral number(String written) throws InvalidStatementException {
    if (written.startsWith("-")) {
      return SqlLiteral.createNegative(number(written.substring(1)), ZERO);
    }
    String digits = SqlNames.lower(written.replace("_", ""));
    try {
      if (digits.startsWith("0x")) {
        return SqlLiteral.createExactNumeric(
            Long.toString(Long.parseUnsignedLong(digits.substring(2), 16)), ZERO);
      }
      // Calcite would drop the point of "100.", which makes the number an integer.
      return digits.contains("e")
          ? SqlLiteral.createApproxNumeric(digits, ZERO)
          : SqlLiteral.createExactNumeric(digits.endsWith(".") ? digits + "0" : digits, ZERO);
    } catch (NumberFormatException e) {
      if (written.matches("-?0[xX][\\p{XDigit}_]+")) {
        throw new InvalidStatementException(
            SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION.code(),
            "hex literal too big: " + written);
      }
      throw unrecognized(written);
    }
  }

  private static InvalidStatementException unrecognized(String token) {
    return new InvalidStatementException(
        SqlState.SYNTAX_ERROR.code(), "unrecognized token: \"" + token + "\"");
  }

  /** Builds a literal such as {@code DATE '2026-01-31'}. */
  static SqlLiteral typed(String type, String value) throws InvalidStatementException {
    String tag = typeName(type);
    return switch (tag) {
      case "DECIMAL", "NUMERIC" -> number(value.strip());
      case "TIMESTAMPTZ" -> SqlLiteral.createUnknown("TIMESTAMP WITH TIME ZONE", value, ZERO);
      default -> SqlLiteral.createUnknown(tag, value, ZERO);
    };
  }

  /** Returns a type in upper case, and without the words that SQLite refuses after a precision. */
  static String typeName(String written) {
    // The marker of a lowered expression is a stored name too, followed by "(0)".
    if (StoredTypeName.isStored(written) || MarkedTypes.read(written) != null) {
      return written;
    }
    return SqlNames.upper(written)
        .replaceAll("--.*", "")
        .replaceAll("\\s+", " ")
        .replace(" WITHOUT TIME ZONE", "");
  }

  /** Builds {@code INTERVAL amount fields}. Without fields, the amount is a string with units. */
  static SqlNode interval(SqlNode amount, String fields) throws UntranslatableException {
    if (fields.isEmpty()) {
      return Operators.POSTFIX_CAST.createCall(ZERO, amount, text("INTERVAL"));
    }
    boolean negative = amount.getKind() == SqlKind.MINUS_PREFIX;
    SqlNode unsigned =
        negative || amount.getKind() == SqlKind.PLUS_PREFIX
            ? ((SqlCall) amount).operand(0)
            : amount;
    return unsigned instanceof SqlCharStringLiteral value
        ? SqlLiteral.createInterval(
            negative ? -1 : 1, value.getValueAs(String.class), qualifier(fields), ZERO)
        : SqlStdOperatorTable.INTERVAL.createCall(ZERO, amount, qualifier(fields));
  }

  /** Builds the unit of a function such as EXTRACT. */
  static SqlIntervalQualifier unit(String name) throws UntranslatableException {
    return new SqlIntervalQualifier(timeUnit(name), null, ZERO);
  }

  private static SqlIntervalQualifier qualifier(String fields) throws UntranslatableException {
    String[] ends = fields.split(" TO ", 2);
    Matcher first = field(ends[0]);
    Matcher last = ends.length == 1 ? null : field(ends[1]);
    TimeUnit start = timeUnit(first.group(1));
    TimeUnit end = last == null ? null : timeUnit(last.group(1));
    if (TimeUnitRange.of(start, end) == null) {
      throw new UntranslatableException("intervals of " + fields);
    }
    return new SqlIntervalQualifier(
        start,
        precision(first.group(2)),
        end,
        precision(last == null ? first.group(3) : last.group(2)),
        ZERO);
  }

  private static Matcher field(String written) throws UntranslatableException {
    Matcher field = FIELD.matcher(written.replaceAll("\\s", ""));
    if (!field.matches()) {
      throw new UntranslatableException("intervals of " + written);
    }
    return field;
  }

  private static int precision(String digits) {
    return digits == null ? RelDataType.PRECISION_NOT_SPECIFIED : Integer.parseInt(digits);
  }

  private static TimeUnit timeUnit(String name) throws UntranslatableException {
    try {
      return switch (name) {
        case "DAYOFWEEK" -> TimeUnit.DOW;
        case "DAYOFYEAR" -> TimeUnit.DOY;
        default -> TimeUnit.valueOf(name);
      };
    } catch (IllegalArgumentException e) {
      throw new UntranslatableException("the unit " + name);
    }
  }
}
