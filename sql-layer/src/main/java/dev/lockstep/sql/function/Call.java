package dev.lockstep.sql.function;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlTokens;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A call that is being expanded. See {@link FunctionCalls#expand} for the components. */
record Call(SqlFunction function, Expression node, EditedText text, boolean portable) {
  /** Bounds the memory of nested calls, each of which may multiply the length of its operands. */
  private static final int CHARACTERS_MAX = 16 << 20;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\?(\\d+)");
  private static final Detail.Call NO_OPTIONS = new Detail.Call(false, false, false, false);

  int size() {
    return node.operands().size();
  }

  /** Returns the expanded SQL of an operand. */
  String sql(int index) {
    return text.current(node.operand(index).span());
  }

  Detail.Call options() {
    return node.detail() instanceof Detail.Call options ? options : NO_OPTIONS;
  }

  /** Returns the words and commas between the operands, such as {@code FROM FOR}. */
  String separators() {
    return String.join(
        " ",
        node.detail() instanceof Detail.Keywords keywords
            ? keywords.beforeOperands().subList(1, size())
            : Collections.nCopies(size() - 1, ","));
  }

  void requireSeparators(String... permitted) throws StatementException {
    if (!List.of(permitted).contains(separators())) {
      throw malformed();
    }
  }

  /** Whether RESPECT NULLS follows the arguments. It is the default, so the tree omits it. */
  boolean respectsNulls() {
    if (size() == 0) {
      return false;
    }
    int start = node.operand(size() - 1).span().end();
    int end = node.clauses().isEmpty() ? node.span().end() : node.clauses().get(0).span().start();
    String between = text.original(new Span(start, end));
    return between.length() > 1
        && SqlTokens.of(between).stream()
            .anyMatch(token -> SqlNames.same("RESPECT", token.unquoted(between)));
  }

  boolean isUnsignedNumber(int index) {
    return node.operand(index).form() == Form.NUMBER && !node.operand(index).name().startsWith("-");
  }

  Argument argument(int index) {
    Expression operand = node.operand(index).ungrouped();
    return new Argument(
        Operands.isVolatile(operand)
            && !(function.onlyMeasuresAndCuts() && Operands.isRandomDigits(operand)),
        operand.form() == Form.STRING ? operand.name() : null,
        Operands.isNeverNegative(operand));
  }

  /** Returns the entry's template for this call. */
  String template() {
    return function.templateFor(IntStream.range(0, size()).mapToObj(this::argument).toList());
  }

  /** Puts the operands into a template, in parentheses where an operator could tear them apart. */
  String fill(String template) throws StatementException {
    refuseRepetition(template);
    return substitute(template, place -> operandAt(place, template));
  }

  private String operandAt(MatchResult place, String template) {
    int index = index(place);
    boolean isWholeArgument =
        (template.startsWith("(", place.start() - 1)
                || template.startsWith(", ", place.start() - 2))
            && (template.startsWith(")", place.end()) || template.startsWith(",", place.end()));
    return isWholeArgument || Operands.isSelfContained(node.operand(index))
        ? sql(index)
        : "(" + sql(index) + ")";
  }

  /** Puts the operands into a {@link Verbatim} template. */
  String fillVerbatim(String template, ResultType result) throws StatementException {
    refuseRepetition(template);
    return verbatim(template, result, this::marked);
  }

  /** Fills a {@link Verbatim} template whose operands and result are floating-point numbers. */
  String fillWithFloats(String template) throws StatementException {
    refuseRepetition(template);
    return verbatim(
        template, ResultType.REAL, index -> Verbatim.argument("CAST(" + sql(index) + " AS REAL)"));
  }

  /**
   * Fills a {@link Verbatim} template that gives a text, and that repeats only one operand, and
   * only to tell a date from a timestamp. Any random draw of that operand serves this purpose.
   */
  String fillInFormatOf(int moment, String template) throws StatementException {
    if (!Operands.revealsFormat(node.operand(moment))) {
      refuseRepetition(template);
    }
    return verbatim(template, ResultType.TEXT, this::marked);
  }

  /**
   * Marks an operand for the binder. A string in a definition stays bare, so that the rule against
   * {@code 'now'} in indexes and constraints sees it.
   */
  private String marked(int index) {
    return portable && node.operand(index).form() == Form.STRING
        ? sql(index)
        : Verbatim.argument(sql(index));
  }

  private static String verbatim(String template, ResultType result, IntFunction<String> operand)
      throws StatementException {
    return Verbatim.typed(substitute(template, place -> operand.apply(index(place))), result);
  }

  private static String substitute(String template, Function<MatchResult, String> operand)
      throws StatementException {
    StringBuilder sql = new StringBuilder();
    Matcher place = PLACEHOLDER.matcher(template);
    while (place.find()) {
      place.appendReplacement(sql, "");
      if (sql.append(operand.apply(place)).length() > CHARACTERS_MAX) {
        throw Refusal.tooDeep();
      }
    }
    return place.appendTail(sql).toString();
  }

  /** Returns the index of the operand that a placeholder stands for. */
  private static int index(MatchResult place) {
    return Integer.parseInt(place.group(1)) - 1;
  }

  /**
   * Refuses a template that repeats a volatile operand. A subquery cannot give the value a name,
   * because SQLite evaluates an uncorrelated subquery only once for all rows.
   */
  private void refuseRepetition(String template) throws StatementException {
    int[] uses = new int[size()];
    PLACEHOLDER.matcher(template).results().forEach(place -> uses[index(place)]++);
    for (int i = 0; i < uses.length; i++) {
      if (uses[i] > 1 && argument(i).isVolatile()) {
        throw Refusal.unsupported(
            "'"
                + node.name()
                + "' would evaluate a volatile operand, such as random() or nextval(), several"
                + " times; store the operand in a column first, or pass it as a parameter");
      }
    }
  }

  /** Returns the call as written, but with another name. */
  String renamed(String name) {
    return name + (size() == 0 ? "()" : afterToken(node.span().start(), 0));
  }

  /** Returns the rest of the call after the first token between an offset and an operand. */
  String afterToken(int offset, int operand) {
    String before = text.original(new Span(offset, node.operand(operand).span().start()));
    return text.current(new Span(offset + SqlTokens.of(before).get(0).end(), node.span().end()));
  }

  /** Returns a call of another function with the same operands, and without clauses. */
  String callOf(String name) {
    return IntStream.range(0, size())
        .mapToObj(this::sql)
        .collect(Collectors.joining(", ", name + "(", ")"));
  }

  List<Expression> sortKeys() {
    return node.clauses().stream().filter(clause -> clause.form() == Form.SORT_KEY).toList();
  }

  /**
   * Adds this call's DISTINCT, FILTER and OVER to a call of an aggregate. An expansion whose result
   * depends on the order of the rows has already placed the sort keys.
   */
  String withClauses(String call) {
    StringBuilder sql = new StringBuilder(call);
    if (options().distinct()) {
      sql.insert(call.indexOf('(') + 1, "DISTINCT ");
    }
    for (Expression clause : node.clauses()) {
      if (clause.form() == Form.WINDOW) {
        sql.append(" OVER ").append(text.current(clause.span()));
      } else if (clause.form() != Form.SORT_KEY) {
        sql.append(" FILTER (WHERE ").append(text.current(clause.span())).append(')');
      }
    }
    return sql.toString();
  }

  StatementException unsupported(String feature) {
    return Refusal.unsupported(node.name() + "() with " + feature + " is not supported");
  }

  StatementException malformed() {
    return Refusal.of(
        SqlState.SYNTAX_ERROR,
        "syntax error in the arguments of "
            + node.name()
            + "(); an example is "
            + function.examples().get(0));
  }

  static StatementException wrongArgumentCount(Expression call) {
    return Refusal.of(
        SqlState.UNDEFINED_FUNCTION, "wrong number of arguments to function " + call.name() + "()");
  }
}
