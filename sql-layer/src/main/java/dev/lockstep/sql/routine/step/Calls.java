package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.pipeline.statement.RoutineRights;
import dev.lockstep.sql.routine.procedure.CallHoisting;
import dev.lockstep.sql.routine.procedure.FunctionSource;
import dev.lockstep.sql.routine.procedure.Signature;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.StoredCall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Chooses the routines that one caller names, computes their arguments, and runs them. */
record Calls(Evaluator caller) {

  /**
   * A routine with the resolved SQL for each of its {@link Routine#arguments}.
   *
   * @param rights what the caller needs for the routine itself
   */
  record Call(
      Routine routine, Signature signature, List<String> arguments, RequiredRights rights) {}

  /** Finds the routine of a stored name that takes some resolved arguments. */
  Call choose(String name, List<String> arguments, Routine.Kind kind) throws StatementException {
    return caller
        .session()
        .lookUp((catalog, translator) -> {
          List<Routine> named = catalog.routines().named(name);
          StoredCall choice =
              named.size() == 1
                  ? StoredCall.inOrder(named.get(0), arguments.size())
                  : translator.chooseOverload(
                      SqlNames.quoted(name) + "(" + String.join(", ", arguments) + ")");
          Routine routine = choice.routine();
          RoutineCall.requireKind(routine, kind);
          if (routine.isTriggerFunction()) {
            throw Refusal.unsupported("trigger functions can only be called as triggers");
          }
          return new Call(
              routine,
              Signature.of(routine, catalog),
              RoutineCall.withDefaults(routine, RoutineCall.arranged(choice, arguments)),
              new RoutineRights(catalog.namespace().schema()).toCall(routine, Actor.CALLER));
        });
  }

  /** Returns the call's rows: one, unless the routine returns a set. */
  Table run(Call call) throws StatementException {
    caller.session().require(call.rights());
    List<Value> inputs = new ArrayList<>();
    for (int i = 0; i < call.arguments().size(); i++) {
      Routine.Parameter parameter = call.routine().arguments().get(i);
      if (parameter.isInput()) {
        VariableType type = call.signature().inputs().get(inputs.size());
        Value value = caller.value(call.arguments().get(i), type);
        String declared = parameter.type().text();
        inputs.add(
            VariableType.needsName(declared, value.stored())
                ? caller.value("CAST(" + value.sql() + " AS " + declared + ")", type)
                : value);
      }
    }
    return Invocation.run(caller.session(), call.routine(), call.signature(), inputs);
  }

  Table block(String sql) throws StatementException {
    Signature none = new Signature(List.of(), List.of(), false);
    return Invocation.run(caller.session(), RoutineParser.routine(sql), none, List.of());
  }

  /** Runs a CALL, and assigns its outputs to the variables that stand for them. */
  Table procedure(String sql, Scope scope) throws StatementException {
    String resolved = caller.resolve(sql.substring("CALL".length()), scope);
    Call call = procedure(resolved);
    if (call == null) {
      return caller.session().run(caller.step("CALL " + resolved));
    }
    Table outputs = run(call);
    if (caller.routine() == null) {
      return outputs;
    }
    // Resolving has replaced the variables, so only the written arguments still name them.
    List<String> written = writtenArguments(sql, call.routine());
    List<PlStatement.Target> targets = new ArrayList<>();
    for (int i = 0; i < call.routine().parameters().size(); i++) {
      if (call.routine().parameters().get(i).isOutput()) {
        String name = i < written.size() ? Objects.toString(written.get(i), "") : "";
        if (scope.namedBy(name) == null) {
          throw Refusal.of(Refusal.SYNTAX, "the argument for an output must be a variable");
        }
        targets.add(new PlStatement.Target(List.of(Words.of(name).unquoted(0)), null));
      }
    }
    new Assignments(caller).assign(targets, outputs.columns(), outputs.firstOrNulls(), scope);
    return Table.EMPTY;
  }

  /** Returns null if the statement can be an ordinary step, which also reports its errors. */
  private Call procedure(String resolved) throws StatementException {
    StatementTree tree = VariableResolver.parse("SELECT " + resolved).tree();
    Expression node = CallHoisting.evaluatedOnce(tree).stream().findFirst().orElse(null);
    if (node == null
        || !caller
            .session()
            .lookUp((catalog, translator) -> FunctionSource.isCall(node, catalog.routines()))) {
      return null;
    }
    List<String> arguments =
        node.operands().stream().map(each -> each.span().in("SELECT " + resolved)).toList();
    Call call = choose(node.name(), arguments, Routine.Kind.PROCEDURE);
    boolean assigns = caller.routine() != null && !call.routine().outputs().isEmpty();
    return assigns
            || caller
                .session()
                .lookUp((catalog, translator) ->
                    Stepwise.isInterpretedIn(resolved, catalog.namespace().ofStoredNames()))
        ? call
        : null;
  }

  private static List<String> writtenArguments(String sql, Routine procedure) {
    Words words = Words.of(sql);
    int open = 0;
    while (!words.isSymbol(open, '(')) {
      open++;
    }
    String[] arguments = new String[procedure.parameters().size()];
    int position = 0;
    for (Words.Range item : words.items(open + 1, words.close(open))) {
      arguments[position++] = item.size() == 1 ? words.text(item) : arguments[position - 1];
      String after = item.size() < 3 ? "" : words.text(item.begin() + 1, item.end() - 1);
      for (int i = 0; i < arguments.length && after.matches("=>|:="); i++) {
        if (SqlNames.same(words.unquoted(item.begin()), procedure.parameters().get(i).name())) {
          arguments[i] = words.text(item.end() - 1, item.end());
        }
      }
    }
    return Arrays.asList(arguments);
  }
}
