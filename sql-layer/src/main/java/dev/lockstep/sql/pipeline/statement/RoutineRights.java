package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.syntax.routine.Routine;
import java.util.Map;

/**
 * The right to call a routine. Replicas use {@link RequiredRights}, which must not know the
 * catalog.
 */
public final class RoutineRights {
  private RoutineRights() {}

  /** Returns what a caller needs for a routine itself, apart from the rights for its statements. */
  public static RequiredRights toCall(Routine routine, Routines routines) {
    RoutineView view = RoutineView.of(routines.objectOf(routine));
    return view.isEnabled()
        ? RequiredRights.NOTHING
        : new RequiredRights(Map.of(view.name(), Privilege.EXECUTE.bit()), 0);
  }
}
