package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.List;

/**
 * A symbolic value that describes where the content of a bytecode register comes from, such as a
 * parameter, literal or column.
 */
sealed interface Term {
  /**
   * Evaluates this term with the given statement parameters. Returns {@link SqliteValues#UNKNOWN}
   * if the value cannot be determined.
   *
   * @param cell if this term reads a column of a stored row (its {@link #origin} is a {@link
   *     Cell}), the value of that column
   */
  Object value(Object[] parameters, Object cell);

  /** Returns the underlying term, without any type conversions. */
  default Term origin() {
    return this;
  }

  /** A parameter, counted from 0. */
  record Parameter(int number) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return number < parameters.length ? parameters[number] : SqliteValues.UNKNOWN;
    }
  }

  record Literal(Object constant) implements Term {
    static final Term NULL = new Literal(null);

    @Override
    public Object value(Object[] parameters, Object cell) {
      return constant;
    }
  }

  /**
   * A bound of the index range for a LIKE or GLOB prefix. SQLite scans that range twice, with the
   * bound as text and as a blob, so the term has no single value.
   */
  record PrefixBound(Term text) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return SqliteValues.UNKNOWN;
    }
  }

  /** The lower or upper bound of the texts that a pattern in a parameter can match. */
  record PatternBound(PatternParameter pattern, boolean upper) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return pattern.bound(parameters, upper);
    }
  }

  /** A serial key that the leader has reserved. It is not NULL, and no stored row has it. */
  record ReservedKey() implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return SqliteValues.UNKNOWN;
    }
  }

  /** The result of a function or an operator. */
  record Computed(boolean nullable) implements Term {
    static final Term UNKNOWN = new Computed(true);

    @Override
    public Object value(Object[] parameters, Object cell) {
      return SqliteValues.UNKNOWN;
    }
  }

  /**
   * A value that is read from a column of a stored row.
   *
   * @param seek the index of the bytecode instruction that finds the row
   */
  record Cell(int seek, int column) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return cell;
    }
  }

  /** An element of the array in {@code = ANY (?)}. Like a {@link Cell}, it has several values. */
  record Member(Parameter array, ArrayType type) implements Term {
    @Override
    public Object value(Object[] parameters, Object element) {
      // SQLite reads other values from JSON, and may round them differently.
      return element == null || element instanceof Long || element instanceof String
          ? element
          : SqliteValues.UNKNOWN;
    }

    List<Object> elements(Object[] parameters) {
      Object text = array.value(parameters, null);
      if (SqliteValues.UNKNOWN.equals(text)) {
        return List.of(SqliteValues.UNKNOWN);
      }
      try {
        return text == null ? List.of() : type.elements(text);
      } catch (InvalidValueException e) {
        return List.of(SqliteValues.UNKNOWN);
      }
    }
  }

  /** A term to which a type affinity or a CAST is applied. */
  record Converted(Term term, char affinity) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return SqliteValues.convert(term.value(parameters, cell), affinity);
    }

    @Override
    public Term origin() {
      return term.origin();
    }
  }

  /**
   * An addition ({@code sign} is 1) or a subtraction ({@code sign} is -1) of two terms. It
   * evaluates to UNKNOWN unless both values are integers that are too small to overflow.
   */
  record Sum(Term left, int sign, Term right) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return left.value(parameters, SqliteValues.UNKNOWN) instanceof Long a
              && right.value(parameters, SqliteValues.UNKNOWN) instanceof Long b
              && Math.abs((double) a) + Math.abs((double) b) < 0x1p62
          ? (Object) (a + sign * b)
          : SqliteValues.UNKNOWN;
    }
  }

  /** A function of constants, such as {@code lower(?)}. */
  record Call(TextFunction function, List<Term> arguments) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return function.apply(
          arguments.stream().map(each -> each.value(parameters, SqliteValues.UNKNOWN)).toList());
    }
  }

  /**
   * The rowid of an inserted row: the {@code given} value, or a rowid generated by SQLite if that
   * value is NULL.
   */
  record NewRowid(Term given) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      Object value = given.value(parameters, cell);
      return value == null ? SqliteValues.UNKNOWN : value;
    }

    /** Whether the row brings its rowid, whatever the parameters are. */
    boolean isAlwaysGiven() {
      return given.origin() instanceof Computed computed
          ? !computed.nullable()
          : (given.origin() instanceof Literal || given.origin() instanceof ReservedKey)
              && !mayBeChosen(new Object[0]);
    }

    boolean mayBeChosen(Object[] parameters) {
      if (given.origin() instanceof Computed computed) {
        return computed.nullable();
      }
      if (given.origin() instanceof Sum || given.origin() instanceof Call) {
        return !(given.value(parameters, null) instanceof Long);
      }
      return given.origin() instanceof Cell cell
          ? cell.column() != Table.ROWID
          : given.value(parameters, null) == null;
    }
  }
}
