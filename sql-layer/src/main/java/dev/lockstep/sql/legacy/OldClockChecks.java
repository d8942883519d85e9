package dev.lockstep.sql.legacy;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;

/**
 * Finds the CHECK constraints of version 0.2.0 that could refuse a {@code now()} with a fraction.
 * They compare it with whole seconds, from the clock or from a column's default.
 */
public final class OldClockChecks {
  /** Translates a stored condition as today's version does. */
  public interface Translator {
    String translate(String condition) throws StatementException, SQLException;
  }

  private OldClockChecks() {}

  public static boolean areIn(CatalogTable table, Translator translator)
      throws StatementException, SQLException {
    if (table.createTable() == null || !mayReadClock(table.createTable())) {
      return false;
    }
    TableModel model = table.model();
    List<String> coarse = columnsWithOldDefault(model, table);
    for (TableModel.Clause clause : model.clauses()) {
      if (clause.rule() instanceof Constraint.Check rule) {
        String check = model.text(rule.condition().span());
        boolean readsDefault =
            !TypeCheck.isTypeCheck(model.text(model.ruleSpan(clause)))
                && rule.condition()
                    .contains(node ->
                        node.form() == Form.COLUMN && coarse.contains(SqlNames.lower(node.name())));
        if (readsDefault || (mayReadClock(check) && !translator.translate(check).equals(check))) {
          return true;
        }
      }
    }
    return false;
  }

  private static List<String> columnsWithOldDefault(TableModel model, CatalogTable table) {
    return model.clauses(TableModel.Kind.DEFAULT).stream()
        .filter(clause -> mayReadClock(model.text(clause.span())))
        .map(clause -> table.column(clause.columns().get(0)))
        .filter(column -> ColumnType.of(column.declaration()).kind() == ColumnType.Kind.TIMESTAMP)
        .map(column -> SqlNames.lower(column.name()))
        .toList();
  }

  private static boolean mayReadClock(String sql) {
    return SqlNames.upper(sql).contains("CURRENT_TIME");
  }
}
