package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The variables of an AFTER trigger's function. All but OLD and NEW are constants. */
final class TriggerVariables {

  private TriggerVariables() {}

  static Scope declare(FunctionTrigger trigger, Definition.Event event, Unit unit)
      throws SQLException {
    CatalogTable table = unit.catalog.table(trigger.table());
    String sql = table.createTable();
    Definition.CreateTable tree = table.model().tree();
    String tableName = folded(table.name(), tree.head().name().span().in(sql));
    List<Field> fields = new ArrayList<>();
    for (Field each : Field.of(table)) {
      String column = tree.columns().get(fields.size()).span().in(sql);
      fields.add(new Field(folded(each.name(), column), each.type()));
    }
    Scope scope = new Scope(null, null);
    for (String row : List.of("old", "new")) {
      RecordVariable record = new RecordVariable(row, fields, unit.code);
      record.isAbsent =
          event == (row.equals("old") ? Definition.Event.INSERT : Definition.Event.DELETE);
      scope.declare(row, record);
    }
    Map.of(
            "tg_op",
            event.name(),
            "tg_name",
            trigger.name(),
            "tg_when",
            "AFTER",
            "tg_level",
            "ROW",
            "tg_table_name",
            tableName,
            "tg_relname",
            tableName,
            "tg_table_schema",
            "public")
        .forEach(
            (name, text) ->
                scope.declareConstant(name, VariableType.TEXT.typed(Words.string(text))));
    List<String> arguments = trigger.arguments().stream().map(Words::string).toList();
    scope.declareConstant("tg_nargs", VariableType.INTEGER.typed(String.valueOf(arguments.size())));
    String array = arguments.isEmpty() ? "NULL" : "ARRAY[" + String.join(", ", arguments) + "]";
    scope.declareConstant("tg_argv", "CAST(" + array + " AS TEXT[])");
    return scope;
  }

  /** Returns a name as PostgreSQL has it: in lower case, unless the definition quotes it. */
  private static String folded(String name, String definition) {
    return definition.startsWith("\"") ? name : SqlNames.lower(name);
  }
}
