package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Rights;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The rights that a statement needs, in the order in which they are checked. */
public record RequiredRights(List<Demand> demands) {

  public static final RequiredRights NOTHING = new RequiredRights(List.of());
  public static final RequiredRights CREATE = of(new Need.General(Privilege.CREATE));
  public static final RequiredRights SUPERUSER = of(new Need.General(Privilege.SUPERUSER));

  /** What is needed, and from whom. */
  public record Demand(Actor actor, Need need) {

    /** Returns the error if the demand is not met, and else null. */
    public String denial(Rights caller, AccessList access) {
      return need.denial(actor.rights(caller, access), access);
    }
  }

  public RequiredRights {
    demands = demands.stream().filter(each -> !each.actor.equals(Actor.SYSTEM)).distinct().toList();
  }

  /** Returns what the caller needs. */
  public static RequiredRights of(Need need) {
    return new RequiredRights(List.of(new Demand(Actor.CALLER, need)));
  }

  /** Returns the caller's need for privileges on an object that is already bound, as in a view. */
  public static RequiredRights on(String id, int privileges) {
    return of(new Need.OnObject(SqlNames.lower(id), privileges));
  }

  /** Returns what the caller needs to name an object, and to use it with some privileges. */
  public static RequiredRights toUse(String id, int privileges) {
    return toName(id).and(on(id, privileges));
  }

  /** Returns what the caller needs to name an object, which is USAGE on its schema. */
  public static RequiredRights toName(String id) {
    return onSchema(Securable.schemaOf(SqlNames.lower(id)), Privilege.USAGE);
  }

  public static RequiredRights onSchema(String schema, Privilege privilege) {
    return on(Securable.idOfSchema(schema), privilege.bit());
  }

  public static RequiredRights all(Collection<RequiredRights> parts) {
    return new RequiredRights(parts.stream().flatMap(each -> each.demands.stream()).toList());
  }

  public RequiredRights and(RequiredRights other) {
    return new RequiredRights(Stream.concat(demands.stream(), other.demands.stream()).toList());
  }

  /** Returns what is needed if an actor stands in the caller's place. */
  public RequiredRights as(Actor actor) {
    return actor.equals(Actor.CALLER)
        ? this
        : new RequiredRights(
            demands.stream()
                .map(each -> new Demand(each.actor.calledBy(actor), each.need))
                .toList());
  }

  /** Returns the error for the first demand that is not met, or null. */
  public String denial(Rights caller, AccessList access) {
    for (Demand demand : demands) {
      String denial = demand.denial(caller, access);
      if (denial != null) {
        return denial;
      }
    }
    return null;
  }
}
