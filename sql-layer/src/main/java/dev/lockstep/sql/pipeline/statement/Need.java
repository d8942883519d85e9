package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Rights;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.util.List;
import java.util.Objects;

/** One condition on the rights of an {@link Actor}. Objects are named by their ids. */
public sealed interface Need {

  /** Returns the error if the condition does not hold, and else null. */
  String denial(Rights rights, AccessList access);

  /** SUPERUSER, or the CREATE that names no object. */
  record General(Privilege privilege) implements Need {
    @Override
    public String denial(Rights rights, AccessList access) {
      if (privilege == Privilege.SUPERUSER) {
        return rights.isSuperuser() ? null : "only an administrator may do this";
      }
      return rights.isLimited() ? "the privilege CREATE is needed, as in GRANT CREATE TO" : null;
    }
  }

  /** Privileges on an object, which may include {@link Privilege#OWNER}. */
  record OnObject(String id, int privileges) implements Need {
    @Override
    public String denial(Rights rights, AccessList access) {
      int lacking = rights.lacking(id, privileges);
      if (lacking == 0) {
        return null;
      }
      String object = Securable.describe(id);
      if (Privilege.OWNER.in(lacking)) {
        return "must be owner of " + object;
      }
      return "permission denied for %s: %s is needed"
          .formatted(
              Privilege.USAGE.in(lacking) ? object.replaceFirst("^table", "sequence") : object,
              Privilege.describe(lacking));
    }
  }

  /** SELECT on a view whose query the statement has itself, and needs its own rights for. */
  record ToSelectAlone(String id) implements Need {
    @Override
    public String denial(Rights rights, AccessList access) {
      return new OnObject(id, Privilege.SELECT.bit()).denial(rights, access);
    }
  }

  /** The owner of an object may drop it, and so may the owner of its schema. */
  record ToDrop(String id) implements Need {
    @Override
    public String denial(Rights rights, AccessList access) {
      return rights.has(Privilege.OWNER, Securable.idOfSchema(Securable.schemaOf(id)))
          ? null
          : new OnObject(id, Privilege.OWNER.bit()).denial(rights, access);
    }
  }

  /** To act for a role, one must be its member. CREATE allows that for every role. */
  record Membership(String role) implements Need {
    @Override
    public String denial(Rights rights, AccessList access) {
      return !rights.isLimited() || rights.isMemberOf(role) || access.rightsOf(role) == null
          ? null
          : "must be member of role \"" + role + "\"";
    }
  }

  /** A limited user can give an object only to a role that could have created it in a schema. */
  record ToGive(String role, String schemaId) implements Need {
    @Override
    public String denial(Rights rights, AccessList access) {
      Rights receiver = access.rightsOf(role);
      return receiver == null || !rights.isLimited()
          ? null
          : new OnObject(schemaId, Privilege.CREATE.bit()).denial(receiver, access);
    }
  }

  /** As in PostgreSQL, reassigning routines and schemas needs what OWNER TO needs for them. */
  record ToReassign(String from, String to) implements Need {
    @Override
    public String denial(Rights rights, AccessList access) {
      if (from.equals(to) || !rights.isLimited()) {
        return null;
      }
      return access.rows().stream()
          .filter(row -> row.isOwnership() && row.grantee().equals(from))
          .map(row -> denialFor(row.object(), rights, access))
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
    }

    private String denialFor(String id, Rights rights, AccessList access) {
      if (id.equals(Securable.DATABASE)) {
        return new General(Privilege.SUPERUSER).denial(rights, access);
      } else if (Securable.kindOf(id) == Securable.Kind.SCHEMA) {
        return new OnObject(Securable.DATABASE, Privilege.CREATE.bit()).denial(rights, access);
      }
      String schema = Securable.idOfSchema(Securable.schemaOf(id));
      boolean getsSchemaToo = access.ownerOf(schema).equals(from);
      return Securable.kindOf(id) != Securable.Kind.ROUTINE || getsSchemaToo
          ? null
          : new ToGive(to, schema).denial(rights, access);
    }
  }

  /** A grant that names a feed opens it. One on all tables does so only with the feed's tables. */
  record ToFollow(String feed, List<String> tables) implements Need {
    @Override
    public String denial(Rights rights, AccessList access) {
      boolean mayFollow =
          rights.has(Privilege.SELECT, feed)
              || (rights.has(Privilege.FOLLOW, feed)
                  && tables.stream().allMatch(table -> mayRead(rights, table)));
      return mayFollow
          ? null
          : "permission denied for feed %s: SELECT is needed"
              .formatted(QualifiedName.inMessage(feed));
    }

    private static boolean mayRead(Rights rights, String table) {
      return rights.has(Privilege.SELECT, table)
          && rights.has(Privilege.USAGE, Securable.idOfSchema(Securable.schemaOf(table)));
    }
  }
}
