package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.function.RolesFunction;
import dev.lockstep.sql.runtime.stored.NameNumbers;
import dev.lockstep.sql.runtime.stored.RoleList;

/**
 * The views about users. These are no part of the schema, so a query reads the {@link RoleList}
 * when it runs. Their OIDs are numbers for every client.
 */
final class RoleViews {
  private static final String ROLES =
      "json_each(json_insert(%s(), '$.roles[#]', json_array(%s, '%s', 0, 0)), '$.roles')"
          .formatted(RolesFunction.NAME, Oid.OWNER.number(), Oid.OWNER.name());

  private static final String MEMBERS = "json_each(" + RolesFunction.NAME + "(), '$.members')";

  private static final String NUMBER = field(0);
  private static final String NAME = field(1);
  private static final String IS_SUPERUSER = field(2);
  private static final String CAN_LOG_IN = field(3);

  private RoleViews() {}

  /** Returns the SQL for an element of the array that {@code json_each} has in its row. */
  static String field(int index) {
    return "json_extract(value, '$[" + index + "]')";
  }

  static View<?> roles() {
    return View.over(ROLES)
        .computed("rolname", "TEXT", role -> NAME)
        .computed("rolsuper", "BOOLEAN", role -> IS_SUPERUSER)
        .always(true, "rolinherit")
        .computed("rolcreaterole", "BOOLEAN", role -> IS_SUPERUSER)
        .computed("rolcreatedb", "BOOLEAN", role -> IS_SUPERUSER)
        .computed("rolcanlogin", "BOOLEAN", role -> CAN_LOG_IN)
        .always(false, "rolreplication")
        .always(-1, "rolconnlimit")
        .nulls("TEXT", "rolpassword")
        .nulls("TIMESTAMPTZ", "rolvaliduntil")
        .always(false, "rolbypassrls")
        .nulls("TEXT[]", "rolconfig")
        .computed("oid", "BIGINT", role -> NUMBER);
  }

  static View<?> users() {
    return View.over(ROLES + " WHERE " + CAN_LOG_IN + " = 1")
        .computed("usename", "TEXT", user -> NAME)
        .computed("usesysid", "BIGINT", user -> NUMBER)
        .computed("usecreatedb", "BOOLEAN", user -> IS_SUPERUSER)
        .computed("usesuper", "BOOLEAN", user -> IS_SUPERUSER)
        .always(false, "userepl", "usebypassrls")
        .nulls("TEXT", "passwd")
        .nulls("TIMESTAMPTZ", "valuntil")
        .nulls("TEXT[]", "useconfig");
  }

  static View<?> members() {
    return View.over(MEMBERS)
        .computed("roleid", "BIGINT", member -> field(0))
        .computed("member", "BIGINT", member -> field(1))
        .computed("grantor", "BIGINT", member -> String.valueOf(Oid.OWNER.number()))
        .always(false, "admin_option");
  }

  static View<?> enabled() {
    return View.over(ROLES + " WHERE " + isEnabled(NAME))
        .computed("role_name", "TEXT", role -> NAME);
  }

  /** Lists the memberships of the current user's roles. */
  static View<?> applicable() {
    String members =
        "(SELECT %s AS lockstep_role, %s AS lockstep_member FROM %s) WHERE %s"
            .formatted(field(0), field(1), MEMBERS, isEnabled("lockstep_member"));
    return View.over(members)
        .computed("grantee", "TEXT", member -> find("lockstep_member"))
        .computed("role_name", "TEXT", member -> find("lockstep_role"))
        .always("NO", "is_grantable");
  }

  private static String isEnabled(String role) {
    return PrivilegeFunctions.hasRole(PrivilegeFunctions.SELF, role, "'USAGE'");
  }

  /** Returns the OID that a role of this name has, if it exists. */
  static Oid oidOf(String role) {
    return role.equals(Oid.OWNER.name())
        ? Oid.OWNER
        : new Oid(NameNumbers.ROLE.of(role), Sequence.spelled(role));
  }

  /**
   * Returns the SQL for the name of the role that has a name or a number, which is NULL if there is
   * none. The subquery's columns have names that cannot hide those in the key.
   */
  static String find(String key) {
    return ("(SELECT max(lockstep_name) FROM (SELECT CAST(%s AS TEXT) AS lockstep_name, CAST(%s AS"
            + " TEXT) AS lockstep_number FROM %s) WHERE CAST(%s AS TEXT) IN (lockstep_name,"
            + " lockstep_number))")
        .formatted(NAME, NUMBER, ROLES, key);
  }
}
