package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The variables such as TG_OP, which are constants for one trigger and operation. */
public final class TriggerConstants {
  private TriggerConstants() {}

  /** Returns their SQL by their names in lower case. */
  public static Map<String, String> of(FunctionTrigger trigger, String operation, Catalog catalog)
      throws SQLException {
    QualifiedName table = QualifiedName.ofStored(nameOf(catalog.table(trigger.table())));
    String name = QualifiedName.localPart(table.stored());
    Map<String, String> constants = new HashMap<>();
    Map.of(
            "tg_op",
            operation,
            "tg_name",
            trigger.name(),
            "tg_when",
            trigger.kind().when(),
            "tg_level",
            trigger.kind().level(),
            "tg_table_name",
            name,
            "tg_relname",
            name,
            "tg_table_schema",
            table.schema())
        .forEach((variable, text) ->
            constants.put(variable, VariableType.TEXT.typed(Words.string(text))));
    List<String> arguments = trigger.arguments().stream().map(Words::string).toList();
    constants.put("tg_nargs", VariableType.INTEGER.typed(String.valueOf(arguments.size())));
    String array = arguments.isEmpty() ? "NULL" : "ARRAY[" + String.join(", ", arguments) + "]";
    constants.put("tg_argv", "CAST(" + array + " AS TEXT[])");
    return constants;
  }

  private static String nameOf(CatalogTable table) {
    return folded(
        table.name(),
        table.view() != null
            ? Words.of(table.view()).text(2, 3)
            : table.model().tree().head().name().span().in(table.createTable()));
  }

  /** Returns a name as PostgreSQL has it: in lower case, unless the definition quotes it. */
  public static String folded(String name, String definition) {
    return definition.startsWith("\"") ? name : SqlNames.lower(name);
  }

  /** Shifts the subscripts of TG_ARGV, which is the only array that begins at 0. */
  public static String withArgumentsFromOne(String sql) {
    Words words = new Words(sql, ClientTokens.of(sql));
    return words.replaceEach(
        i -> i > 0 && words.isSymbol(i, '[') && words.are(i - 1, "TG_ARGV") ? "[1 + " : null);
  }
}
