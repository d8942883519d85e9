package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.routine.Routine;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The routine that a call means.
 *
 * @param positions for each argument, the index of its parameter
 */
public record StoredCall(Routine routine, List<Integer> positions) implements Meaning {
  /** {@code lockstep_named('b', x)} stands for the argument {@code b => x}. */
  public static final String NAMED = "lockstep_named";

  /** Whether an expression calls a stored routine. */
  public static boolean isCall(Expression node, Routines routines) {
    return node.form() == Form.CALL
        && node.clauses().isEmpty()
        && !(node.detail() instanceof Detail.Call call && (call.distinct() || call.star()))
        && isCalled(node.name(), routines);
  }

  /** A stored function hides a built-in one of its name, which is newer or unreserved. */
  public static boolean isCalled(String name, Routines routines) {
    return routines.named(name).stream()
        .anyMatch(each -> each.kind() == Routine.Kind.FUNCTION || FunctionTable.find(name) == null);
  }

  /** Returns the call of a routine whose arguments are in the order of its parameters. */
  public static StoredCall inOrder(Routine routine, int arguments) {
    return new StoredCall(routine, IntStream.range(0, arguments).boxed().toList());
  }
}
