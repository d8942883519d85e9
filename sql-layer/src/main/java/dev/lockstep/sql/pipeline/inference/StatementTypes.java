package dev.lockstep.sql.pipeline.inference;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What is known of a statement's result columns and parameters without executing it.
 *
 * @param columns one for each result column
 * @param parameters one for each parameter number, from 1
 */
public record StatementTypes(List<ResultColumn> columns, List<Parameter> parameters) {
  public static final StatementTypes NONE = new StatementTypes(List.of(), List.of());

  public StatementTypes {
    columns = List.copyOf(columns);
    parameters = List.copyOf(parameters);
  }

  /** Returns the types for a statement with so many columns and parameters. Others are unknown. */
  public StatementTypes padded(int columnCount, int parameterCount) {
    return new StatementTypes(
        columns.size() == columnCount
            ? columns
            : Collections.nCopies(columnCount, ResultColumn.UNKNOWN),
        IntStream.range(0, parameterCount)
            .mapToObj(i -> i < parameters.size() ? parameters.get(i) : Parameter.UNKNOWN)
            .toList());
  }

  /** Whether the columns have labels and types that replace SQLite's. */
  public boolean hasLabels() {
    return !columns.isEmpty() && columns.get(0).label() != null;
  }

  /**
   * A result column.
   *
   * @param rowid whether the column is a table's INTEGER PRIMARY KEY
   * @param label PostgreSQL's name of the column; null unless the client has that dialect
   */
  public record ResultColumn(ValueType type, Nullability nullability, boolean rowid, String label) {
    public ResultColumn(ValueType type, Nullability nullability, boolean rowid) {
      this(type, nullability, rowid, null);
    }

    static final ResultColumn UNKNOWN = new ResultColumn(ValueType.ANY, Nullability.UNKNOWN, false);
  }

  /** A parameter's type, as inferred from its context. */
  public record Parameter(ValueType type, Nullability nullability) {
    static final Parameter UNKNOWN = new Parameter(ValueType.ANY, Nullability.UNKNOWN);
  }
}
