package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;

/**
 * The rights in and on routines. Replicas use {@link RequiredRights}, which must not know the
 * catalog.
 */
public record RoutineRights(Routines routines) {

  /** Returns what an actor needs for a routine itself, apart from the rights for its statements. */
  public RequiredRights toCall(Routine routine, Actor caller) {
    if (routine.kind() == Routine.Kind.DO || routine.isTriggerFunction()) {
      return RequiredRights.NOTHING;
    }
    SchemaObject object = routines.objectOf(routine);
    String id = object.id().storedName();
    // A view has bound its calls, and so needs no schema.
    RequiredRights toName =
        caller.through().size() == 1 ? RequiredRights.NOTHING : RequiredRights.toName(id);
    RequiredRights toExecute =
        object.isEnabled()
            ? RequiredRights.NOTHING
            : RequiredRights.on(id, Privilege.EXECUTE.bit());
    return toName.and(toExecute).as(caller.calling(id));
  }

  /** Returns the actor of a routine's statements. */
  public Actor inside(Routine routine, Actor caller) {
    if (routine.kind() == Routine.Kind.DO || caller.equals(Actor.SYSTEM)) {
      return caller;
    }
    return routine.isSecurityDefiner()
        ? Actor.ownerOf(idOf(routine))
        : caller.calling(idOf(routine));
  }

  /** Returns the actor that calls a trigger's function. */
  public Actor firing(FunctionTrigger trigger, Actor writer) {
    return writer.through(routines.objectOf(trigger.table(), trigger.name()).id().storedName());
  }

  public String idOf(Routine routine) {
    return routines.objectOf(routine).id().storedName();
  }
}
