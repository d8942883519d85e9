package dev.lockstep.sql.runtime.access;

import java.util.Map;
import java.util.Set;

/**
 * What a role may do, including all that it has through other roles.
 *
 * @param general tells whether it has SUPERUSER, or the CREATE that names no object
 * @param roles itself, and those of which it is a member
 * @param objects its privileges, by the ids of {@link Securable}s
 * @param usesAll whether it may also read, write and call everything
 */
public record Rights(
    int general, Set<String> roles, Map<String, Integer> objects, boolean usesAll) {

  /** The rights of a superuser. */
  public static final Rights ALL = new Rights(Privilege.SUPERUSER.bit(), Set.of(), Map.of(), false);

  private static final int OF_USE =
      Privilege.ON_ROWS | Privilege.maskOf(Privilege.TRUNCATE, Privilege.EXECUTE, Privilege.USAGE);

  public Rights {
    roles = Set.copyOf(roles);
    objects = Map.copyOf(objects);
  }

  public boolean isSuperuser() {
    return Privilege.SUPERUSER.in(general);
  }

  /** Whether its rights depend on the object. Otherwise it may do all that any owner may. */
  public boolean isLimited() {
    return !isSuperuser() && !Privilege.CREATE.in(general);
  }

  /** Returns those of some privileges that it lacks on an object. */
  public int lacking(String id, int privileges) {
    if (!isLimited()) {
      return 0;
    }
    int held = objects.getOrDefault(id, 0) | (usesAll ? OF_USE : 0);
    // As in PostgreSQL, UPDATE on a sequence allows nextval().
    return privileges & ~(Privilege.UPDATE.in(held) ? held | Privilege.USAGE.bit() : held);
  }

  public boolean has(Privilege privilege, String id) {
    return lacking(id, privilege.bit()) == 0;
  }

  public boolean isMemberOf(String role) {
    return isSuperuser() || roles.contains(role);
  }

  /** Returns these rights, and those to read, write and call everything. */
  public Rights usingAll() {
    return new Rights(general, roles, objects, true);
  }

  /**
   * Returns the rights of an owner as its code has them. No caller becomes a superuser through
   * code, because whoever has CREATE can replace it.
   */
  public Rights lentTo(Rights caller) {
    return isSuperuser() && !caller.isSuperuser()
        ? new Rights(Privilege.CREATE.bit(), roles, objects, usesAll)
        : this;
  }
}
