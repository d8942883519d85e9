package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SetFunction;
import dev.lockstep.sql.type.function.SetFunctions;
import dev.lockstep.sql.type.paraphrase.Name;
import dev.lockstep.sql.type.paraphrase.SetQuery;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Binds the calls of {@link SetFunction}s, by inlining their queries. A call in a select list
 * becomes the last source of its SELECT.
 */
final class SetBinder {
  private final QueryBinder queries;
  private final ExpressionBinder expressions;
  private final Scope scope;
  private final List<Bound> arguments = new ArrayList<>();
  private final SetQuery sets = new SetQuery();

  /** Takes the scope with the sources that the arguments can read. */
  SetBinder(QueryBinder queries, Scope scope) {
    this.queries = queries;
    this.expressions = queries.expressions();
    this.scope = scope;
  }

  /** Binds a call in FROM. */
  BoundJoin.Inlined inFrom(Join join, QueryTree.Named call)
      throws StatementException, SQLException {
    SetFunction ofCatalog = expressions.views().functionOf(call);
    SetFunction function = ofCatalog == null ? SetFunctions.find(call.name()) : ofCatalog;
    if (function == null) {
      throw expressions.located(
          Refusal.unsupported(call.name() + " takes no WITH ORDINALITY; use row_number()"),
          join.span());
    }
    List<String> names = new ArrayList<>();
    // Only unnest takes several sets.
    for (List<Expression> each :
        function.name().equals("unnest")
            ? call.arguments().stream().map(List::of).toList()
            : List.of(call.arguments())) {
      add(function, each);
      names.addAll(function.columns());
    }
    if (names.equals(List.of(function.name())) && join.alias() != null) {
      names.set(0, join.alias());
    }
    if (call.withOrdinality()) {
      names.add("ordinality");
    }
    if (join.columns().size() > names.size()) {
      throw expressions.located(
          Refusal.of(Refusal.SYNTAX, "too many column names for " + call.name() + "()"),
          join.span());
    }
    Collections.copy(names, join.columns());
    return inline(
        Objects.requireNonNullElse(join.alias(), call.name()),
        sets.inFrom(Name.all(names), call.withOrdinality()));
  }

  /** Adds the sets of a select list to the scope. Returns null if it has none. */
  BoundJoin.@Nullable Inlined inResults(Select select) throws StatementException, SQLException {
    List<Expression> calls = new ArrayList<>();
    select.outputs().forEach(output -> addCalls(output.expression(), calls));
    if (calls.isEmpty() || expressions.site().isStored()) {
      return null;
    }
    select.groupBy().forEach(key -> addCalls(key, calls));
    select.distinctOn().forEach(key -> addCalls(key, calls));
    Map<String, Integer> numbers = new HashMap<>();
    for (Expression call : calls) {
      SetFunction function = Objects.requireNonNull(SetFunctions.find(call.name()));
      if (call.detail() instanceof Detail.Field field) {
        function = function.field(field.name());
      }
      if (function.columns().size() > 1 || !canMove(call, select)) {
        throw expressions.located(
            Refusal.unsupported(call.name() + "() is not supported in this place; call it in FROM"),
            call.span());
      }
      String key = function.columns() + keyOf(call);
      Integer number = numbers.get(key);
      if (number == null) {
        number = add(function, call.operands());
        numbers.put(key, number);
      }
      scope.define(call, SetQuery.column(number));
    }
    BoundJoin.Inlined source = inline(SetQuery.SELECTED, sets.inResults());
    scope.addQualified(new Source(SetQuery.SELECTED, source.query().result()));
    return source;
  }

  /** Equal calls share their rows. Two parameters are never equal, although both read {@code ?}. */
  private String keyOf(Expression call) {
    StringBuilder key = new StringBuilder(call.name());
    for (Expression operand : call.operands()) {
      key.append(',').append(operand.span().in(expressions.source()));
    }
    return key.indexOf("?") < 0 ? key.toString() : call.span().toString();
  }

  /** Binds the arguments of a call, and returns the number of its set. */
  private int add(SetFunction function, List<Expression> operands)
      throws StatementException, SQLException {
    for (Expression operand : operands) {
      arguments.add(expressions.value(operand, scope));
    }
    return sets.add(function, operands.size());
  }

  private BoundJoin.Inlined inline(String alias, Template template)
      throws StatementException, SQLException {
    BoundQuery query =
        expressions
            .inliner()
            .within(
                template, arguments, () -> queries.query(template.body().query(), new Scope(null)));
    return new BoundJoin.Inlined(query, alias, readsScope());
  }

  private boolean readsScope() {
    List<Bound> parts = new ArrayList<>();
    arguments.forEach(argument -> argument.forEach(parts::add));
    return parts.stream()
        .anyMatch(part ->
            part.meaning() instanceof WholeRow
                || (part.meaning() instanceof Reference name && scope.owns(name)));
  }

  /** Whether a join gives the same rows. PostgreSQL computes aggregates and windows before sets. */
  private static boolean canMove(Expression call, Select select) {
    boolean canListStar =
        select.from().stream()
            .allMatch(join -> join.name() != null && !join.natural() && join.using().isEmpty());
    return !select.isValues()
        && call.operands().stream()
            .noneMatch(operand ->
                operand.contains(
                    part -> SetFunctions.isCall(part) || FunctionTable.isAggregateCall(part)))
        && select.outputs().stream()
            .map(Output::expression)
            .noneMatch(value ->
                (value.form() == Form.STAR && value.qualifier() == null && !canListStar)
                    || value.contains(part -> part.form() == Form.WINDOW));
  }

  private static void addCalls(Expression node, List<Expression> calls) {
    if (SetFunctions.isCall(node)) {
      calls.add(node);
    } else {
      node.operands().forEach(operand -> addCalls(operand, calls));
    }
  }
}
