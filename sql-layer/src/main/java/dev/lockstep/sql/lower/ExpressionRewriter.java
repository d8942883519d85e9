package dev.lockstep.sql.lower;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.Verbatim;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.RewriteContext.Destination;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rewrites an expression for the standard SQL mode. Traverses the syntax tree bottom-up, and
 * delegates each node to the matching rule class, such as {@code NumberRules} for arithmetic.
 */
final class ExpressionRewriter {
  final CustomRules customs;
  final CastRules casts;
  final ComparisonRules comparisons;
  private final RewriteContext context;
  private final SelectRewriter queries;
  private final NumberRules numbers;
  private final DateTimeRules dates;
  private final CallRules calls;
  private final OperatorRules operators;

  /** The JSON paths whose index is a computed integer, as in {@code list -> n}. */
  private final Set<Span> computedIndexes = new HashSet<>();

  /** The subqueries inside markers that give an instant. */
  private final Set<Span> instantQueries = new HashSet<>();

  ExpressionRewriter(RewriteContext context, SelectRewriter queries, Catalog catalog) {
    this.context = context;
    this.queries = queries;
    customs = new CustomRules(context, this, catalog);
    casts = new CastRules(context, customs);
    comparisons = new ComparisonRules(context, casts);
    numbers = new NumberRules(context);
    dates = new DateTimeRules(context, casts);
    calls = new CallRules(context, casts, comparisons, numbers, dates);
    operators = new OperatorRules(context, casts);
  }

  List<Operand> rewriteAll(List<Expression> nodes, NameScope scope)
      throws StatementException, SQLException {
    List<Operand> operands = new ArrayList<>();
    for (Expression node : nodes) {
      operands.add(rewriteChecked(node, scope));
    }
    return operands;
  }

  /**
   * Like {@link #rewrite}, but also adds a run-time check that raises an error if an integer result
   * overflows 64 bits.
   */
  Operand rewriteChecked(Expression node, NameScope scope) throws StatementException, SQLException {
    return context.put(casts.withoutOverflow(rewrite(node, scope)));
  }

  /**
   * Rewrites an expression in place in the statement's SQL. Returns the expression's new SQL and
   * its inferred type.
   */
  Operand rewrite(Expression node, NameScope scope) throws StatementException, SQLException {
    refuseOtherPrecedence(node);
    scope.noteUse(node);
    OperandType marked = node.form() == Form.CAST ? TypeMarker.read(node.name()) : null;
    Operand clock = ClockRules.read(node, context);
    if (clock != null) {
      return context.put(clock);
    } else if (marked != null) {
      checkRewritten(node, scope);
      boolean isInstant =
          marked.is(Kind.TIMESTAMP)
              && TimeZoneRules.isInstant(node, context, scope, instantQueries);
      return context.keep(node, isInstant ? marked.with(OperandType.Trait.ZONED, true) : marked);
    } else if (node.form() == Form.COMPARISON) {
      return comparison(node, scope);
    }
    int messages = "IN MESSAGE".equals(OperatorRules.nameOf(node)) ? 1 : 0;
    context.messageDepth += messages;
    List<Operand> operands = new ArrayList<>();
    for (Expression operand : node.operands()) {
      Operand row = customs.json.calls.row(node, operand, scope);
      if (row != null) {
        operands.add(row);
      } else {
        operands.add(
            passesOverflowOn(node) ? rewrite(operand, scope) : rewriteChecked(operand, scope));
      }
    }
    context.messageDepth -= messages;
    if (JsonArrows.seesBlanks(node)) {
      operands = customs.json.arrows.spaced(operands);
    }
    rewriteAll(node.clauses(), scope);
    BooleanRules.checkOperands(node, operands);
    return context.put(
        ParameterRules.follow(context, node, operands, apply(node, operands, scope)));
  }

  /**
   * Returns whether an integer overflow in an operand of this node can still be detected in the
   * node's result. If so, only the result needs an overflow check, as in {@code a * b + c}.
   */
  private static boolean passesOverflowOn(Expression node) {
    return switch (node.form()) {
      case ARITHMETIC, SIGN, GROUP -> true;
      default -> node.isCallOf("sum");
    };
  }

