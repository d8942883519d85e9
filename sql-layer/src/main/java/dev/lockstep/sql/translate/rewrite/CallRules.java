package dev.lockstep.sql.translate.rewrite;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.text.AggregateNames;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.translate.rewrite.OperandType.Kind;
import dev.lockstep.sql.translate.rewrite.OperandType.Trait;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** The fixed result types of functions that need no rewriting. The default is ANY. */
  private static final Map<String, OperandType> RESULTS = new HashMap<>();

  static {
    define(OperandType.INTEGER, "length octet_length instr unicode ntile json_array_length");
    define(
        OperandType.integer(Long.SIZE, OperandType.largest(14, 0)),
        "count row_number rank dense_rank changes total_changes regr_count");
    define(OperandType.BIGINT, "nextval last_insert_rowid");
    define(OperandType.BOOLEAN, "like glob regexp json_valid");
    define(OperandType.NUMERIC, "lockstep_avg");
    define(
        OperandType.REAL,
        "total julianday pi sin cos tan asin acos atan atan2 sinh cosh tanh asinh acosh atanh"
            + " degrees radians log2 percent_rank cume_dist stddev stddev_pop stddev_samp var_pop"
            + " var_samp variance covar_pop covar_samp corr median percentile percentile_cont bm25"
            + " cot regr_avgx regr_avgy regr_intercept regr_r2 regr_slope regr_sxx regr_sxy"
            + " regr_syy");
    define(
        OperandType.TEXT,
        "substr substring trim ltrim rtrim replace printf format hex quote char typeof strftime"
            + " lockstep_upper lockstep_lower lockstep_digits lockstep_time_text lockstep_glob"
            + " lockstep_real_text reverse unistr");

    define(OperandType.of(Kind.UUID), "gen_random_uuid");
  }

  private final RewriteContext context;
  private final CastRules casts;
  private final ComparisonRules comparisons;
  private final NumberRules numbers;
  private final DateTimeRules dates;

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
  }

  private static void define(OperandType type, String names) {
    Arrays.stream(names.split(" ")).forEach(name -> RESULTS.put(name, type));
  }

  /**
   * Rewrites a function call and infers its type. The argument count may be wrong, because SQLite
   * does not check calls inside a new view or trigger.
   */
  Operand call(Expression node, List<Operand> arguments) throws StatementException {
    if (arguments.isEmpty()) {
      Operand call = unchanged(node, arguments);
      return node.isCallOf("random") ? call.marked(RANDOM_FRACTION, OperandType.REAL) : call;
    }
    Operand first = arguments.get(0);
    Operand last = arguments.get(arguments.size() - 1);
    if (node.isCallOf("abs") || node.isCallOf("hex")) {
      TypeErrors.refuseRandomAsInteger(first);
    }
    return switch (node.name() + "/" + arguments.size()) {
      case "sum/1" -> numbers.sum(node, first);
      case "avg/1" -> numbers.average(node, first);
      case "abs/1" -> numbers.changeSign(node, "abs", first);
      case "floor/1" -> numbers.toWhole(node, "floor", first);
      case "ceil/1", "ceiling/1" -> numbers.toWhole(node, "ceil", first);
      case "round/1", "round/2" -> numbers.toScale(node, "round", arguments);
      case "trunc/1", "lockstep_trunc/1", "lockstep_trunc/2" ->
          numbers.toScale(node, "trunc", arguments);
      case "mod/2" -> numbers.arithmetic(node, "%", first, last);
      case "pow/2", "power/2", "sqrt/1", "exp/1", "ln/1", "log/1", "log/2", "log10/1" ->
          numbers.transcendental(node, arguments);
      case "asin/1", "acos/1", "acosh/1", "atanh/1", "degrees/1" ->
          DomainRules.finite(unchanged(node, arguments), arguments);
      case "substr/2", "substr/3", "substring/2", "substring/3" -> {
        DomainRules.substring(context, node, arguments);
        yield textFunction(node, arguments);
      }
      case "octet_length/1" ->
          textFunction(node, List.of(context.put(PaddingRules.withPadding(first))));
      case "variance/1" -> new Operand(node, context.renamed(node, "var_samp"), OperandType.REAL);
      case "percentile_disc/2" ->
          DomainRules.discretePercentile(context.keep(node, first.type()), last);
      case "json_array_length/1" -> DomainRules.arrayLength(node, first);
      case "date/1" -> date(node, first);
      case "like/2" ->
          throw Refusal.unsupported(
              "SQLite and PostgreSQL order the arguments of like() differently; write x LIKE"
                  + " pattern");
      case "json_object/2", "jsonb_object/2" -> jsonObject(node, arguments);
      case "sign/1" -> context.keep(node, OperandType.decimal(0, BigDecimal.ONE));
      case "upper/1", "lower/1" -> changeCase(node, first);
      case "nullif/2" -> nullIf(node, first, last);
      case "lag/2", "lead/2", "lag/3", "lead/3" -> offsetRow(node, arguments);
      case "lockstep_interval/1" -> dates.interval(node, first);
      case "lockstep_extract/2" -> dates.extract(node, first, last);
      case "lockstep_date_part/2" -> {
        Operand field = dates.extract(node, first, last);
        yield field.marked(field.sql(), OperandType.REAL);
      }
      case "lockstep_as/2", "lockstep_as/3", "lockstep_cast/2", "lockstep_comparand/2" ->
          context.keep(node, convertedType(node, arguments.get(1)));
      default -> variadic(node, arguments);
    };
  }

  private Operand variadic(Expression node, List<Operand> arguments) throws StatementException {
    return switch (node.name()) {
      case "coalesce", "ifnull" -> choice(node, arguments);
      case "iif", "if" -> choice(node, results(arguments));
      case "length", "instr", "replace", "trim", "ltrim", "rtrim", "reverse" ->
          textFunction(node, arguments);
      case "format" -> {
        DomainRules.checkFormat(arguments);
        yield concatenate(node, arguments);
      }
      case "min", "max" -> context.keep(node, orderedType(arguments).with(Trait.VARYING, false));
      case "lockstep_greatest" -> extreme(node, "max", arguments);
      case "lockstep_least" -> extreme(node, "min", arguments);
      case "lag",
          "lead",
          "first_value",
          "last_value",
          "nth_value",
          "likely",
          "unlikely",
          "likelihood" ->
          context.keep(node, arguments.get(0).type());
      case "concat", "concat_ws", "group_concat", "string_agg" -> concatenate(node, arguments);
      case "count" -> context.keep(node, RESULTS.get("count"));
      default -> unchanged(node, arguments);
    };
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
    boolean isNow = value.literal() instanceof String text && SqlNames.same("now", text);
    return (value.is(Kind.TEXT) || value.adapts()) && !isNow
        ? DomainRules.dateOfText(call, value)
        : call;
  }

  private Operand jsonObject(Expression node, List<Operand> arguments) throws StatementException {
    if (arguments.get(0).literal() instanceof String key && key.startsWith("{")) {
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

  private Operand unchanged(Expression node, List<Operand> arguments) throws StatementException {
    for (Operand argument : arguments) {
      TypeErrors.refuseInterval(argument.type());
    }
    OperandType type =
        switch (node.name()) {
          case "date", "time", "datetime" ->
              DateTimeRules.typeOfSqliteFunction(node.name(), arguments);
          case "unixepoch" ->
              arguments.size() <= 1
                      && !DateTimeRules.typeOfSqliteFunction("time", arguments).is(Kind.TEXT)
                  ? RESULTS.get("count")
                  : OperandType.ANY;
          case "lockstep_date_trunc" ->
              OperandType.TIMESTAMP.with(
                  Trait.ZONED, arguments.stream().anyMatch(argument -> argument.type().hasZone()));
          case "raise", "lockstep_error" -> OperandType.NULL;
          default -> RESULTS.getOrDefault(node.name(), OperandType.ANY);
        };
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
          AggregateNames.ALL.contains(node.name())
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
