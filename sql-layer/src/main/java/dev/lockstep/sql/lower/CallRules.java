package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionCalls;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.function.ResultType;
import dev.lockstep.sql.function.Rule;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.OperandType.Trait;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SqlNames;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Infers the result types of function calls, and rewrites calls whose meaning in SQLite differs
 * from PostgreSQL's.
 */
final class CallRules {
  private static final int REPEATED_ARGUMENTS_MAX = 4;

  /** Turns 53 bits of SQLite's random integer into a number that is at least 0 and below 1. */
  private static final String RANDOM_FRACTION =
      "(random() & 9007199254740991) / 9007199254740992.0";

  private static final OperandType COUNT =
      OperandType.integer(Long.SIZE, OperandType.largest(14, 0));

  private final RewriteContext context;
  private final CastRules casts;
  private final ComparisonRules comparisons;
  private final NumberRules numbers;
  private final DateTimeRules dates;
  private final SignatureRules signatures;

  CallRules(
      RewriteContext context,
      CastRules casts,
      ComparisonRules comparisons,
      NumberRules numbers,
      DateTimeRules dates) {
    this.context = context;
    this.casts = casts;
    this.comparisons = comparisons;
    this.numbers = numbers;
    this.dates = dates;
    this.signatures = new SignatureRules(context, casts);
  }

  /** Rewrites a function call and infers its type, by the rule that the function table names. */
  Operand call(Expression node, List<Operand> arguments) throws StatementException {

    if (context.isNewViewOrTrigger()) {
      try {
        FunctionCalls.requireValid(node);
      } catch (StatementException e) {
        throw e.at(node.span());
      }
    }
    // An invalid call stays as it is, so that SQLite reports it.
    return FunctionCalls.isValid(node)
        ? apply(FunctionTable.find(node.name()).rule(), node, arguments)
        : context.keep(node, OperandType.ANY);
  }

  private Operand apply(Rule rule, Expression node, List<Operand> arguments)
      throws StatementException {
    int count = arguments.size();
    Operand first = count == 0 ? null : arguments.get(0);
    Operand last = count == 0 ? null : arguments.get(count - 1);
    return switch (rule) {
      case NATIVE -> unchanged(node, arguments);
      case ABS -> numbers.changeSign(node, "abs", notRandom(first));
      case ARRAY_LENGTH ->
          count == 1 ? DomainRules.arrayLength(node, first) : unchanged(node, arguments);
      case AVERAGE -> numbers.average(node, first);
      case CEIL -> numbers.toWhole(node, "ceil", first);
      case COALESCE -> choice(node, arguments);
      case CONCAT -> concatenate(node, arguments);
      case CONVERSION -> context.keep(node, convertedType(node, arguments.get(1)));
      case COUNT -> context.keep(node, COUNT);
      case DATE -> count == 1 ? date(node, first) : unchanged(node, arguments);
      case DATE_PART -> asReal(dates.extract(node, first, last));
      case DATE_TRUNC ->
          typed(
              node,
              arguments,
              OperandType.TIMESTAMP.with(Trait.ZONED, last.type().hasZone() || last.is(Kind.DATE)));
      case EXTRACT -> dates.extract(node, first, last);
      case FINITE -> DomainRules.finite(unchanged(node, arguments), arguments);
      case FLOOR -> numbers.toWhole(node, "floor", first);
      case FORMAT -> format(node, arguments);
      case GREATEST -> extreme(node, "max", arguments);
      case HEX -> unchanged(node, List.of(notRandom(first)));
      case IIF -> choice(node, results(arguments));
      case INTERVAL -> dates.interval(node, first);
      case JSON_OBJECT -> jsonObject(node, arguments);
      case LEAST -> extreme(node, "min", arguments);
      case LETTER_CASE -> changeCase(node, first);
      case LIKE -> like(node, arguments);
      case MIN_MAX -> context.keep(node, orderedType(arguments).with(Trait.VARYING, false));
      case MOD -> numbers.arithmetic(node, "%", first, last);
      case NULLIF -> nullIf(node, first, last);
      case OCTET_LENGTH ->
          textFunction(node, List.of(context.put(PaddingRules.withPadding(first))));
      case OFFSET_ROW -> count == 1 ? unchanged(node, arguments) : offsetRow(node, arguments);
      case PERCENTILE_DISC -> DomainRules.discretePercentile(unchanged(node, arguments), last);
      case RANDOM -> unchanged(node, arguments).marked(RANDOM_FRACTION, OperandType.REAL);
      case ROUND -> numbers.toScale(node, "round", arguments);
      case SIGN -> context.keep(node, OperandType.decimal(0, BigDecimal.ONE));
      case SIGNATURE -> signatures.call(node, arguments, unchanged(node, arguments).type());
      case SUBSTRING -> substring(node, arguments);
      case SUM -> numbers.sum(node, first);
      case TEXT_ARGUMENTS -> textFunction(node, arguments);
      case TO_CHAR -> signatures.toChar(node, first, last);
      case TO_HEX -> signatures.toHex(node, first);
      case TO_TIMESTAMP -> signatures.toTimestamp(node, arguments);
      case TRANSCENDENTAL -> numbers.transcendental(node, arguments);
      case TRUNC -> numbers.toScale(node, "trunc", arguments);
      case VARIANCE -> new Operand(node, context.renamed(node, "var_samp"), OperandType.REAL);
      case WHOLE_SECONDS -> wholeSeconds(node, arguments);
    };
  }

