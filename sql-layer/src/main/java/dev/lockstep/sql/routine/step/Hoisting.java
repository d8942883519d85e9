package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.procedure.CallHoisting;
import dev.lockstep.sql.routine.procedure.Field;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.PostgresLabels;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.WritingWith;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs the calls in a resolved statement that need steps, and puts their results in their place. A
 * call that stands where it may be skipped or repeated stays, and fails if it is reached.
 */
record Hoisting(Evaluator evaluator) {

  String inStatement(String sql) throws StatementException {
    Set<String> names =
        evaluator
            .session()
            .lookUp((catalog, translator) ->
                Stepwise.interpretedIn(sql, catalog.namespace().ofStoredNames()));
    if (names.isEmpty() || WritingWith.isMeantBy(StatementShape.of(sql))) {
      return sql;
    }
    ParsedStatement statement = VariableResolver.parse(sql);
    EditedText text = new EditedText(statement.sql());
    QueryTree query =
        statement.tree() instanceof StatementTree.Read read
            ? read.query()
            : statement.tree() instanceof StatementTree.Insert insert ? insert.rows() : null;
    if (query == null || query.selects().size() > 1) {
      return sql;
    }
    QueryTree.Select select = query.selects().get(0);
    if (!CallHoisting.evaluatedOnce(statement.tree()).isEmpty()) {
      for (QueryTree.Output output : select.outputs()) {
        if (!select.isValues()
            && isCall(output.expression(), names)
            && select.outputs().size() == 1) {
          text.replace(query.span(), lone(output, text, names));
        } else {
          inOutput(output, !select.isValues(), text, names);
        }
      }
    } else if (!select.from().isEmpty()) {
      boolean hasOuterWith =
          statement.tree() instanceof StatementTree.Insert insert
              && !insert.target().with().isEmpty();
      inSource(select.from().get(0), hasOuterWith || !query.with().isEmpty(), text, names);
      if (select.outputs().size() == 1
          && isCall(select.outputs().get(0).expression(), names)
          && !hasOuterWith
          && !choosesRowsByResult(query)) {
        text.replace(query.span(), forEachRow(query, select.outputs().get(0), text));
      }
    }
    return text.current();
  }

  /** Whether a query sorts or merges its rows by its only result. */
  private static boolean choosesRowsByResult(QueryTree query) {
    QueryTree.Select select = query.selects().get(0);
    String label = labelOf(select.outputs().get(0));
    return select.distinct()
        || Stream.concat(
                query.orderBy().stream().map(key -> key.operand(0)), select.groupBy().stream())
            .map(Expression::bare)
            .anyMatch(key ->
                key.form() == Form.NUMBER
                    || (key.form() == Form.COLUMN
                        && key.qualifier() == null
                        && SqlNames.same(key.name(), label)));
  }

  private static boolean isCall(Expression node, Set<String> names) {
    return node.detail() instanceof Detail.Call && names.contains(SqlNames.lower(node.name()));
  }

  private static String labelOf(QueryTree.Output output) {
    return Objects.requireNonNullElse(
        output.alias(), QualifiedName.localPart(PostgresLabels.of(output)));
  }

  /** Returns the query for the value or the set that a call gives. */
  private String lone(QueryTree.Output output, EditedText text, Set<String> names)
      throws StatementException {
    Expression node = output.expression();
    Table result = call(node.name(), arguments(node.operands(), text, names));
    return result.columns().size() == 1 ? named(result, labelOf(output)).sql() : result.sql();
  }

  private static Table named(Table column, String name) {
    return new Table(List.of(new Field(name, column.columns().get(0).type())), column.rows());
  }

  private void inOutput(
      QueryTree.Output output, boolean hasLabel, EditedText text, Set<String> names)
      throws StatementException {
    if (output.expression().contains(node -> isCall(node, names))) {
      hoist(output.expression(), text, names);
      if (hasLabel && output.alias() == null) {
        text.replace(
            output.span(), text.current(output.span()) + " AS " + SqlNames.quoted(labelOf(output)));
      }
    }
  }

  private void hoist(Expression node, EditedText text, Set<String> names)
      throws StatementException {
    if (!node.contains(part -> isCall(part, names))) {
      return;
    } else if (isCall(node, names)) {
      text.replace(node.span(), scalar(node.name(), arguments(node.operands(), text, names)).sql());
    } else if (node.isCallOf("coalesce")) {
      shortCircuit(node, value -> value.stored() != null, text, names);
    } else if (node.form() == Form.PREDICATE && node.name().matches("AND|OR")) {
      boolean decisive = node.name().equals("OR");
      shortCircuit(
          node, value -> value.stored() != null && value.isTrue() == decisive, text, names);
    } else if (node.form() != Form.SEARCHED_CASE
        && node.form() != Form.SIMPLE_CASE
        && node.clauses().isEmpty()) {
      arguments(node.operands(), text, names);
    }
  }

