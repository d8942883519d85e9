package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.LockFunction;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlCase;

/**
 * Keeps translations from repeating a volatile operand: one such as {@code random()}, which has a
 * new value at each evaluation.
 *
 * <p>A subquery cannot give such a value a name, because SQLite evaluates an uncorrelated subquery
 * only once for all rows. A translation must therefore mention the operand once, or is refused.
 */
final class Volatility {
  private static final Set<String> RANDOM = Set.of("random", "randomblob", "gen_random_uuid");

  /** Marks an operand that may be repeated. SQLite's {@code likely(x)} just returns x. */
  private static final SqlOperator REPEATABLE = Nodes.call("likely").getOperator();

  private Volatility() {}

  static boolean isVolatile(SqlNode node) {
    return volatileParts(node).findAny().isPresent();
  }

  /** Whether the expression takes a number from a sequence, or takes or releases a named lock. */
  static boolean hasSideEffect(SqlNode node) {
    return calls(node, Volatility::changesState);
  }

  /**
   * Allows a random operand to be evaluated again, for a use that does not depend on which value is
   * drawn, such as telling a date from a timestamp. Side effects are never allowed to repeat.
   */
  static SqlNode repeatable(SqlNode operand) {
    return isVolatile(operand) && !hasSideEffect(operand)
        ? REPEATABLE.createCall(Nodes.POS, operand)
        : operand;
  }

  /**
   * Allows an operand such as {@code hex(randomblob(8))} to be repeated by a function that only
   * measures and cuts it. Its length is fixed, and its characters are independent of each other.
   */
  static SqlNode repeatableIfRandomDigits(SqlNode operand) {
    return isRandomDigits(operand) ? repeatable(operand) : operand;
  }

  /** Refuses the translation of a call if it contains the same volatile part twice. */
  static void refuseRepetition(SqlCall call, SqlNode translation) throws InvalidStatementException {
    Set<SqlNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    if (!volatileParts(translation).allMatch(seen::add)) {
      throw refusal(name(call));
    }
  }

  static InvalidStatementException refusal(String operator) {
    return new InvalidStatementException(
        SqlState.NOT_SUPPORTED.code(),
        "'"
            + operator
            + "' would evaluate a volatile operand, such as random() or nextval(), several times;"
            + " store the operand in a column first, or pass it as a parameter");
  }

  /** Returns the volatile calls and subqueries of an expression, once for each occurrence. */
  private static Stream<SqlNode> volatileParts(SqlNode node) {
    if (node instanceof SqlCall call) {
      // SQLite computes identical aggregates once, and sorts once for identical windows.
      if (call.getOperator().equals(REPEATABLE) || GroupingSets.isAggregate(call)) {
        return Stream.empty();
      } else if (call instanceof SqlCase choice) {
        return volatilePartsOfCase(choice);
      } else if (call.getKind() == SqlKind.OVER) {
        return calls(call.operand(0), Volatility::varies) ? Stream.of(call) : Stream.empty();
      } else if (call.isA(SqlKind.QUERY) || varies(name(call))) {
        return calls(call, Volatility::varies) ? Stream.of(call) : Stream.empty();
      }
    }
    Stream.Builder<SqlNode> parts = Stream.builder();
    for (SqlNode child : Nodes.children(node)) {
      volatileParts(child).forEach(parts);
    }
    return parts.build();
  }

  /** Only one result of a CASE is evaluated, so a part that several results share counts once. */
  private static Stream<SqlNode> volatilePartsOfCase(SqlCase choice) {
    List<SqlNode> parts = new ArrayList<>(volatileParts(choice.getElseOperand()).toList());
    for (SqlNode result : choice.getThenOperands()) {
      List<SqlNode> ofResult = volatileParts(result).toList();
      ofResult.forEach(parts::remove);
      parts.addAll(ofResult);
    }
    volatileParts(choice.getValueOperand()).forEach(parts::add);
    volatileParts(choice.getWhenOperands()).forEach(parts::add);
    return parts.stream();
  }

  private static boolean calls(SqlNode node, Predicate<String> function) {
    for (SqlNode child : Nodes.children(node)) {
      if (calls(child, function)) {
        return true;
      }
    }
    return function.test(name(node));
  }

  private static boolean varies(String function) {
    return RANDOM.contains(function) || changesState(function);
  }

  private static boolean changesState(String function) {
    return Set.of("nextval", LockFunction.LOCK, LockFunction.UNLOCK).contains(function);
  }

  private static boolean isRandomDigits(SqlNode node) {
    return switch (name(node)) {
      case "gen_random_uuid" -> true;
      case "randomblob" -> Nodes.children(node).stream().noneMatch(Volatility::isVolatile);
      case "hex", "lower", "upper" ->
          Nodes.children(node).stream().allMatch(Volatility::isRandomDigits);
      default -> false;
    };
  }

  private static String name(SqlNode node) {
    return node instanceof SqlCall call ? SqlNames.lower(call.getOperator().getName()) : "";
  }
}
