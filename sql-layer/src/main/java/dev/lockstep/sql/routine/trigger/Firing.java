package dev.lockstep.sql.routine.trigger;

import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import java.util.List;

/**
 * What a write fires at one moment, when it changes one table by one operation.
 *
 * @param table in lower case
 * @param level how many cascades lie between the write's own table and this one
 * @param triggers in their order. Empty if rows are reported, but no row trigger is due
 */
public record Firing(
    String table,
    String operation,
    int level,
    Op.Moment moment,
    List<FunctionTrigger> triggers,
    Op.CascadeUse cascadeUse) {}
