package dev.lockstep.server.query;

import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.Rights;
import dev.lockstep.sql.runtime.error.SqlState;

/** Who a client has logged in as, and which roles it may take. Thread-safe. */
record SessionUser(ServedDatabase database, Caller caller) {

  /** The value of {@code current_user} in a database without logins. */
  private static final String ANONYMOUS = "anonymous";

  String name() {
    return caller.kind() == Caller.Kind.ANYBODY ? ANONYMOUS : caller.user();
  }

  /** Whether the client is one of this database's own users. */
  boolean isLocal() {
    return caller.kind() == Caller.Kind.USER;
  }

  /** Returns the committed roles and rights. Each change yields a new instance. */
  AccessList access() {
    return database.replica().users().access();
  }

  /** Returns the client's current rights, or null if it must log in again. */
  Rights rights() {
    return switch (caller.kind()) {
      case NODE -> Rights.ALL;
      case ANYBODY -> database.loginRequired() ? null : Rights.ALL;
      case USER -> rightsIn(database.replica().users());
      case CLUSTER_ADMINISTRATOR -> {
        Rights rights = rightsIn(database.first().users().orElse(Users.NONE));
        yield rights != null && rights.isSuperuser() ? Rights.ALL : null;
      }
    };
  }

  /** Returns null if the client's user was dropped, even if another user has its name now. */
  private Rights rightsIn(Users users) {
    return users.idOf(caller.user()).equals(caller.userId()) ? users.rightsOf(caller.user()) : null;
  }

  /** Like {@link #rights()}, as a transaction or a snapshot sees them. */
  Rights rights(AccessList access) throws RefusedException {
    Rights present = rights();
    Rights rights = present != null && isLocal() ? access.rightsOf(caller.user()) : present;
    if (rights == null) {
      throw refused(SqlState.INVALID_AUTHORIZATION, "log in first");
    }
    return rights;
  }

  /** Returns the role that SET ROLE has chosen in a session, or null. */
  String roleIn(SessionSettings session) {
    String role = session.get(SessionSettings.ROLE);
    return role == null || role.equals("none") || role.equals(name()) ? null : role;
  }

  /** Returns the rights of a role, or throws unless the client may take it. */
  Rights rightsAs(String role, AccessList access) throws RefusedException {
    Rights rights = access.rightsOf(role);
    if (rights == null) {
      throw refused(SqlState.INVALID_PARAMETER_VALUE, "role \"" + role + "\" does not exist");
    } else if (!rights(access).isMemberOf(role)) {
      throw refused(
          SqlState.INSUFFICIENT_PRIVILEGE, "permission denied to set role \"" + role + "\"");
    } else if (database.replica().format() < FirstFormat.OWNERS) {
      // After a failover, an older node would ignore the role.
      throw Permissions.lacksFormat("SET ROLE", FirstFormat.OWNERS);
    }
    return rights;
  }

  private static RefusedException refused(SqlState state, String message) {
    return new RefusedException(Failures.statement(state, message));
  }
}
