package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A row trigger that executes a function. Its name is unique within its table.
 *
 * @param isBefore false for AFTER
 * @param columns those of UPDATE OF; empty for every UPDATE
 * @param when the condition without its parentheses, or null
 * @param arguments the values of TG_ARGV
 */
public record FunctionTrigger(
    String name,
    String table,
    boolean isBefore,
    Set<Event> events,
    List<String> columns,
    String when,
    String function,
    List<String> arguments,
    boolean isEnabled) {

  /** Whether a command creates this trigger, or its function. */
  public boolean isDefinedBy(RoutineCommand command) {
    return command instanceof RoutineCommand.CreateTrigger create
        ? create.trigger().name.equals(name) && SqlNames.same(create.trigger().table, table)
        : command instanceof RoutineCommand.Create routine
            && SqlNames.same(routine.routine().name(), function);
  }

  public FunctionTrigger withName(String name) {
    return new FunctionTrigger(
        name, table, isBefore, events, columns, when, function, arguments, isEnabled);
  }

  public FunctionTrigger withTable(String table) {
    return new FunctionTrigger(
        name, table, isBefore, events, columns, when, function, arguments, isEnabled);
  }

  public FunctionTrigger withFilter(List<String> columns, String when) {
    return new FunctionTrigger(
        name, table, isBefore, events, columns, when, function, arguments, isEnabled);
  }

  public FunctionTrigger withFunction(String function) {
    return new FunctionTrigger(
        name, table, isBefore, events, columns, when, function, arguments, isEnabled);
  }

  public FunctionTrigger withEnabled(boolean isEnabled) {
    return new FunctionTrigger(
        name, table, isBefore, events, columns, when, function, arguments, isEnabled);
  }

  /** Returns the CREATE statement. */
  public String sql() {
    String of =
        columns.isEmpty()
            ? ""
            : columns.stream().map(RoutineText::name).collect(Collectors.joining(", ", " OF ", ""));
    return "CREATE TRIGGER %s %s %s ON %s FOR EACH ROW %s%s"
        .formatted(
            RoutineText.name(name),
            isBefore ? "BEFORE" : "AFTER",
            events.stream()
                .sorted()
                .map(event -> event + (event == Event.UPDATE ? of : ""))
                .collect(Collectors.joining(" OR ")),
            RoutineText.name(table),
            when == null ? "" : "WHEN (" + when + ") ",
            action());
  }

  /** Returns the clause that begins with EXECUTE. */
  public String action() {
    return "EXECUTE FUNCTION "
        + RoutineText.name(function)
        + arguments.stream().map(Words::string).collect(Collectors.joining(", ", "(", ")"));
  }
}