  private Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException, SQLException {
    Operand custom = customs.apply(node, operands, scope);
    if (custom != null) {
      return custom;
    }
    return switch (node.form()) {
      case NULL -> context.keep(node, OperandType.NULL);
      case NUMBER -> numbers.literal(node);
      case STRING -> context.keep(node, OperandType.TEXT);
      case BLOB, ROW, STAR -> context.keep(node, OperandType.ANY);
      case JSON_PATH -> jsonElement(node, operands.get(0), operands.get(1), scope);
      case PARAMETER -> {
        context.noteParameter(node);
        yield context.keep(node, OperandType.ANY);
      }
      // ClockRules has taken all keywords but CURRENT_DATE.
      case NOW -> context.keep(node, OperandType.DATE);
      case COLUMN -> column(node, scope);
      case GROUP -> operands.get(0).at(node, context.text.current(node.span()));
      case CONDITION -> casts.toCondition(operands.get(0));
      case COLLATE -> context.keep(node, operands.get(0).type().withCollation(node.name()));
      case SIGN -> sign(node, operands.get(0));
      case ARITHMETIC -> arithmetic(node, operands.get(0), operands.get(1));
      case BITWISE -> numbers.bitwise(node, operands);
      case CONCATENATION -> concatenation(node, operands);
      case LIKE ->
          LikeRules.like(node, toTexts(PaddingRules.forLike(customs.json.arrows.spaced(operands))));
      case PREDICATE, COMPARISON -> context.keep(node, OperandType.BOOLEAN);
      case SIMPLE_CASE -> simpleCase(node, operands);
      case SEARCHED_CASE -> {
        Relation.Column element = LateralRows.elementReadBy(node, scope);
        yield element == null
            ? calls.choice(node, caseResults(operands))
            : context.keep(node, element.type());
      }
      case CAST ->
          SqlNames.same("INTERVAL", node.name())
              ? dates.interval(node, operands.get(0))
              : casts.cast(node, operands.get(0));
      case CALL ->
          OperatorRules.nameOf(node) == null
              ? calls.call(node, operands)
              : operators.apply(
                  node, OperatorRules.nameOf(node), operands.subList(1, operands.size()));

      case WINDOW -> window(node, operands);
      case SORT_KEY -> {
        customs.sortBy(operands.get(0));
        yield NullOrder.explicit(
            context, node, operands.get(0).type(), scope.isNotNull(node.operand(0)));
      }
      case SUBQUERY -> context.keep(node, queries.scalarSubquery(node.query(), scope).type(0));
      case EXISTS -> {
        queries.query(node.query(), scope);
        yield context.keep(node, OperandType.BOOLEAN);
      }
      default ->
          throw Refusal.unsupported(
              context.text.original(node.span()) + " is not supported in this place");
    };
  }

  private Operand column(Expression node, NameScope scope) throws StatementException {
    String sql = context.text.original(node.span());
    Relation.Column column = scope.resolve(node.qualifier(), node.name());
    if (column == null && (SqlNames.same(sql, "true") || SqlNames.same(sql, "false"))) {
      return new Operand(node, sql, OperandType.BOOLEAN);
    }
    boolean mayPassForText = node.qualifier() == null && sql.startsWith("\"");
    if (column == null) {
      String advice = mayPassForText ? "; a text needs single quotes" : "";
      throw context.located(
          Refusal.of(Refusal.NO_SUCH_COLUMN, "no such column: " + sql + advice), node);
    } else if (mayPassForText && context.destination != Destination.TABLE) {
      // Replace the double quotes with backticks. SQLite treats an unknown "name" as a string
      // literal, but rejects an unknown `name`. SQLite thus catches typos even for tables whose
      // columns the rewriter does not know.
      sql = "`" + node.name().replace("`", "``") + "`";
    }
    if (column.type().is(Kind.ANY)) {
      context.noteUntypedColumn(node);
    }
    return new Operand(node, sql, column.type(), null, column.label(), null);
  }