  /** Computes operands from the left until one decides. Later calls are not needed. */
  private void shortCircuit(
      Expression node, Predicate<Value> decides, EditedText text, Set<String> names)
      throws StatementException {
    boolean isDecided = false;
    for (Expression operand : node.operands()) {
      String sql = "NULL";
      if (!isDecided) {
        hoist(operand, text, names);
        Value value = evaluator.value(text.current(operand.span()));
        isDecided = decides.test(value);
        sql = operand.form() == Form.STRING ? text.current(operand.span()) : value.sql();
      } else if (node.isCallOf("coalesce") && !operand.contains(part -> isCall(part, names))) {
        // The operand is not computed, but its type counts.
        continue;
      }
      text.replace(operand.span(), sql);
    }
  }

  private List<String> arguments(List<Expression> nodes, EditedText text, Set<String> names)
      throws StatementException {
    List<String> arguments = new ArrayList<>();
    for (Expression node : nodes) {
      hoist(node, text, names);
      arguments.add(text.current(node.span()));
    }
    return arguments;
  }

  /**
   * Replaces a function that is the first source of FROM.
   *
   * @param hasWith whether there are common tables, which an argument alone would not see
   */
  private void inSource(QueryTree.Join join, boolean hasWith, EditedText text, Set<String> names)
      throws StatementException {
    if (!(join.source() instanceof QueryTree.Named function)
        || !names.contains(SqlNames.lower(function.name()))
        || !Words.of(text.original(join.span())).isSymbol(1, '(')
        || function.withOrdinality()
        || (hasWith
            && function.arguments().stream()
                .anyMatch(argument -> argument.contains(part -> part.query() != null)))) {
      return;
    }
    Table result = call(function.name(), arguments(function.arguments(), text, names));
    String own = QualifiedName.localPart(function.name());
    String alias = Objects.requireNonNullElse(join.alias(), own);
    List<Field> columns = new ArrayList<>();
    for (Field column : result.columns()) {
      boolean takesAlias = result.columns().size() == 1 && column.name().equals(own);
      String name = takesAlias ? alias : column.name();
      int position = columns.size();
      columns.add(
          new Field(
              position < join.columns().size() ? join.columns().get(position) : name,
              column.type()));
    }
    text.replace(
        join.span(),
        "(" + new Table(columns, result.rows()).sql() + ") AS " + SqlNames.quoted(alias));
  }

  /** Reads the arguments of a query's only call for all rows, and then calls it for each. */
  private String forEachRow(QueryTree query, QueryTree.Output output, EditedText text)
      throws StatementException {
    Expression node = output.expression();
    // Without an alias, an argument could take a name that ORDER BY has for a column.
    List<String> arguments =
        node.operands().stream()
            .map(each -> text.current(each.span()) + " AS lockstep_" + each.span().start())
            .toList();
    text.replace(output.span(), arguments.isEmpty() ? "1" : String.join(", ", arguments));
    List<List<Value>> results = new ArrayList<>();
    for (List<Value> row : evaluator.run(text.current(query.span())).rows()) {
      List<String> values = row.stream().limit(arguments.size()).map(Value::sql).toList();
      results.add(List.of(scalar(node.name(), values)));
    }
    VariableType type = results.isEmpty() ? VariableType.TEXT : results.get(0).get(0).type();
    return new Table(List.of(new Field(labelOf(output), type)), results).sql();
  }

  private Value scalar(String name, List<String> arguments) throws StatementException {
    Table result = call(name, arguments);
    if (result.columns().size() != 1 || result.rows().size() != 1) {
      throw Refusal.unsupported(
          "%1$s() returns rows or several columns; write SELECT * FROM %1$s(…)".formatted(name));
    }
    return result.rows().get(0).get(0);
  }

  private Table call(String name, List<String> arguments) throws StatementException {
    if (SqlNames.same(name, Stepwise.SET_CONFIG)) {
      return setConfig(arguments);
    }
    Calls calls = new Calls(evaluator);
    return calls.run(calls.choose(name, arguments, Routine.Kind.FUNCTION));
  }

  private Table setConfig(List<String> arguments) throws StatementException {
    if (arguments.size() != 3) {
      throw Refusal.of(SqlState.UNDEFINED_FUNCTION, "set_config takes three arguments");
    }
    String name =
        Objects.toString(evaluator.value(arguments.get(0), VariableType.TEXT).stored(), "");
    String value =
        Objects.toString(evaluator.value(arguments.get(1), VariableType.TEXT).stored(), "");
    boolean isLocal = evaluator.value(arguments.get(2), VariableType.BOOLEAN).isTrue();
    if (!evaluator.session().set(new Settings.Change(SqlNames.lower(name), value, isLocal))) {
      evaluator
          .session()
          .run(
              "SELECT set_config(%s, %s, %s)"
                  .formatted(Words.string(name), Words.string(value), isLocal));
    }
    return new Table(
        List.of(new Field(Stepwise.SET_CONFIG, VariableType.TEXT)),
        List.of(List.of(Value.of(value))));
  }
}
