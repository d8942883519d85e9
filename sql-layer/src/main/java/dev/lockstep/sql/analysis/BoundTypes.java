package dev.lockstep.sql.analysis;

import dev.lockstep.sql.metadata.Family;
import dev.lockstep.sql.metadata.StatementTypes;
import dev.lockstep.sql.metadata.StatementTypes.Parameter;
import dev.lockstep.sql.metadata.StatementTypes.ResultColumn;
import dev.lockstep.sql.metadata.ValueType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.statement.AnalyzedStatement;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes a statement by the types with which the standard mode has bound it. Type inference
 * follows SQLite's rules, so it contributes only nullability, the spelling of a type on which both
 * agree, and the types that the binder lacks.
 */
final class BoundTypes {
  private BoundTypes() {}

  /** Returns the statement's types, which in SQLite's mode are the inferred ones. */
  static StatementTypes of(AnalyzedStatement statement, StatementTypes inferred) {
    List<ResultColumn> columns = new ArrayList<>(inferred.columns());
    List<ColumnType> bound = statement.mode().resultTypes();
    for (int i = 0; i < Math.min(columns.size(), bound.size()); i++) {
      // Clients ask only for the types that do not come with the rows.
      if (statement.columns().get(i).declaredType().isEmpty()) {
        ResultColumn column = columns.get(i);
        columns.set(
            i,
            new ResultColumn(
                choose(bound.get(i), column.type()), column.nullability(), column.rowid()));
      }
    }
    List<Parameter> parameters = new ArrayList<>(inferred.parameters());
    for (ParameterCoercion coercion : statement.mode().parameters()) {
      Parameter parameter = parameters.get(coercion.number() - 1);
      parameters.set(
          coercion.number() - 1,
          new Parameter(ofParameter(coercion, parameter.type()), parameter.nullability()));
    }
    return new StatementTypes(columns, parameters);
  }

  private static ValueType ofParameter(ParameterCoercion coercion, ValueType inferred) {
    return switch (coercion.use()) {
      case ASSIGN, CAST, CAST_FOR_DATE, ADD -> choose(coercion.type(), inferred);
      case COMPARE, CONCAT -> choose(unlimited(coercion.type()), inferred);
      // The binder knows only that the value is some number.
      case COMPUTE -> inferred.family().isNumber() ? inferred : ValueType.NUMERIC;
    };
  }

  /** Drops a type's length and scale, which do not limit the values that it is compared with. */
  private static ColumnType unlimited(ColumnType type) {
    return switch (type.kind()) {
      case DECIMAL -> ColumnType.NUMERIC;
      case TEXT -> ColumnType.TEXT;
      case TIME, TIMESTAMP ->
          new ColumnType(type.kind(), type.size(), ColumnType.TIMESTAMP.scale(), type.variant());
      case BOOLEAN, INTEGER, REAL, DATE, UUID, CUSTOM, ANY -> type;
    };
  }

  private static ValueType choose(ColumnType bound, ValueType inferred) {
    ColumnType named = ColumnType.of(inferred.declaration());
    boolean sameKind = named.kind() == bound.kind();
    boolean keepsInferred =
        switch (bound.kind()) {
          case ANY -> true;
          case CUSTOM -> false;
          case INTEGER -> sameKind && named.size() >= bound.size();
          // The binder has no type for blobs, and takes substr() of one for a text.
          case TEXT -> sameKind || inferred.family() == Family.BLOB;
          case BOOLEAN, DECIMAL, REAL, DATE, TIME, TIMESTAMP, UUID -> sameKind;
        };
    return keepsInferred ? inferred : ValueType.declared(bound.sql());
  }
}
