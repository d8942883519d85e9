package dev.lockstep.sql.type.function;

import dev.lockstep.sql.type.Casts.Fit;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The parameters of a built-in or stored function, and the choice among several signatures.
 *
 * @param required how many arguments a call needs at least
 * @param isVariadic whether the last parameter stands for any number of arguments
 */
public record Signature(List<ParameterType> parameters, int required, boolean isVariadic) {
  private static final int NO_FIT = Integer.MAX_VALUE;

  public boolean takes(int count) {
    return count >= required && (isVariadic || count <= parameters.size());
  }

  public ParameterType parameter(int index) {
    return parameters.get(Math.min(index, parameters.size() - 1));
  }

  /** Returns the candidates that the arguments fit best, in their order. There may be none. */
  public static <T> List<T> best(
      List<T> candidates, Function<T, Signature> signature, List<? extends Typed> arguments) {
    List<T> best = new ArrayList<>(1);
    int least = NO_FIT;
    for (T candidate : candidates) {
      int cost = signature.apply(candidate).cost(arguments);
      if (cost < least) {
        best.clear();
        least = cost;
      }
      if (cost == least && cost != NO_FIT) {
        best.add(candidate);
      }
    }
    return best;
  }

  private int cost(List<? extends Typed> arguments) {
    if (!takes(arguments.size())) {
      return NO_FIT;
    }
    int sum = 0;
    for (int i = 0; i < arguments.size(); i++) {
      Fit fit = parameter(i).fit().apply(arguments.get(i));
      if (fit == Fit.NONE) {
        return NO_FIT;
      }
      sum += fit.ordinal();
    }
    return sum;
  }
}
