package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.QueryTree;
import java.sql.SQLException;

/**
 * Infers the column types of a common table expression (CTE). Inference happens on first use,
 * because the CTEs of one WITH clause may refer to each other in any order.
 */
final class CommonTableType {
  private final QueryTree.CommonTable table;
  private final NameScope scope;
  private boolean started;
  private Relation firstSelect;
  private Relation assumed;
  private Relation result;

  CommonTableType(QueryTree.CommonTable table, NameScope scope) {
    this.table = table;
    this.scope = scope;
  }

  Relation relation(SelectRewriter queries) throws StatementException, SQLException {
    if (result != null) {
      return result;
    } else if (started) {
      return assumeForRecursion();
    }
    started = true;
    result =
        queries
            .source(
                table.query(),
                scope,
                first -> firstSelect = first.renamed(table.columns()).nullable())
            .renamed(table.columns());
    if (assumed != null) {
      checkAssumption();
    }
    return result;
  }

  /**
   * Returns the column types to assume where a recursive common table expression refers to itself.
   * They are the types of its first SELECT with wider bounds, because a value such as {@code n + 1}
   * may grow with each iteration.
   */
  private Relation assumeForRecursion() throws StatementException {
    if (firstSelect == null) {
      throw Refusal.of(SqlState.INVALID_RECURSION, "circular reference: " + table.name());
    }
    assumed =
        new Relation(
            firstSelect.columns().stream().map(each -> each.withType(grown(each.type()))).toList(),
            firstSelect.complete());
    return assumed;
  }

  private static OperandType grown(OperandType type) {
    return switch (type.kind()) {
      case NULL -> OperandType.ANY;
      case BOOLEAN, DATE, CUSTOM -> type;
      case INTEGER -> type.withMagnitude(OperandType.LONG_MAGNITUDE);
      case TIME, TIMESTAMP -> type.withScale(Math.max(type.scale(), OperandType.TIME.scale()));
      default -> OperandType.of(type.kind()).withParameters(type.parameters());
    };
  }

  private void checkAssumption() throws StatementException {
    for (int i = 0; i < assumed.columns().size(); i++) {
      OperandType first = assumed.type(i);
      OperandType all = result.type(i);
      boolean holds =
          first.isUntyped()
              ? !all.is(OperandType.Kind.DECIMAL) && !all.isInterval()
              : all.isUntyped() || all.is(first.kind());
      if (!holds) {
        throw Refusal.of(
            SqlState.DATATYPE_MISMATCH,
            "column %s of the recursive query %s begins as %s but becomes %s; cast its first value"
                .formatted(
                    assumed.columns().get(i).name(),
                    table.name(),
                    first.description(),
                    all.description()));
      }
    }
  }
}
