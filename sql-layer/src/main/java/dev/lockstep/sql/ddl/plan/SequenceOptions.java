package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceLimits;
import dev.lockstep.sql.legacy.schema.SequenceNotes;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.syntax.SequenceOption.Kind;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The options of a sequence or identity column.
 *
 * @param start the first value
 * @param increment the step between values
 */
public record SequenceOptions(long start, long increment, SequenceLimits limits) {
  private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);
  private static final BigInteger LEAST = BigInteger.valueOf(Long.MIN_VALUE);

  /** Evaluates the options of a new sequence. */
  static SequenceOptions of(List<SequenceOption> options, Catalog catalog)
      throws UntranslatableException {
    if (has(options, Kind.RESTART)) {
      throw new UntranslatableException("RESTART for a new sequence; use START WITH");
    }
    return evaluate(options, null, catalog);
  }

  /**
   * Evaluates the options of ALTER SEQUENCE, apart from RESTART. Without INCREMENT, only the sign
   * of the result's increment is known.
   */
  public static SequenceOptions of(List<SequenceOption> options, Sequence old, Catalog catalog)
      throws UntranslatableException {
    return evaluate(options, old, catalog);
  }

  /** Whether the options make an ascending sequence end early or begin again. */
  public static boolean setEnd(List<SequenceOption> options) {
    return has(options, Kind.CYCLE)
        || options.stream()
            .filter(option -> option.kind() == Kind.MAXVALUE && isWhole(option.value()))
            .map(option -> new BigInteger(option.value()))
            .anyMatch(max -> max.compareTo(GREATEST) < 0 && !isOfIntegerColumn(max));
  }

  private static SequenceOptions evaluate(
      List<SequenceOption> options, Sequence old, Catalog catalog) throws UntranslatableException {
    Map<Kind, BigInteger> numbers = numbersOf(options);
    boolean cycles =
        has(options, Kind.CYCLE)
            || (old != null && old.limits().cycles() && !has(options, Kind.NO_CYCLE));
    BigInteger increment =
        numbers.getOrDefault(
            Kind.INCREMENT, BigInteger.valueOf(old != null && old.limits().descends() ? -1 : 1));
    boolean descends = increment.signum() < 0;
    if (catalog.convertsValues() && !cycles && !descends) {
      numbers.computeIfPresent(
          Kind.MAXVALUE, (kind, max) -> isOfIntegerColumn(max) ? GREATEST : max);
    }
    long first = old == null ? increment.signum() : old.start();
    SequenceLimits usual = usualLimits(options, first, descends, cycles);
    SequenceLimits kept =
        old != null && (old.limits().areEnforced() || old.limits().descends() == descends)
            ? old.limits()
            : usual;
    long min =
        limit(numbers.get(Kind.MINVALUE), (has(options, Kind.NO_MINVALUE) ? usual : kept).min());
    long max =
        limit(numbers.get(Kind.MAXVALUE), (has(options, Kind.NO_MAXVALUE) ? usual : kept).max());
    SequenceLimits limits = new SequenceLimits(min, max, descends, cycles);
    BigInteger start =
        numbers.getOrDefault(
            Kind.START, BigInteger.valueOf(old == null ? limits.first() : old.start()));
    if (increment.signum() == 0 || !isLong(start) || !isLong(increment)) {
      throw cannotCount();
    }
    return new SequenceOptions(
        start.longValue(), increment.longValue(), checked(limits, start.longValue(), catalog));
  }

  private static Map<Kind, BigInteger> numbersOf(List<SequenceOption> options)
      throws InvalidStatementException {
    Map<Kind, BigInteger> numbers = new HashMap<>();
    for (SequenceOption option : options) {
      switch (option.kind()) {
        case START, INCREMENT, MINVALUE, MAXVALUE, CACHE -> {
          if (!isWhole(option.value())) {
            throw new InvalidStatementException(
                SqlState.SYNTAX_ERROR.code(), option.kind() + " needs a whole number");
          }
          numbers.put(option.kind(), new BigInteger(option.value()));
        }
        case AS, CYCLE, ORDER, RESTART, NO_MINVALUE, NO_MAXVALUE, NO_CACHE, NO_CYCLE, NO_ORDER -> {}
      }
    }
    return numbers;
  }

  /** Returns the limits that no option names. Only a cycle keeps to the type after AS. */
  private static SequenceLimits usualLimits(
      List<SequenceOption> options, long start, boolean descends, boolean cycles) {
    SequenceLimits widest = SequenceLimits.widest(start, descends);
    long greatest = Long.MAX_VALUE;
    for (SequenceOption option : options) {
      if (cycles && option.kind() == Kind.AS) {
        greatest =
            switch (SqlNames.lower(option.value())) {
              case "smallint", "int2" -> Short.MAX_VALUE;
              case "integer", "int", "int4" -> Integer.MAX_VALUE;
              default -> Long.MAX_VALUE;
            };
      }
    }
    return new SequenceLimits(
        Math.max(widest.min(), -greatest - 1), Math.min(widest.max(), greatest), descends, false);
  }

  /** Limits that are not enforced are recorded if they can be, because a later CYCLE needs them. */
  private static SequenceLimits checked(SequenceLimits limits, long start, Catalog catalog)
      throws UntranslatableException {
    if (!limits.areEnforced()) {
      return catalog.convertsValues()
          ? new SequenceLimits(
              Math.min(limits.min(), start),
              Math.max(limits.max(), start),
              limits.descends(),
              false)
          : SequenceLimits.impliedBy(start);
    } else if (!catalog.convertsValues()) {
      throw new UntranslatableException(
          limits.cycles()
              ? "a sequence that begins again at its end"
              : "a sequence that ends before "
                  + (limits.descends() ? GREATEST.negate() : GREATEST));
    } else if (limits.min() >= limits.max()) {
      throw invalid(
          "MINVALUE (%s) must be less than MAXVALUE (%s)".formatted(limits.min(), limits.max()));
    }
    requireWithin(limits, "START", start);
    return limits;
  }

  static void requireWithin(SequenceLimits limits, String option, long value)
      throws InvalidStatementException {
    if (limits.areEnforced() && !limits.contain(value)) {
      throw invalid(
          "%s value (%s) must be between %s and %s"
              .formatted(option, value, limits.min(), limits.max()));
    }
  }

  /** Returns the notes on the first value and the limits, which only the standard mode stores. */
  String notes(Catalog catalog) {
    return catalog.convertsValues() ? SequenceNotes.of(start, limits) : "";
  }

  /** Tools write this limit for the sequence of an INTEGER column, which enforces it itself. */
  private static boolean isOfIntegerColumn(BigInteger max) {
    return max.equals(BigInteger.valueOf(Integer.MAX_VALUE));
  }

  private static long limit(BigInteger given, long otherwise) {
    return given == null ? otherwise : given.min(GREATEST).max(LEAST).longValue();
  }

  static boolean has(List<SequenceOption> options, Kind kind) {
    return options.stream().anyMatch(option -> option.kind() == kind);
  }

  private static boolean isWhole(String number) {
    return number != null && number.matches("-?[0-9]+");
  }

  private static InvalidStatementException invalid(String message) {
    return new InvalidStatementException(SqlState.INVALID_PARAMETER_VALUE.code(), message);
  }

  static InvalidStatementException cannotCount() {
    return invalid("a sequence cannot count like that");
  }

  private static boolean isLong(BigInteger number) {
    return number.bitLength() < Long.SIZE;
  }
}
