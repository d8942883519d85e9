package dev.lockstep.sql.lower.rewrite;

import java.util.Objects;

/** What a translation takes for granted about bound values. Parameters are numbered from 1. */
public sealed interface Assumption {
  /** Tests a row of values, which are already converted for SQLite. */
  boolean holdsFor(Object[] row);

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
