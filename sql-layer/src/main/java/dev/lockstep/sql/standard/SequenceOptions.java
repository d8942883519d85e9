package dev.lockstep.sql.standard;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.text.SqlToken;
import java.math.BigInteger;

/**
 * The options of a sequence or identity column.
 *
 * @param start the first value
 * @param increment the step between values
 */
record SequenceOptions(long start, long increment) {
  private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);

  /**
   * Parses the options, which may come in any order, with or without commas.
   *
   * @param begin the index of the first token
   * @param end the index after the last token
   * @return null if the tokens are not sequence options
   */
  static SequenceOptions parse(Words words, int begin, int end) throws UntranslatableException {
    return new Parser(words, begin, end).parse();
  }

  static InvalidStatementException cannotCount() {
    return new InvalidStatementException(
        SqlState.INVALID_PARAMETER_VALUE.code(), "a sequence cannot count like that");
  }

  /** A single-use parser of sequence options. */
  private static final class Parser {
    private final Words words;
    private final int end;
    private int at;
    private BigInteger start;
    private BigInteger increment = BigInteger.ONE;
    private BigInteger minimum;
    private BigInteger maximum;

    Parser(Words words, int begin, int end) {
      this.words = words;
      this.at = begin;
      this.end = end;
    }

    SequenceOptions parse() throws UntranslatableException {
      while (at < end) {
        if (!readOption()) {
          return null;
        }
      }
      boolean up = increment.signum() >= 0;
      BigInteger bound = up ? minimum : maximum;
      if (start == null) {
        start = bound == null ? BigInteger.valueOf(up ? 1 : -1) : bound;
      }
      if (increment.signum() == 0 || !isLong(start) || !isLong(increment)) {
        throw cannotCount();
      }
      if (up && maximum != null && maximum.compareTo(GREATEST) < 0) {
        throw new UntranslatableException("a sequence that ends before " + GREATEST);
      }
      if (!up && minimum != null && minimum.compareTo(GREATEST.negate()) > 0) {
        throw new UntranslatableException("a sequence that ends before " + GREATEST.negate());
      }
      return new SequenceOptions(start.longValue(), increment.longValue());
    }

    private static boolean isLong(BigInteger number) {
      return number.bitLength() < Long.SIZE;
    }

    private boolean readOption() throws UntranslatableException {
      if (words.isSymbol(at, ',') || words.isOneOf(at, "NOCYCLE", "NOCACHE", "ORDER", "NOORDER")) {
        at++;
        return true;
      }
      if (words.isOneOf(at, "NOMINVALUE", "NOMAXVALUE")) {
        at++;
        return true;
      }
      if (words.are(at, "NO")) {
        boolean known = words.isOneOf(at + 1, "CYCLE", "CACHE", "ORDER", "MINVALUE", "MAXVALUE");
        at += 2;
        return known;
      }
      if (words.are(at, "CYCLE")) {
        throw new UntranslatableException("a sequence that begins again at its end");
      }
      if (words.are(at, "AS")) {
        at = words.isSymbol(at + 2, '(') ? words.close(at + 2) + 1 : at + 2;
        return at <= end;
      }
      return readNumbers();
    }

    private boolean readNumbers() {
      if (words.are(at, "START")) {
        at += words.are(at + 1, "WITH") ? 2 : 1;
        start = number();
        return start != null;
      }
      if (words.are(at, "INCREMENT")) {
        at += words.are(at + 1, "BY") ? 2 : 1;
        increment = number();
        return increment != null;
      }
      int option = at++;
      BigInteger value = number();
      if (words.are(option, "MINVALUE")) {
        minimum = value;
      } else if (words.are(option, "MAXVALUE")) {
        maximum = value;
      } else if (!words.are(option, "CACHE")) {
        return false;
      }
      return value != null;
    }

    /** Consumes a signed integer, or returns null if there is none at the current position. */
    private BigInteger number() {
      boolean negative = words.isSymbol(at, '-');
      int number = negative || words.isSymbol(at, '+') ? at + 1 : at;
      if (number >= end || !words.is(number, SqlToken.Type.NUMBER)) {
        return null;
      }
      String digits = words.text(number, number + 1);
      if (!digits.chars().allMatch(Character::isDigit)) {
        return null;
      }
      at = number + 1;
      return new BigInteger(negative ? "-" + digits : digits);
    }
  }
}
