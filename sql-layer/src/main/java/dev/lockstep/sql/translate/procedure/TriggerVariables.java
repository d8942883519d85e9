package dev.lockstep.sql.translate.procedure;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.translate.variable.VariableType;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The variables of an AFTER trigger's function. All but OLD and NEW are constants. */
final class TriggerVariables {

  private TriggerVariables() {}

  static Scope declare(FunctionTrigger trigger, Definition.Event event, Unit unit)
      throws SQLException {
    CatalogTable table = unit.catalog.table(trigger.table());
    Scope scope = new Scope(null, null);
    for (String row : List.of("old", "new")) {
      scope.declare(row, new RecordVariable(row, Field.of(table), unit.code));
    }
    Map.of(
            "tg_op", event.name(),
            "tg_name", trigger.name(),
            "tg_when", "AFTER",
            "tg_level", "ROW",
            "tg_table_name", table.name(),
            "tg_relname", table.name(),
            "tg_table_schema", "public")
        .forEach(
            (name, text) ->
                scope.declareConstant(name, VariableType.TEXT.typed(Words.string(text))));
    List<String> arguments = trigger.arguments().stream().map(Words::string).toList();
    scope.declareConstant("tg_nargs", VariableType.INTEGER.typed(String.valueOf(arguments.size())));
    String array = arguments.isEmpty() ? "NULL" : "ARRAY[" + String.join(", ", arguments) + "]";
    scope.declareConstant("tg_argv", "CAST(" + array + " AS TEXT[])");
    return scope;
  }
}
