package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;

/**
 * The rights in and on routines. Replicas use {@link RequiredRights}, which must not know the
 * catalog.
 */
public record RoutineRights(Schema schema) {

  /** Returns what an actor needs for a routine itself, apart from the rights for its statements. */
  public RequiredRights toCall(Routine routine, Actor caller) {
    if (routine.kind() == Routine.Kind.DO || routine.isTriggerFunction()) {
      return RequiredRights.NOTHING;
    }
    SchemaObject object = schema.routines().objectOf(routine);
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

  /**
   * Returns the actor that calls a trigger's function. A function without a path of its own never
   * keeps all rights, because its caller could point it at any schema.
   */
  public Actor firing(FunctionTrigger trigger, Actor writer) {
    Routine function = schema.routines().withoutInputs(trigger.function());
    return schema.pathOf(function) == null
        ? writer.directly()
        : writer.through(
            schema.routines().objectOf(trigger.table(), trigger.name()).id().storedName());
  }

  public String idOf(Routine routine) {
    return schema.routines().objectOf(routine).id().storedName();
  }
}
