package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;

/**
 * Who sees a row of {@code information_schema}: the owner of its object, and whoever has one of
 * some privileges on that.
 */
enum Visibility {
  OWNERS(0),

  /** Constraints and triggers do not concern a reader. */
  WRITERS(Securable.Kind.TABLE.privileges() & ~Privilege.SELECT.bit()),

  /** For the privileges that PostgreSQL can also grant on a column. */
  USERS_OF_COLUMNS(PrivilegeFunctions.ON_COLUMNS),

  ALL_USERS(
      Securable.Kind.TABLE.privileges()
          | Privilege.maskOf(Privilege.USAGE, Privilege.CREATE, Privilege.EXECUTE));

  private final int privileges;

  Visibility(int privileges) {
    this.privileges = privileges;
  }

  /** Returns the condition for the current user, given the SQL for an object's key. */
  String sql(String object) {
    return PrivilegeFunctions.allows(
        PrivilegeFunctions.SELF, object, String.valueOf(privileges | Privilege.OWNER.bit()));
  }
}
