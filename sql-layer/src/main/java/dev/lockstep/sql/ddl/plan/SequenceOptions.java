package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.legacy.schema.SequenceNotes;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.syntax.SequenceOption.Kind;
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
record SequenceOptions(long start, long increment) {
  private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);

  /** Evaluates the options of a new sequence. */
  static SequenceOptions of(List<SequenceOption> options, Catalog catalog)
      throws UntranslatableException {
    Map<Kind, BigInteger> numbers = new HashMap<>();
    for (SequenceOption option : options) {
      switch (option.kind()) {
        case CYCLE -> throw new UntranslatableException("a sequence that begins again at its end");
        case RESTART ->
            throw new UntranslatableException("RESTART for a new sequence; use START WITH");
        case START, INCREMENT, MINVALUE, MAXVALUE, CACHE -> {
          if (option.value() == null || !option.value().matches("-?[0-9]+")) {
            throw new InvalidStatementException(
                SqlState.SYNTAX_ERROR.code(), option.kind() + " needs a whole number");
          }
          numbers.put(option.kind(), new BigInteger(option.value()));
        }
        case AS, ORDER, NO_MINVALUE, NO_MAXVALUE, NO_CACHE, NO_CYCLE, NO_ORDER -> {}
      }
    }
    if (catalog.convertsValues()) {
      // Tools write this limit for the sequence of an INTEGER column, which enforces it itself.
      numbers.remove(Kind.MAXVALUE, BigInteger.valueOf(Integer.MAX_VALUE));
    }
    return ofNumbers(numbers);
  }

  private static SequenceOptions ofNumbers(Map<Kind, BigInteger> numbers)
      throws UntranslatableException {
    BigInteger increment = numbers.getOrDefault(Kind.INCREMENT, BigInteger.ONE);
    boolean up = increment.signum() >= 0;
    BigInteger minimum =
        numbers.getOrDefault(Kind.MINVALUE, up ? BigInteger.ONE : GREATEST.negate());
    BigInteger maximum =
        numbers.getOrDefault(Kind.MAXVALUE, up ? GREATEST : BigInteger.ONE.negate());
    BigInteger start = numbers.getOrDefault(Kind.START, up ? minimum : maximum);
    if (increment.signum() == 0 || !isLong(start) || !isLong(increment)) {
      throw cannotCount();
    }
    if (up && maximum.compareTo(GREATEST) < 0) {
      throw new UntranslatableException("a sequence that ends before " + GREATEST);
    }
    if (!up && minimum.compareTo(GREATEST.negate()) > 0) {
      throw new UntranslatableException("a sequence that ends before " + GREATEST.negate());
    }
    return new SequenceOptions(start.longValue(), increment.longValue());
  }

  /** Returns the note on the first value, which only the standard mode stores. */
  String note(Catalog catalog) {
    return catalog.convertsValues() ? SequenceNotes.starting(start) : "";
  }

  static InvalidStatementException cannotCount() {
    return new InvalidStatementException(
        SqlState.INVALID_PARAMETER_VALUE.code(), "a sequence cannot count like that");
  }

  private static boolean isLong(BigInteger number) {
    return number.bitLength() < Long.SIZE;
  }
}
