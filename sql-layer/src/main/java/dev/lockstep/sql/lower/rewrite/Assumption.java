package dev.lockstep.sql.lower.rewrite;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** What a translation takes for granted about a call. Parameters are numbered from 1. */
public sealed interface Assumption {
  /** Tests a row of values, which are already converted for SQLite. */
  boolean holdsFor(Object[] row);

  /**
   * No transaction runs the query again and compares the results. Only then may its plan, and so
   * the order of its rows, depend on what a node has sampled.
   */
  record RunsOnce() implements Assumption {
    @Override
    public boolean holdsFor(Object[] row) {
      return true;
    }
  }

  /** The parameter is not NULL. SQLite binds NaN as NULL. */
  record NotNull(int number) implements Assumption {
    @Override
    public boolean holdsFor(Object[] row) {
      Object value = row[number - 1];
      return value != null && !(value instanceof Double real && real.isNaN());
    }
  }

  /** The parameter is another integer or text than the given one. */
  record Differs(int number, Object literal) implements Assumption {
    @Override
    public boolean holdsFor(Object[] row) {
      return literal.getClass().isInstance(row[number - 1]) && !literal.equals(row[number - 1]);
    }
  }

  /** Two parameters have the same value. */
  record Same(int number, int other) implements Assumption {
    @Override
    public boolean holdsFor(Object[] row) {
      return Objects.deepEquals(row[number - 1], row[other - 1]);
    }
  }

  /** One of the parameters has no three characters in a row that a pattern of LIKE could need. */
  record LacksTrigram(List<Integer> numbers) implements Assumption {
    private static final Pattern TRIGRAM = Pattern.compile("[^%_\\\\]{3}");

    public static boolean hasTrigram(String pattern) {
      return TRIGRAM.matcher(pattern).find();
    }

    @Override
    public boolean holdsFor(Object[] row) {
      return numbers.stream()
          .anyMatch(number -> row[number - 1] == null || !hasTrigram(row[number - 1].toString()));
    }
  }

  /** The parameter is a text that does not begin with a wildcard of LIKE. */
  record HasPrefix(int number) implements Assumption {
    @Override
    public boolean holdsFor(Object[] row) {
      return row[number - 1] instanceof String text
          && !text.isEmpty()
          && "%_".indexOf(text.charAt(0)) < 0;
    }
  }
}
