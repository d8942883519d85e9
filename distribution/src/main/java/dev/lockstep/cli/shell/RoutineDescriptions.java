package dev.lockstep.cli.shell;

import dev.lockstep.importer.shared.TypedNames;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Shows routines and function triggers. */
final class RoutineDescriptions {
  private final Shell shell;
  private final TypedNames names;
  private final Routines routines;

  RoutineDescriptions(Shell shell) throws SQLException {
    this(shell, new TypedNames(shell.connection()));
  }

  RoutineDescriptions(Shell shell, TypedNames names) {
    this.shell = shell;
    this.names = names;
    this.routines = names.schema().routines();
  }

  void printList() {
    RowPrinter printer = shell.format().printer(shell.out());
    printer.columns(List.of("name", "type", "parameters", "result", "comment"));
    for (Routine routine : routines.all()) {
      RoutineText text = new RoutineText(routine);
      printer.row(
          List.of(
              QualifiedName.inMessage(routine.name()),
              SqlNames.lower(routine.kind().name()),
              names.inSql(text.parameters()),
              names.inSql(text.result()),
              Objects.toString(routines.objectOf(routine).comment(), "")));
    }
    printer.end();
  }

  /** Prints a statement for each routine of a name, which can be edited and run again. */
  void printDefinition(String typed) throws SQLException, CommandException {
    String name = names.stored(typed, routines::has);
    if (!routines.has(name)) {
      throw new CommandException(
          "there is no routine " + QualifiedName.inMessage(name) + "; \\df lists them");
    }
    routines.objects(name).stream().map(RoutineView::of).forEach(this::printDefinition);
  }

  private void printDefinition(RoutineView view) {
    String sql = names.inSql(view.definition()).replaceFirst("CREATE", "CREATE OR REPLACE") + ";";
    sql.lines()
        .map(line ->
            Arrays.stream(line.split("\t", -1))
                .map(ValueTexts::shown)
                .collect(Collectors.joining("\t")))
        .forEach(shell.out()::println);
  }

  List<String> triggersOn(String table) {
    return routines.triggers().stream()
        .filter(trigger -> SqlNames.same(table, trigger.table()))
        .map(trigger -> trigger.sql() + (trigger.isEnabled() ? "" : " -- disabled"))
        .toList();
  }
}
