package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Chooses the overload of an operator or a built-in function. */
public final class Overloads {
  private Overloads() {}

  /**
   * Returns the overload that the arguments fit best. Of equals, it takes the first in the catalog.
   */
  public static Overload resolve(Application call) throws StatementException {
    if (call.syntax().form() == Form.CALL) {
      checkCall(call);
    }
    List<Overload> candidates = new ArrayList<>();
    for (Overload overload : FunctionTable.overloadsOf(call.name())) {
      if (overload.appliesTo(call)) {
        candidates.add(overload);
      }
    }
    List<Overload> best = Signature.best(candidates, Overload::signature, call.arguments());
    if (best.isEmpty()) {
      throw noOverload(call, candidates);
    }
    return best.get(0);
  }

  private static void checkCall(Application call) throws StatementException {
    SqlFunction function = FunctionTable.find(call.name());
    if (function == null) {
      MissingFunctions.refuse(call.name());
      throw Refusal.of(SqlState.UNDEFINED_FUNCTION, "no such function: " + call.name());
    } else if (call.options().ignoresNulls()) {
      throw call.unsupported("IGNORE NULLS");
    } else if (call.options().withinGroup() && !function.takesWithinGroup()) {
      throw call.unsupported("WITHIN GROUP");
    } else if (call.separators().equals("TO") && !call.name().equals("floor")) {
      throw call.unsupported("TO and a unit");
    } else if (!function.takes(call.size())) {
      throw call.wrongArgumentCount();
    } else if (function.kind() == SqlFunction.Kind.SCALAR && !call.clauses().isEmpty()) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE,
          call.name() + "() is no aggregate, so it takes no ORDER BY, FILTER or OVER");
    }
  }

  private static StatementException noOverload(Application call, List<Overload> candidates)
      throws StatementException {
    for (Typed argument : call.arguments()) {
      TypeErrors.refuseInterval(argument.type());
    }
    if (call.syntax().form() != Form.CALL) {
      return Operators.undefined(call);
    } else if (candidates.isEmpty()) {
      return call.wrongArgumentCount();
    }
    for (int i = 0; i < call.size(); i++) {
      if (!isTaken(call, i, candidates)) {
        return TypeErrors.noFunction(call.name(), call.argument(i));
      }
    }
    return Refusal.of(
        SqlState.UNDEFINED_FUNCTION,
        call.arguments().stream()
            .map(TypeErrors::describe)
            .collect(Collectors.joining(" and ", call.name() + " cannot take ", "")));
  }

  private static boolean isTaken(Application call, int index, List<Overload> candidates) {
    return candidates.stream()
        .anyMatch(each ->
            each.signature().parameter(index).fit().apply(call.argument(index)) != Casts.Fit.NONE);
  }
}