  private static Operand notRandom(Operand argument) throws StatementException {
    TypeErrors.refuseRandomAsInteger(argument);
    return argument;
  }

  private static Operand asReal(Operand number) {
    return number.marked(number.sql(), OperandType.REAL);
  }

  private Operand format(Expression node, List<Operand> arguments) throws StatementException {
    Operand call = concatenate(node, arguments);
    return arguments.isEmpty() || DomainRules.isSqliteFormat(arguments)
        ? call
        : call.marked(context.renamed(node, "lockstep_format"), OperandType.TEXT);
  }

  private Operand like(Expression node, List<Operand> arguments) throws StatementException {
    if (arguments.size() == 2) {
      throw Refusal.unsupported(
          "SQLite and PostgreSQL order the arguments of like() differently; write x LIKE pattern");
    }
    return unchanged(node, arguments);
  }

  private Operand substring(Expression node, List<Operand> arguments) throws StatementException {
    if (node.isCallOf("substring") && arguments.size() == 2 && arguments.get(1).is(Kind.TEXT)) {
      return signatures.matchedPart(node, arguments.get(0), arguments.get(1));
    }
    DomainRules.substring(context, node, arguments);
    return textFunction(node, arguments);
  }

  /** Types SQLite's {@code time}, {@code datetime} and {@code unixepoch}. */
  private Operand wholeSeconds(Expression node, List<Operand> arguments) throws StatementException {
    OperandType type = unchanged(node, arguments).type();
    boolean hasFraction =
        arguments.stream()
            .anyMatch(
                argument ->
                    argument.literal() instanceof String text
                        && SqlNames.lower(text).startsWith("subsec"));
    if (type.isInteger()) {
      return context.keep(node, hasFraction || arguments.size() > 1 ? OperandType.ANY : type);
    }
    // A fraction may be ".000", unlike that of any stored TIME or TIMESTAMP.
    return context.keep(node, hasFraction ? OperandType.TEXT : type.withScale(0));
  }

  private Operand textFunction(Expression node, List<Operand> arguments) throws StatementException {
    Operand text = arguments.get(0);
    if (text.type().isNumber() && text.type().scale() != 0) {
      throw TypeErrors.mismatch(text, "the argument of " + node.name() + "(); cast it to TEXT");
    }
    for (Operand argument : arguments) {
      if (argument.type().isFixedLength() && !node.isCallOf("octet_length")) {
        context.put(PaddingRules.withoutPadding(argument));
      }
    }
    return unchanged(node, arguments);
  }

