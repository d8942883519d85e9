package dev.lockstep.sql.rows;

/** Where a value in a register comes from. */
sealed interface Term {
  Term NULL = new Literal(null);
  Term UNKNOWN = new Computed(true);

  /**
   * The value, or {@link SqliteValues#UNKNOWN}.
   *
   * @param cell the value of the {@link Cell} that is its {@link #origin}, if there is one
   */
  Object value(Object[] parameters, Object cell);

  /** The term without its conversions. */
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
    @Override
    public Object value(Object[] parameters, Object cell) {
      return constant;
    }
  }

  /** The result of a function or an operator. */
  record Computed(boolean nullable) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return SqliteValues.UNKNOWN;
    }
  }

  /** A column of a row found by the seek instruction at index {@code seek}. */
  record Cell(int seek, int column) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      return cell;
    }
  }

  /** A value after an affinity or a CAST. */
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

  /** {@code left + sign * right}, which is known for integers that do not overflow. */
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

  /** The rowid of a new row: the given one, or SQLite's choice if that is NULL. */
  record NewRowid(Term given) implements Term {
    @Override
    public Object value(Object[] parameters, Object cell) {
      Object value = given.value(parameters, cell);
      return value == null ? SqliteValues.UNKNOWN : value;
    }

    @Override
    public Term origin() {
      return this;
    }

    boolean mayBeChosen(Object[] parameters) {
      if (given.origin() instanceof Computed computed) {
        return computed.nullable();
      }
      return given.origin() instanceof Cell cell
          ? cell.column() != Table.ROWID
          : given.value(parameters, null) == null;
    }
  }
}
