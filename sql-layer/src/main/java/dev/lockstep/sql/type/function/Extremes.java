package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Declares {@code min}, {@code max}, {@code least} and {@code greatest} for a type with an order of
 * its own.
 */
final class Extremes {
  private Extremes() {}

  /** Returns the overloads for the calls that pass a test. */
  static List<Overload> of(
      ParameterType value,
      Predicate<Application> test,
      Overload.Typing typing,
      Overload.Lowering lowering) {
    return Stream.of(
            takes(value).named("min", "max"),
            takes(value, value).variadic().named("min", "max").scalar(),
            takes(value)
                .variadic()
                .named("least", "greatest", "lockstep_least", "lockstep_greatest"))
        .map(overload -> overload.when(test).returns(typing).loweredBy(lowering))
        .toList();
  }

  /** Returns the SQL that chooses among keys, which SQLite orders as the type orders its values. */
  static String among(Call call, List<Operand> keys) throws StatementException {
    boolean isInJava = call.name().equals("least") || call.name().equals("greatest");
    return (isInJava ? call.renamed("lockstep_" + call.name(), keys) : call.keep(keys)).sql();
  }
}