  /** Rewrites an expression that returns one of several results, such as a CASE. */
  Operand choice(Expression node, List<Operand> results) throws StatementException {
    return numbers.choice(node, results, comparisons.unify(results));
  }

  private Operand date(Expression node, Operand value) throws StatementException {
    Operand call = unchanged(node, List.of(value));
    if (value.is(Form.PARAMETER)) {
      return call.marked(casts.convert(value, ColumnType.DATE, Use.CAST, null), OperandType.DATE);
    }
    context.useAsDate(value.node());
    boolean isNow = value.literal() instanceof String text && SqlNames.same("now", text);
    return (value.is(Kind.TEXT) || value.is(Form.STRING)) && !isNow
        ? DomainRules.dateOfText(call, value)
        : call;
  }

  private Operand jsonObject(Expression node, List<Operand> arguments) throws StatementException {
    if (arguments.size() == 2
        && arguments.get(0).literal() instanceof String key
        && key.startsWith("{")) {
      throw Refusal.unsupported(node.name() + "() takes no arrays; list each key before its value");
    }
    return unchanged(node, arguments);
  }

  /** Rewrites {@code lag} or {@code lead}, which miss rows in SQLite if the offset is negative. */
  private Operand offsetRow(Expression node, List<Operand> arguments) throws StatementException {
    List<Operand> results = new ArrayList<>(arguments);
    Operand offset = results.remove(1);
    if (!RuntimeCheck.isRangeCheck(offset.node())) {
      context.put(RuntimeCheck.within(offset, ValueRange.ROW_OFFSET));
    }
    return context.keep(node, comparisons.unify(results));
  }

  /** Returns the call with the result type of its entry in the function table. */
  private Operand unchanged(Expression node, List<Operand> arguments) throws StatementException {
    ResultType result = FunctionTable.find(node.name()).result();
    OperandType type =
        switch (result) {
          case ANY, NUMBER, BLOB -> OperandType.ANY;
          case JSON ->
              OperandType.ANY.with(
                  node.name().startsWith("jsonb") ? Trait.JSONB : Trait.JSON, true);
          case ARGUMENT -> arguments.get(0).type();
          case NONE -> OperandType.NULL;
          case BOOLEAN -> OperandType.BOOLEAN;
          case INTEGER -> OperandType.INTEGER;
          case BIGINT -> OperandType.BIGINT;
          case COUNT -> COUNT;
          case NUMERIC -> OperandType.NUMERIC;
          case REAL -> OperandType.REAL;
          case TEXT -> OperandType.TEXT;
          case TEXT_ARRAY -> OperandType.of(new ArrayType(ColumnType.TEXT));
          case INTERVAL -> DateTimeRules.AGE;
          case UUID -> OperandType.of(Kind.UUID);
          case DATE -> OperandType.DATE;
          case TIME -> OperandType.TIME;
          case TIMESTAMP -> OperandType.TIMESTAMP;
        };
    return result == ResultType.ARGUMENT ? context.keep(node, type) : typed(node, arguments, type);
  }

  /** Returns a call that takes no intervals, with the given type. */
  private Operand typed(Expression node, List<Operand> arguments, OperandType type)
      throws StatementException {
    for (Operand argument : arguments) {
      TypeErrors.refuseInterval(argument.type());
    }
    return context.keep(node, type);
  }

  /**
   * Returns the THEN and ELSE values of a CASE or {@code iif}. For example, returns [a, b, c] for
   * the operands [condition1, a, condition2, b, c].
   */
  static List<Operand> results(List<Operand> branches) {
    return IntStream.range(0, branches.size())
        .filter(i -> i % 2 == 1 || i == branches.size() - 1)
        .mapToObj(branches::get)
        .toList();
  }

