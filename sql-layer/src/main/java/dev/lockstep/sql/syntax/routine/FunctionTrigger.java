package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A trigger that executes a function. Its name is unique within its table.
 *
 * @param events without TRUNCATE, which the kind tells
 * @param columns those of UPDATE OF; empty for every UPDATE
 * @param when the condition without its parentheses, or null
 * @param arguments the values of TG_ARGV
 */
public record FunctionTrigger(
    String name,
    String table,
    TriggerKind kind,
    Set<Event> events,
    List<String> columns,
    String when,
    String function,
    List<String> arguments,
    boolean isEnabled) {

  /** Whether it is a BEFORE row trigger, whose function becomes a part of the statement. */
  public boolean isFolded() {
    return kind.isForEachRow() && kind.timing() == Definition.Timing.BEFORE;
  }

  public boolean isInsteadOf() {
    return kind.timing() == Definition.Timing.INSTEAD_OF;
  }

  /** Returns the values that TG_OP can have. */
  public List<String> operations() {
    return Stream.concat(
            events.stream().sorted().map(Event::name),
            kind.onTruncate() ? Stream.of(TriggerKind.TRUNCATE) : Stream.empty())
        .toList();
  }

  /** Whether a command creates this trigger, or its function. */
  public boolean isDefinedBy(RoutineCommand command) {
    return command instanceof RoutineCommand.CreateTrigger create
        ? create.trigger().name.equals(name) && SqlNames.same(create.trigger().table, table)
        : command instanceof RoutineCommand.Create routine
            && SqlNames.same(routine.routine().name(), function);
  }

  public FunctionTrigger withName(String name) {
    return new FunctionTrigger(
        name, table, kind, events, columns, when, function, arguments, isEnabled);
  }

  public FunctionTrigger withTable(String table) {
    return new FunctionTrigger(
        name, table, kind, events, columns, when, function, arguments, isEnabled);
  }

  public FunctionTrigger withFilter(List<String> columns, String when) {
    return new FunctionTrigger(
        name, table, kind, events, columns, when, function, arguments, isEnabled);
  }

  public FunctionTrigger withFunction(String function) {
    return new FunctionTrigger(
        name, table, kind, events, columns, when, function, arguments, isEnabled);
  }

  public FunctionTrigger withEnabled(boolean isEnabled) {
    return new FunctionTrigger(
        name, table, kind, events, columns, when, function, arguments, isEnabled);
  }

  /** Returns the CREATE statement. */
  public String sql() {
    String of = columns.stream().map(RoutineText::name).collect(Collectors.joining(", "));
    return head(RoutineText.name(name), operations(), of, RoutineText.name(table))
        + (when == null ? "" : "WHEN (" + when + ") ")
        + action();
  }

  /** Returns the CREATE statement up to WHEN, given the spelling and order of its parts. */
  public String head(String name, List<String> operations, String columns, String table) {
    return "CREATE %sTRIGGER %s %s %s ON %s %s "
        .formatted(
            kind.deferral() == null ? "" : "CONSTRAINT ",
            name,
            kind.when(),
            operations.stream()
                .map(each ->
                    each.equals("UPDATE") && !columns.isEmpty() ? "UPDATE OF " + columns : each)
                .collect(Collectors.joining(" OR ")),
            table,
            kind.clauses());
  }

  /** Returns the clause that begins with EXECUTE. */
  public String action() {
    return "EXECUTE FUNCTION "
        + RoutineText.name(function)
        + arguments.stream().map(Words::string).collect(Collectors.joining(", ", "(", ")"));
  }
}