  /**
   * Checks that an expression that was already rewritten for the standard SQL mode, as its {@link
   * TypeMarker} shows, still fits the schema. The columns that it uses must still exist, and
   * decimal columns must still have the same number of decimal places. Only the arguments of a
   * {@link Verbatim} template are rewritten.
   */
  private void checkRewritten(Expression node, NameScope scope)
      throws StatementException, SQLException {
    if (Verbatim.isArgument(node)) {
      Operand argument = PaddingRules.withoutPadding(rewriteChecked(node.operand(0), scope));
      TypeErrors.refuseInterval(argument.type());
      context.text.replace(node.span(), "(" + argument.sql() + ")");
      return;
    }
    scope.noteUse(node);
    if (node.query() != null) {
      if (queries.query(node.query(), scope).type(0).hasZone()) {
        instantQueries.add(node.span());
      }
    } else if (node.form() == Form.COLUMN || node.form() == Form.PARAMETER) {
      rewrite(node, scope);
    } else if (node.form() == Form.CAST && node.name().startsWith(Calculation.UNITS_TYPE)) {
      checkUnits(node, scope);
    }
    for (List<Expression> children : List.of(node.operands(), node.clauses())) {
      for (Expression child : children) {
        checkRewritten(child, scope);
      }
    }
  }