  private static OperandType convertedType(Expression node, Operand declaration) {
    OperandType type =
        declaration.literal() instanceof String text
            ? OperandType.of(ColumnType.of(text))
            : OperandType.ANY;
    if (!node.isCallOf("lockstep_comparand") || type.is(Kind.UUID) || type.is(Kind.DATE)) {
      return type;
    }
    return type.isMoment()
        ? type.withScale(Math.max(type.scale(), OperandType.TIMESTAMP.scale()))
        : OperandType.ANY;
  }

  private Operand changeCase(Expression node, Operand text) throws StatementException {
    // Keep SQLite's ASCII-only upper() or lower(), because hex() yields only ASCII. The common
    // column default lower(hex(randomblob(n))) then also works in programs that lack Lockstep's
    // functions.
    if (text.node().isCallOf("hex")) {
      return context.keep(node, OperandType.TEXT);
    }
    context.put(casts.toText(PaddingRules.withoutPadding(text)));
    OperandType type =
        text.is(Kind.TEXT) ? text.type().withCollation("BINARY").plain() : OperandType.TEXT;
    return new Operand(node, context.renamed(node, "lockstep_" + node.name()), type);
  }

  private Operand concatenate(Expression node, List<Operand> parts) throws StatementException {
    for (Operand part : parts) {
      // PostgreSQL keeps the padding of a CHAR, except in aggregates and separators.
      boolean trims =
          FunctionTable.isAggregateCall(node)
              || (node.isCallOf("concat_ws") && part.equals(parts.get(0)));
      Operand text =
          casts.toText(trims ? PaddingRules.withoutPadding(part) : PaddingRules.withPadding(part));
      // PostgreSQL's concatenation functions write booleans as t and f.
      context.put(
          part.is(Kind.BOOLEAN)
              ? text.with("substr(" + text.sql() + ", 1, 1)", text.type())
              : text);
    }
    return context.keep(node, OperandType.TEXT);
  }

  private Operand nullIf(Expression node, Operand value, Operand other) throws StatementException {
    if (value.type().isFixedLength() || other.type().isFixedLength()) {
      OperandType type = comparisons.compare("=", List.of(value, other)).get(0).type();
      boolean comparesTexts =
          other.is(Kind.TEXT)
              && !other.adapts()
              && !other.type().isFixedLength()
              && !other.type().isVarying();
      return context.keep(node, comparesTexts ? type.plain() : type);
    }
    OperandType common = orderedType(List.of(value, other));
    Operand result =
        context.keep(
            node, value.is(common.kind()) ? value.type().with(Trait.VARYING, false) : common);
    return value.is(Kind.DATE) && common.is(Kind.TIMESTAMP)
        ? result.marked("substr(" + result.sql() + ", 1, 10)", OperandType.DATE)
        : result;
  }

  private OperandType orderedType(List<Operand> arguments) throws StatementException {
    context.requireOneDateType(arguments);
    OperandType type = comparisons.unify(arguments);
    if (type.is(Kind.PERIOD)) {
      TypeErrors.refuseInterval(type);
    }
    return type;
  }

  /** Rewrites GREATEST or LEAST, which ignore NULL, unlike SQLite's {@code max} and {@code min}. */
  private Operand extreme(Expression node, String function, List<Operand> arguments)
      throws StatementException {
    Operand call = context.keep(node, orderedType(arguments));
    if (arguments.size() < 2 || arguments.size() > REPEATED_ARGUMENTS_MAX || !call.isRepeatable()) {
      return call;
    }
    List<String> values = new ArrayList<>();
    node.operands().forEach(argument -> values.add(context.text.current(argument.span())));
    List<String> candidates = new ArrayList<>();
    while (candidates.size() < values.size()) {
      candidates.add("coalesce(" + String.join(", ", values) + ")");
      Collections.rotate(values, -1);
    }
    return call.with(function + "(" + String.join(", ", candidates) + ")", call.type());
  }
}
