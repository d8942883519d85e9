package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.syntax.Definition.Event;
import java.util.List;
import java.util.Set;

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
    boolean isEnabled) {}
