package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Rights;
import java.util.List;

/**
 * Whose rights a part of a statement runs with. An analysis names no role, because owners change
 * without the schema.
 *
 * @param ownerOf the id of the object whose owner acts, or null for the caller
 * @param through the view or trigger through which the code is reached, and then the routine that
 *     this calls. If both have {@link Privilege#ALL_RIGHTS}, the code may use every table
 */
public record Actor(String ownerOf, List<String> through) {

  public static final Actor CALLER = new Actor(null, List.of());

  /** Runs code whose rights have been checked already, or that uses no object. */
  public static final Actor SYSTEM = ownerOf("");

  public static Actor ownerOf(String id) {
    return new Actor(id, List.of());
  }

  /** Returns the actor for the calls in a view, or for the function of a trigger. */
  public Actor through(String id) {
    return equals(SYSTEM) ? this : new Actor(ownerOf, List.of(id));
  }

  Actor directly() {
    return new Actor(ownerOf, List.of());
  }

  /** Returns the actor that needs the right to call a routine. */
  Actor calling(String routine) {
    return through.size() == 1 ? new Actor(ownerOf, List.of(through.getFirst(), routine)) : this;
  }

  /** Returns this actor, if another one is the caller. */
  public Actor calledBy(Actor caller) {
    if (ownerOf != null && !caller.equals(SYSTEM)) {
      return this;
    }
    return through.isEmpty() || caller.equals(SYSTEM) ? caller : new Actor(caller.ownerOf, through);
  }

  Rights rights(Rights caller, AccessList access) {
    // An object that the list lacks is newer than the list, or gone. It has no rights to lend.
    Rights rights =
        ownerOf == null || !access.knows(ownerOf)
            ? caller
            : rightsOfOwner(access.ownerOf(ownerOf), caller, access);
    return through.size() == 2 && through.stream().allMatch(access::keepsAllRights)
        ? rights.usingAll()
        : rights;
  }

  /** Returns the rights with which the code of an owner runs for a caller. */
  public static Rights rightsOfOwner(String owner, Rights caller, AccessList access) {
    if (owner.equals(AccessRow.BUILT_IN_OWNER)) {
      return caller.usingAll();
    }
    Rights rights = access.rightsOf(owner);
    return rights == null ? access.rightsOfEverybody() : rights.lentTo(caller);
  }
}
