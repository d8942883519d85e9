package dev.lockstep.sql.metadata;

import java.util.Collections;
import java.util.List;

/**
 * What is known of a statement's result columns and parameters without executing it.
 *
 * @param columns one for each result column
 * @param parameters one for each parameter number, from 1
 */
public record StatementTypes(List<ResultColumn> columns, List<Parameter> parameters) {
  public StatementTypes {
    columns = List.copyOf(columns);
    parameters = List.copyOf(parameters);
  }

  /** Returns an instance in which every column and parameter has an unknown type. */
  public static StatementTypes unknown(int columns, int parameters) {
    return new StatementTypes(
        Collections.nCopies(columns, ResultColumn.UNKNOWN),
        Collections.nCopies(parameters, Parameter.UNKNOWN));
  }

  /**
   * A result column.
   *
   * @param rowid whether the column is a table's INTEGER PRIMARY KEY
   */
  public record ResultColumn(ValueType type, Nullability nullability, boolean rowid) {
    static final ResultColumn UNKNOWN = new ResultColumn(ValueType.ANY, Nullability.UNKNOWN, false);
  }

  /** A parameter's type, as inferred from its context. */
  public record Parameter(ValueType type, Nullability nullability) {
    static final Parameter UNKNOWN = new Parameter(ValueType.ANY, Nullability.UNKNOWN);
  }
}
