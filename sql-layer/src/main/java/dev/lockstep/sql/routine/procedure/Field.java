package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.value.ColumnType;
import java.util.ArrayList;
import java.util.List;

/** A column of a query, a record or a routine's result. */
public record Field(String name, VariableType type) {

  public static List<Field> of(CatalogTable table) {
    return table.columns().stream()
        .map(column -> new Field(column.name(), VariableType.ofColumn(table, column)))
        .toList();
  }

  public static List<Field> of(AnalyzedStatement statement) {
    List<ColumnType> bound = statement.mode().resultTypes();
    List<Field> fields = new ArrayList<>();
    for (ColumnInfo column : statement.columns()) {
      ColumnType type = bound.isEmpty() ? ColumnType.ANY : bound.get(fields.size());
      // Only a rowid is declared INTEGER and has 64 bits.
      boolean isKey = type.equals(ColumnType.BIGINT) && "INTEGER".equals(column.declaredType());
      fields.add(new Field(column.label(), isKey ? VariableType.KEY : VariableType.of(type)));
    }
    return fields;
  }
}