  private void checkUnits(Expression cast, NameScope scope) throws StatementException {
    Expression value = cast.operand(0);
    while (!value.operands().isEmpty()
        && (value.isCallOf("round") || value.name().equals("*") || value.form() == Form.GROUP)) {
      value = value.operand(0);
    }
    if (value.form() == Form.COLUMN) {
      Operand column = column(value, scope);
      if (!cast.name().endsWith("(" + column.type().scale() + ")")) {
        throw Refusal.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "a stored expression was written for another scale of "
                + column.column()
                + "; drop its view, trigger, index or constraint, and create it again");
      }
    }
  }

  private Operand sign(Expression node, Operand operand) throws StatementException {
    if (node.name().equals("+")) {
      return context.keep(node, operand.type());
    }
    return operand.type().isInterval()
        ? dates.negate(node, operand)
        : numbers.changeSign(node, "negate", operand);
  }

  private Operand arithmetic(Expression node, Operand left, Operand right)
      throws StatementException {
    if (node.operands().stream().anyMatch(side -> side.form() == Form.CONCATENATION)) {
      throw otherPrecedence("||", node.name());
    } else if (computedIndexes.contains(node.operand(0).span())) {
      // Both readings of list -> n - 1 make sense.
      throw otherPrecedence(node.operand(0).name(), node.name());
    }
    if (left.is(Kind.REAL) || right.is(Kind.REAL)) {
      // SQLite turns an integer that overflows into a REAL, and the overflow check tests for that.
      // Here the result is a REAL in any case, so check the operands instead of the result.
      left = context.put(casts.withoutOverflow(left));
      right = context.put(casts.withoutOverflow(right));
    }
    return DateTimeRules.isTemporal(left) || DateTimeRules.isTemporal(right)
        ? dates.arithmetic(node, left, right)
        : numbers.arithmetic(node, node.name(), left, right);
  }

  /** Refuses adjacent operators that SQLite and PostgreSQL apply in different orders. */
  private static void refuseOtherPrecedence(Expression node) throws StatementException {
    if (node.operands().size() < 2) {
      return;
    }
    Expression left = node.operand(0);
    boolean differs =
        switch (node.form()) {
          case ARITHMETIC -> left.form() == Form.BITWISE;
          case COMPARISON, LIKE ->
              left.form() == Form.COMPARISON
                  && left.name().matches("[<>=!]+")
                  && node.name().matches(".*(IN|BETWEEN|LIKE)");
          default -> false;
        };
    if (differs) {
      throw otherPrecedence(left.name(), node.name());
    }
  }

  private static StatementException otherPrecedence(String first, String second) {
    return Refusal.unsupported(
        "SQLite computes "
            + first
            + " before "
            + second
            + ", and PostgreSQL after; add parentheses");
  }

  private Operand jsonElement(Expression node, Operand document, Operand path, NameScope scope)
      throws StatementException {
    if (path.is(Kind.INTEGER) && path.literal() == null && !context.isStored) {
      computedIndexes.add(node.span());
    }
    Operand element = customs.json.arrows.apply(node, document, path, scope);
    return scope.computesResults ? customs.json.arrows.spaced(element) : element;
  }

  private Operand concatenation(Expression node, List<Operand> operands) throws StatementException {

    List<Operand> texts = toTexts(operands.stream().map(PaddingRules::withoutPadding).toList());
    return LikeRules.isIlikeMarker(node)
        ? new Operand(node, texts.get(1).sql(), OperandType.TEXT)
        : context.keep(node, OperandType.TEXT);
  }

  private List<Operand> toTexts(List<Operand> operands) throws StatementException {
    List<Operand> texts = new ArrayList<>();
    for (Operand operand : operands) {
      texts.add(context.put(casts.toText(operand)));
    }
    return texts;
  }

  private Operand simpleCase(Expression node, List<Operand> operands) throws StatementException {
    List<Operand> compared = new ArrayList<>(operands.subList(0, 1));
    for (int when = 1; when < operands.size() - 1; when += 2) {
      compared.add(operands.get(when));
    }
    comparisons.compare("=", compared);
    return calls.choice(node, caseResults(operands.subList(1, operands.size())));
  }

  /** Returns the results of a CASE with ELSE first, because PostgreSQL prefers the type of ELSE. */
  private static List<Operand> caseResults(List<Operand> branches) {
    List<Operand> results = new ArrayList<>(CallRules.results(branches));
    Collections.rotate(results, branches.size() % 2);
    return results;
  }

  private Operand window(Expression node, List<Operand> keys) throws StatementException {
    keys.stream()
        .filter(key -> !key.is(Form.SORT_KEY))
        .forEach(key -> EqualityKeys.put(context, key));
    if (node.name().equals("RANGE") && !keys.isEmpty()) {
      Operand key = keys.get(keys.size() - 1);
      if (DateTimeRules.isTemporal(key) || (key.is(Kind.DECIMAL) && key.type().scale() != 0)) {
        throw Refusal.unsupported(
            "RANGE with an offset cannot be ordered by a "
                + key.type().description()
                + "; order by whole days, seconds or cents");
      }
    }
    return context.keep(node, OperandType.ANY);
  }

  /**
   * Rewrites a comparison so that its sides have matching types. Row values, as in {@code (a, b) =
   * (1, 2)}, are converted column by column; a scalar is treated as a row with one column.
   */
  private Operand comparison(Expression node, NameScope scope)
      throws StatementException, SQLException {
    List<RowOperand> rows = new ArrayList<>();
    for (Expression side : node.operands()) {
      Expression inner = side.ungrouped();
      boolean isSet =
          node.name().endsWith("IN")
              && node.operands().size() == 2
              && !rows.isEmpty()
              && inner.form() == Form.SUBQUERY;
      rows.add(
          isSet
              ? RowOperand.ofQuery(inner.query(), queries.query(inner.query(), scope))
              : row(side, scope));
    }
    int width = rows.stream().mapToInt(RowOperand::width).min().orElse(0);
    for (int i = 0; i < width; i++) {
      List<Operand> column = new ArrayList<>();
      for (RowOperand row : rows) {
        column.add(row.get(i));
      }
      List<Operand> converted = comparisons.compare(node.name(), column);
      if (context.isCheck) {
        converted = ClockRules.comparedInCheck(node, converted);
      }
      for (int side = 0; side < rows.size(); side++) {
        rows.get(side).set(i, converted.get(side));
      }
    }
    for (RowOperand row : rows) {
      row.write(context);
    }
    return context.keep(node, OperandType.BOOLEAN);
  }

  /**
   * Rewrites a row value such as {@code (a, b)}, a subquery or a scalar expression, and returns its
   * columns.
   */
  RowOperand row(Expression node, NameScope scope) throws StatementException, SQLException {
    Expression inner = node.ungrouped();
    return switch (inner.form()) {
      case SUBQUERY ->
          RowOperand.ofQuery(inner.query(), queries.scalarSubquery(inner.query(), scope));
      case ROW -> RowOperand.of(rewriteAll(inner.operands(), scope));
      default -> RowOperand.of(List.of(rewriteChecked(node, scope)));
    };
  }
}
