package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.compute.StandardFunctions.Body;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.AggregateNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * The Java functions of one subject, such as arrays. A result depends on the arguments alone, and
 * is null, a Boolean, an Integer, a Long, a Double, a String or a byte array. A family is changed
 * only while it is built, and all threads share its functions.
 *
 * <p>Each function has the first log format in which replicas know it; see {@link #since}.
 */
public final class FunctionFamily {
  /** The argument count of a function that takes any number of arguments. */
  public static final int VARIADIC = -1;

  private static final int LENGTH_MAX = 64 << 20;

  /** Computes an aggregate from the arguments of each row of a group, which may have no rows. */
  public interface GroupBody {
    Object apply(List<Object[]> rows) throws InvalidValueException;
  }

  public record Scalar(String name, int argumentCount, int format, Body body) {}

  public record Aggregate(String name, int argumentCount, int format, GroupBody body) {}

  /** An aggregate of one argument that keeps no rows. */
  public record Running(String name, int format, Supplier<JavaAggregate> state) {}

  private final List<Scalar> scalars = new ArrayList<>();
  private final List<Aggregate> aggregates = new ArrayList<>();
  private final List<Running> running = new ArrayList<>();
  private int format;

  /**
   * Sets the first log format of the functions that are added next. A new function needs a format
   * that is not released yet. So does a new number of arguments, which also needs a new name.
   */
  public FunctionFamily since(int firstFormat) {
    format = firstFormat;
    return this;
  }

  /** Adds a function that also sees NULL arguments. */
  public FunctionFamily scalar(String name, int argumentCount, Body body) {
    checkName(name, false);
    scalars.add(new Scalar(name, argumentCount, format, body));
    return this;
  }

  /** Adds a function that yields NULL if any argument is NULL. */
  public FunctionFamily strict(String name, int argumentCount, Body body) {
    return scalar(name, argumentCount, StandardFunctions.nullOnNull(body));
  }

  /** Adds a strict function with optional arguments. */
  public FunctionFamily strict(String name, int argumentsMin, int argumentsMax, Body body) {
    for (int count = argumentsMin; count <= argumentsMax; count++) {
      strict(name, count, body);
    }
    return this;
  }

  /** Adds an aggregate, which is also a window function. */
  public FunctionFamily aggregate(String name, int argumentCount, GroupBody body) {
    checkName(name, true);
    aggregates.add(new Aggregate(name, argumentCount, format, body));
    return this;
  }

  /** Adds an aggregate of one argument that takes the rows one by one. */
  public FunctionFamily running(String name, Supplier<JavaAggregate> state) {
    checkName(name, true);
    running.add(new Running(name, format, state));
    return this;
  }

  private void checkName(String name, boolean isAggregate) {
    if (format == 0) {
      throw new IllegalStateException(name + " needs its first log format; call since()");
    }
    if (!name.startsWith("lockstep_") || AggregateNames.isInJava(name) != isAggregate) {
      throw new IllegalArgumentException(
          name + " must begin with lockstep_, and end in _agg exactly if it is an aggregate");
    }
  }

  public List<Scalar> scalars() {
    return Collections.unmodifiableList(scalars);
  }

  public List<Aggregate> aggregates() {
    return Collections.unmodifiableList(aggregates);
  }

  public List<Running> runningAggregates() {
    return Collections.unmodifiableList(running);
  }

  /** Reads an argument that is not NULL as a text. */
  public static String text(Object argument) throws InvalidValueException {
    return argument instanceof String text ? text : StandardFunctions.text(argument);
  }

  /** Reads an argument that is not NULL as an INTEGER. */
  public static int integer(Object argument) throws InvalidValueException {
    try {
      return Decimals.of(argument).intValueExact();
    } catch (ArithmeticException e) {
      throw new InvalidValueException(
          InvalidValueException.OUT_OF_RANGE, "the argument must be an integer of 32 bits");
    }
  }

  /** Returns the error for an argument that the function does not take. */
  public static InvalidValueException invalid(String message) {
    return StandardFunctions.invalidArgument(message);
  }

  /** Refuses an oversized result before it is built, because a full heap stops a replica. */
  public static void checkLength(long length) throws InvalidValueException {
    if (length > LENGTH_MAX) {
      throw new InvalidValueException(
          SqlState.PROGRAM_LIMIT_EXCEEDED.code(), "the result would be larger than 64 MiB");
    }
  }
}
