package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.type.function.Application;
import dev.lockstep.sql.type.function.HeldOperands;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Binds the definition of a function in the place of its call. */
final class Inliner {
  /** Bounds the time of later stages. Each nested call may multiply the size of its arguments. */
  private static final long NODES_MAX = 1 << 20;

  /** A definition that is being bound, and how often it has used each argument. */
  private record Frame(
      Template template,
      List<Bound> arguments,
      @Nullable Application call,
      int[] uses,
      @Nullable QueryTree rows,
      @Nullable Frame outer) {}

  /** The table by which a definition reads the query that it takes. */
  static final String ROWS = "lockstep_argument_rows";

  private final String sql;
  private final ExpressionBinder expressions;
  private @Nullable Frame frame;

  Inliner(String sql, ExpressionBinder expressions) {
    this.sql = sql;
    this.expressions = expressions;
  }

  boolean isInlining() {
    return frame != null;
  }

  String source() {
    return frame == null ? sql : frame.template().sql();
  }

  Bound inline(Template template, Application call, Scope scope)
      throws StatementException, SQLException {
    Frame inner =
        new Frame(
            template, call.operands(), call, new int[call.size()], call.syntax().query(), frame);
    Bound body = in(inner, () -> expressions.bind(template.body(), scope));
    if (!HeldOperands.holds(template) || HeldOperands.readsLater(body)) {
      for (int index = 0; index < call.size(); index++) {
        if (inner.uses()[index] > 1) {
          call.requireRepeatable(index);
        }
      }
    }
    if (body.size() > NODES_MAX) {
      throw Refusal.tooDeep();
    }
    return body;
  }

  /** Binds a part of a definition that evaluates each argument once, however often it names it. */
  <T> T within(Template template, List<Bound> arguments, QueryBinder.Step<T> step)
      throws StatementException, SQLException {
    return in(new Frame(template, arguments, null, new int[arguments.size()], null, frame), step);
  }

  /**
   * Binds the query that the present definition reads as {@link #ROWS}. Returns null if it takes
   * none.
   */
  @Nullable BoundQuery rows(Scope scope) throws StatementException, SQLException {
    QueryTree rows = frame == null ? null : frame.rows();
    return frame == null || rows == null
        ? null
        : in(frame.outer(), () -> expressions.queries().query(rows, scope));
  }

  private <T> T in(@Nullable Frame other, QueryBinder.Step<T> step)
      throws StatementException, SQLException {
    Frame before = frame;
    frame = other;
    try {
      return step.run();
    } finally {
      frame = before;
    }
  }

  /** Returns the argument for a parameter of the present definition. */
  Bound argument(Expression parameter) throws StatementException {
    Frame present = Objects.requireNonNull(frame);
    int index = Integer.parseInt(parameter.name()) - 1;
    present.uses()[index]++;
    Bound argument = present.arguments().get(index).unchecked();
    Template template = present.template();
    Span place = parameter.span();
    // A function's arguments get more parentheses than they need, as in released indexes.
    boolean isOfFunction = present.call() != null && present.call().syntax().form() == Form.CALL;
    boolean isSafe =
        template.isWholeArgument(place)
            || isSelfContained(argument.written())
            || (!isOfFunction && (template.isCast(place) || bindsTightly(argument.written())));
    return (isSafe ? argument : parenthesized(argument)).at(place);
  }

  static Bound parenthesized(Bound value) throws StatementException {
    Template group = Paraphrases.parentheses();
    Bound inner = value.at(group.body().operand(0).span());
    return new Bound(group.body(), group.sql(), value.type(), List.of(inner))
        .inlinedFor(value.written())
        .at(value.place());
  }

  private static boolean bindsTightly(Expression node) {
    return switch (node.form()) {
      case POSTFIX_CAST, TYPED_LITERAL, ARRAY, SUBSCRIPT -> true;
      default -> false;
    };
  }

  /** Whether an operand needs no parentheses beside any operator. */
  private static boolean isSelfContained(Expression node) {
    return switch (node.form()) {
      case NULL, STRING, BLOB, PARAMETER, NOW, COLUMN, GROUP, CAST, CALL, SUBQUERY -> true;
      case NUMBER -> !node.name().startsWith("-");
      default -> false;
    };
  }
}
