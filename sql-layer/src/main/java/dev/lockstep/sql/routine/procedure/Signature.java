package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.Routine.Parameter;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The types of a routine's parameters and results.
 *
 * @param results the outputs, or the columns of the returned type; empty for {@code void}
 * @param returnsRow whether the results are the fields of a record
 */
public record Signature(List<VariableType> inputs, List<Field> results, boolean returnsRow) {

  public static Signature of(Routine routine, Catalog catalog)
      throws StatementException, SQLException {
    List<VariableType> inputs = new ArrayList<>();
    for (Parameter input : routine.inputs()) {
      inputs.add(scalar(input.type(), catalog).withoutModifiers());
    }
    List<Field> results = new ArrayList<>();
    for (Parameter output : routine.outputs()) {
      results.add(
          new Field(
              Objects.requireNonNullElse(output.name(), "column" + (results.size() + 1)),
              scalar(output.type(), catalog).withoutModifiers()));
    }
    RoutineType returns = routine.returns();
    if (!results.isEmpty()
        || returns.kind() == RoutineType.Kind.VOID
        || routine.isTriggerFunction()) {
      return new Signature(inputs, results, results.size() > 1);
    }
    CatalogTable table = table(returns, catalog);
    return table != null
        ? new Signature(inputs, Field.of(table), true)
        : new Signature(
            inputs,
            List.of(
                new Field(
                    QualifiedName.localPart(routine.name()),
                    scalar(returns, catalog).withoutModifiers())),
            false);
  }

  /** Returns the table whose rows have a type, or null if it is no row type. */
  public static CatalogTable table(RoutineType type, Catalog catalog)
      throws StatementException, SQLException {
    if (type.kind() == RoutineType.Kind.ROW_OF) {
      return existing(type.name(), catalog);
    }
    // SQLite's affinity rules would take a table called "charge" or "context" for a text type.
    ColumnType builtIn = TypeNames.resolve(type.text(), catalog);
    boolean mayBeTable =
        switch (builtIn.kind()) {
          case ANY, TEXT, REAL -> !type.name().matches("text|(var)?char|character|real|float|name");
          default -> false;
        };
    return type.kind() == RoutineType.Kind.NAMED && mayBeTable ? catalog.table(type.name()) : null;
  }

  public static VariableType scalar(RoutineType type, Catalog catalog)
      throws StatementException, SQLException {
    if (type.kind() == RoutineType.Kind.TYPE_OF) {
      CatalogTable table = existing(type.path().get(Math.max(0, type.path().size() - 2)), catalog);
      CatalogTable.Column column = table.column(type.name());
      if (column == null) {
        throw Refusal.of(SqlState.UNDEFINED_COLUMN, "no such column: " + type.text());
      }
      return VariableType.ofColumn(table, column);
    } else if (type.isCursor()) {
      throw Refusal.unsupported(
          "a cursor cannot be a parameter or a result; return the rows with RETURN QUERY");
    } else if (type.kind() != RoutineType.Kind.NAMED || table(type, catalog) != null) {
      throw Refusal.unsupported(
          "the type " + type.text() + " is not supported here; use a parameter for each column");
    }
    return VariableType.of(type.text(), catalog);
  }

  private static CatalogTable existing(String name, Catalog catalog)
      throws StatementException, SQLException {
    CatalogTable table = catalog.table(name);
    if (table == null) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + name);
    }
    return table;
  }
}
