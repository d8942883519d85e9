package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.facts.bytecode.TableNames;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.value.ColumnType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Leaves the rows that are small by their declared types out of a statement's large values. On a
 * node with little memory, these would otherwise cost each call a dry run.
 */
public record NarrowRows(Connection connection, Catalog catalog) {

  private static final int ROW_CHARACTERS_MAX = 16_384;

  /** Enough for any number, date or UUID. */
  private static final int SCALAR_CHARACTERS = 40;

  public AnalyzedStatement discount(AnalyzedStatement statement, Program program)
      throws SQLException {
    StatementCost cost = statement.cost();
    Set<Integer> narrow = new HashSet<>();
    for (int root : program.roots()) {
      for (String name : TableNames.of(connection, Set.of(root), List.of())) {
        if (isNarrow(catalog.table(name))) {
          narrow.add(root);
        }
      }
    }
    // The cost of nextval() includes statements that the bytecode does not show.
    int values =
        program.calls(NextValueFunction.NAME)
            ? cost.largeValues()
            : program.largeValuesWithout(narrow);
    return values < cost.largeValues()
        ? statement.withCost(new StatementCost(cost.loops(), values, cost.pairwiseCalls()))
        : statement;
  }

  private static boolean isNarrow(CatalogTable table) {
    return table != null
        && Field.of(table).stream().mapToLong(field -> characters(field.type().column())).sum()
            <= ROW_CHARACTERS_MAX;
  }

  private static long characters(ColumnType type) {
    return switch (type.kind()) {
      case TEXT -> type.size() == ColumnType.UNLIMITED ? Integer.MAX_VALUE : type.size();
      case CUSTOM, ANY -> Integer.MAX_VALUE;
      case BOOLEAN, INTEGER, DECIMAL, REAL, DATE, TIME, TIMESTAMP, UUID -> SCALAR_CHARACTERS;
    };
  }
}
