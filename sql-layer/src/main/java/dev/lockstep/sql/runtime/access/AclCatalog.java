package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers the catalog's questions about an {@link AccessList}. Not thread-safe. */
public final class AclCatalog {

  private final AccessList access;
  private final Map<Long, String> rolesByOid = new HashMap<>();

  /** Null until a list is asked for. */
  private @Nullable Map<String, List<AccessRow>> grantsById;

  public AclCatalog(AccessList access) {
    this.access = access;
    rolesByOid.put(AclItem.BUILT_IN_OID, AccessRow.BUILT_IN_OWNER);
    for (AccessRow row : access.rows()) {
      if (row.kind().equals(AccessRow.USER)) {
        rolesByOid.put(AclItem.oidOf(row.grantee()), row.grantee());
      }
    }
  }

  public String ownerOf(AclObject object) {
    return access.ownerOf(object.id());
  }

  public List<AclItem> aclOf(AclObject object) {
    if (grantsById == null) {
      Map<String, List<AccessRow>> grants = new HashMap<>();
      for (AccessRow row : access.rows()) {
        if (row.kind().equals(AccessRow.ON_OBJECT)) {
          grants.computeIfAbsent(row.object(), _ -> new ArrayList<>()).add(row);
        }
      }
      grantsById = grants;
    }
    return object.acl(ownerOf(object), grantsById.getOrDefault(object.id(), List.of()));
  }

  public List<DefaultAcl> defaultAcls() {
    return DefaultAcl.allIn(access);
  }

  /** Returns the role with an OID or a name, which a {@code regrole} may have quoted; or null. */
  public @Nullable String find(Object role) {
    if (role instanceof Long oid) {
      return rolesByOid.get(oid);
    }
    for (String name : List.of(role.toString(), AclItem.unquoted(role.toString()))) {
      if (name.equals(AclItem.BUILT_IN_NAME)) {
        return AccessRow.BUILT_IN_OWNER;
      } else if (name.equals(AccessTable.EVERYBODY) || access.rightsOf(name) != null) {
        return name;
      }
    }
    return null;
  }

  /**
   * Returns the rights of a role, given its name or its OID.
   *
   * @param client the session's user. If that is no role, it is an administrator of the cluster, or
   *     the database is open
   */
  public Rights rightsOf(Object role, Object client) throws InvalidValueException {
    String name = find(role);
    if (name != null) {
      return rightsOf(name);
    } else if (role instanceof Long) {
      return access.rightsOfEverybody();
    } else if (role.equals(client)) {
      return Rights.ALL;
    }
    throw unknown(role);
  }

  private Rights rightsOf(String role) {
    Rights rights = access.rightsOf(role);
    if (rights != null) {
      return rights;
    }
    Rights ofEverybody = access.rightsOfEverybody();
    return role.equals(AccessRow.BUILT_IN_OWNER) ? ofEverybody.usingAll() : ofEverybody;
  }

  /** Answers {@code pg_has_role}. Only a superuser can grant roles. */
  public boolean hasRole(Rights member, Object role, String privileges, Object client)
      throws InvalidValueException {
    String name = find(role);
    boolean isOfNoRole = role instanceof Long || role.equals(client);
    if (name == null ? !isOfNoRole : name.equals(AccessTable.EVERYBODY)) {
      throw unknown(role);
    }
    boolean has = false;
    for (String written : privileges.split(",", -1)) {
      String privilege = SqlNames.upper(written.strip());
      if (!privilege.matches("(MEMBER|USAGE)( WITH (ADMIN|GRANT) OPTION)?")) {
        throw AclItem.unrecognized(written);
      }
      has |=
          name == null || privilege.endsWith("OPTION") ? member.isSuperuser() : has(member, name);
    }
    return has;
  }

  /** Whoever has the CREATE that names no object can act for the built-in owner. */
  private static boolean has(Rights member, String role) {
    return role.equals(AccessRow.BUILT_IN_OWNER) ? !member.isLimited() : member.isMemberOf(role);
  }

  /**
   * Returns the items that {@code information_schema} shows to a role: all on its own objects, and
   * otherwise those for its roles.
   */
  public List<AclItem> aclSeenBy(Rights viewer, AclObject object, boolean withPublic) {
    boolean owns = viewer.has(Privilege.OWNER, object.id());
    return aclOf(object).stream()
        .filter(item -> owns || (item.isForEverybody() ? withPublic : has(viewer, item.grantee())))
        .toList();
  }

  /** Whether the holder of an item can grant it, which only an owner can. */
  public boolean isGrantable(AclItem item, AclObject object) {
    return item.grantee().equals(item.grantor())
        || rightsOf(item.grantee()).has(Privilege.OWNER, object.id());
  }

  private static InvalidValueException unknown(Object role) {
    return new InvalidValueException(
        SqlState.UNDEFINED_OBJECT.code(), "role \"" + role + "\" does not exist");
  }
}
