package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.function.ResultType;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.regex.CharacterClass;
import dev.lockstep.sql.runtime.regex.RegexFamily;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Checks and converts the arguments of Java functions, and chooses among their overloads. */
record SignatureRules(RewriteContext context, CastRules casts) {
  /** The functions that PostgreSQL replaces for CITEXT with ones that ignore case. */
  private static final Pattern OF_CITEXT =
      Pattern.compile(
          "lockstep_(regexp_(match|all_matches|replace|split_to_array)|split_part|translate)");

  /** Converts the arguments to the types that the function table gives. */
  Operand call(Expression node, List<Operand> arguments, OperandType result)
      throws StatementException {
    if (OF_CITEXT.matcher(node.name()).matches()) {
      refuseCitextSearch(arguments);
    }
    List<ResultType> types = FunctionTable.find(node.name()).parameterTypes();
    List<String> values = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      values.add(argument(node.name(), arguments.get(i), types.get(i)));
    }
    return callOf(node, node.name(), result, values.toArray(String[]::new));
  }

  static void refuseCitextSearch(List<Operand> arguments) throws StatementException {
    if (isCitext(arguments.get(0)) && mayHaveLetters(arguments.get(1))) {
      throw TypeErrors.mismatch(
          arguments.get(0), "this function's argument; cast it to TEXT, which respects case");
    }
  }

  private static boolean mayHaveLetters(Operand pattern) {
    return !(pattern.literal() instanceof String text)
        || text.replaceAll("\\\\[dswDSW\\\\]", "").codePoints().anyMatch(CharacterClass.ALPHA);
  }

  private static boolean isCitext(Operand operand) {
    return operand.is(Kind.CUSTOM) && operand.type().custom().name().equals("CITEXT");
  }

  /** Returns the SQL for an argument. A BLOB parameter takes bytes or a text. */
  private String argument(String function, Operand value, ResultType wanted)
      throws StatementException {
    OperandType type = value.type();
    boolean isText = type.isUntyped() || isCitext(value);
    boolean fits =
        switch (wanted) {
          case TEXT -> isText;
          case BLOB -> isText || (value.is(Kind.CUSTOM) && type.custom().name().equals("BYTEA"));
          case INTEGER, BIGINT -> value.is(Kind.INTEGER);
          case REAL -> type.isNumber();
          case TIMESTAMP -> type.hasDate();
          default -> !type.isInterval();
        };
    if (fits) {
      Operand bare = PaddingRules.withoutPadding(value);
      return (wanted == ResultType.TEXT ? casts.toText(bare) : bare).sql();
    } else if (value.adapts()) {
      String name = wanted == ResultType.TIMESTAMP ? "TIMESTAMPTZ" : wanted.name();
      return casts.convert(value, ColumnType.of(name), Use.CAST, null);
    } else if (value.is(Kind.ANY) || value.is(Kind.NULL)) {
      return value.sql();
    }
    throw TypeErrors.noFunction(function, value);
  }

  private String text(String function, Operand value) throws StatementException {
    return argument(function, value, ResultType.TEXT);
  }

  static Operand callOf(Expression node, String function, OperandType type, String... arguments) {
    return new Operand(
        node, TypeMarker.around(function + "(" + String.join(", ", arguments) + ")", type), type);
  }

  /** Lowers SIMILAR TO, or an operator such as {@code !~*}. */
  Operand matches(Expression node, String operator, List<Operand> operands)
      throws StatementException {
    // Unlike the functions, the operators see the padding of a CHAR.
    Operand subject = operands.get(0);
    String text =
        subject.type().isFixedLength()
            ? PaddingRules.withPadding(subject).sql()
            : text(operator, subject);
    String pattern = text(operator, operands.get(1));
    if (operator.equals("SIMILAR TO")) {
      String escape = operands.size() > 2 ? text(operator, operands.get(2)) : "'\\'";
      pattern = "lockstep_similar_pattern(" + pattern + ", " + escape + ")";
    } else if (operands.get(1).literal() instanceof String literal) {
      try {
        // A CHECK with a bad pattern would otherwise fail only at the first row.
        RegexFamily.validate(literal);
      } catch (InvalidValueException e) {
        throw TypeErrors.invalid(e);
      }
    }
    return callOf(
        node,
        (operator.startsWith("!") ? "NOT " : "") + "lockstep_regexp_like",
        OperandType.BOOLEAN,
        text,
        pattern,
        operator.endsWith("*") || isCitext(subject) ? "'i'" : "''");
  }

  /** Lowers {@code substring(text, pattern)}. */
  Operand matchedPart(Expression node, Operand text, Operand pattern) throws StatementException {
    return callOf(
        node,
        "lockstep_regexp_extract",
        OperandType.TEXT,
        text("substring", text),
        text("substring", pattern));
  }

  Operand toChar(Expression node, Operand value, Operand template) throws StatementException {
    TypeErrors.refuseInterval(value.type());
    String function =
        switch (value.type().kind()) {
          case REAL -> "lockstep_float_to_char";
          case DATE -> "lockstep_instant_to_char";
          case TIMESTAMP -> value.type().hasZone() ? "lockstep_instant_to_char" : node.name();
          case INTEGER, DECIMAL, TIME, ANY, NULL -> node.name();
          default -> throw TypeErrors.noFunction(node.name(), value);
        };
    context.restrictParameters(value, ParameterCheck.Rule.NO_FLOATING_POINT);
    return callOf(node, function, OperandType.TEXT, value.sql(), text(node.name(), template));
  }

  /** A negative number has as many digits as its type. */
  Operand toHex(Expression node, Operand number) throws StatementException {
    String sql = argument(node.name(), number, ResultType.BIGINT);
    boolean has32Bits = number.is(Kind.INTEGER) && number.type().size() < Long.SIZE;
    return callOf(
        node, node.name(), OperandType.TEXT, has32Bits ? "(" + sql + ") & 4294967295" : sql);
  }

  Operand toTimestamp(Expression node, List<Operand> arguments) throws StatementException {
    String name = node.name();
    return arguments.size() == 1
        ? callOf(
            node, name, TimeZoneRules.INSTANT, argument(name, arguments.get(0), ResultType.REAL))
        : callOf(
            node,
            name,
            TimeZoneRules.INSTANT,
            text(name, arguments.get(0)),
            text(name, arguments.get(1)));
  }
}
