package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rewrite.OperandType.Kind;
import dev.lockstep.sql.rewrite.OperandType.Trait;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.value.ColumnType;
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

  /** The fixed result types of functions that need no rewriting. The default is ANY. */
  private static final Map<String, OperandType> RESULTS = new HashMap<>();

  static {
    define(OperandType.INTEGER, "length octet_length instr unicode ntile json_array_length");
    define(
        OperandType.integer(Long.SIZE, OperandType.largest(14, 0)),
        "count row_number rank dense_rank changes total_changes regr_count");
    define(OperandType.BIGINT, "random nextval last_insert_rowid");
    define(OperandType.BOOLEAN, "like glob regexp json_valid");
    define(OperandType.NUMERIC, "lockstep_avg");
    define(
        OperandType.REAL,
        "total julianday pi sin cos tan asin acos atan atan2 sinh cosh tanh asinh acosh atanh"
            + " degrees radians log2 percent_rank cume_dist stddev stddev_pop stddev_samp var_pop"
            + " var_samp variance covar_pop covar_samp corr median percentile percentile_cont"
            + " bm25");
    define(
        OperandType.TEXT,
        "substr substring trim ltrim rtrim replace printf format hex quote char typeof strftime"
            + " lockstep_upper lockstep_lower lockstep_digits lockstep_time_text lockstep_glob"
            + " lockstep_real_text");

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
      return unchanged(node, arguments);
    }
    Operand first = arguments.get(0);
    Operand last = arguments.get(arguments.size() - 1);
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
      case "asin/1", "acos/1", "acosh/1", "atanh/1" ->
          DomainRules.finite(unchanged(node, arguments), arguments);
      case "substr/2", "substr/3", "substring/2", "substring/3" -> {
        DomainRules.substring(context, node, arguments);
        yield textFunction(node, arguments);
      }
      case "length/1", "instr/2", "replace/3" -> textFunction(node, arguments);
      case "sign/1" -> context.keep(node, OperandType.decimal(0, BigDecimal.ONE));
      case "upper/1", "lower/1" -> changeCase(node, first);
      case "nullif/2" -> nullIf(node, first, last);
      case "lag/3", "lead/3" -> context.keep(node, comparisons.unify(List.of(first, last)));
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
      case "coalesce", "ifnull" -> context.keep(node, comparisons.unify(arguments));
      case "iif", "if" -> context.keep(node, comparisons.unify(results(arguments)));
      case "min", "max" -> context.keep(node, orderedType(arguments).with(Trait.VARYING, false));
      case "lockstep_greatest" -> extreme(node, "max", arguments);
      case "lockstep_least" -> extreme(node, "min", arguments);
      case "lag",
          "lead",
          "first_value",
          "last_value",
          "nth_value",
          "percentile_disc",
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
    context.put(PaddingRules.withoutPadding(arguments.get(0)));
    return unchanged(node, arguments);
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
      Operand text = casts.toText(part);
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
