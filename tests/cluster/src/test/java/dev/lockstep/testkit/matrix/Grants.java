package dev.lockstep.testkit.matrix;

import static dev.lockstep.testkit.matrix.Catalog.ROLE;
import static dev.lockstep.testkit.matrix.Catalog.SCHEMA;
import static dev.lockstep.testkit.matrix.Catalog.SEQUENCE;

import dev.lockstep.testkit.matrix.Catalog.Entry;

/** Generates statements on roles, privileges and owners. */
final class Grants {
  private Grants() {}

  static String createRole(Choices c) {
    return "CREATE ROLE " + ROLE + c.number() + c.maybe(30, " IN ROLE " + c.role());
  }

  static String alterRole(Choices c) {
    return "ALTER ROLE " + Choices.GUEST + c.oneOf(" LOGIN", " NOLOGIN");
  }

  static String dropRole(Choices c) {
    return "DROP ROLE " + c.name(ROLE);
  }

  /** Memberships have no cycles, because a role is granted only to users and to younger roles. */
  static String membership(Choices c) {
    Entry role = c.any(ROLE);
    String member =
        c.chance(20)
            ? c.any(ROLE, other -> other.rank() > role.rank()).name()
            : c.chance(15) ? Choices.GUEST : c.oneOf(Choices.USERS);
    return change(c, role.name(), member);
  }

  static String onDatabase(Choices c) {
    String on = " ON DATABASE " + PostgresDatabase.NAME;
    return c.chance(50)
        ? change(c, "CREATE" + on, c.grantees())
        : change(c, "CONNECT" + on, c.oneOf("PUBLIC", Choices.GUEST, c.name(ROLE)));
  }

  static String onSchema(Choices c) {
    return change(c, privilegesOn(c, "SCHEMA") + " ON SCHEMA " + c.schema(), c.grantees());
  }

  static String onTable(Choices c) {
    String tables = c.name(Uses.READABLE) + c.maybe(20, ", " + c.name(Uses.READABLE));
    return change(
        c, privilegesOn(c, "TABLE") + " ON " + c.maybe(30, "TABLE ") + tables, c.grantees());
  }

  static String onSequence(Choices c) {
    return change(
        c, privilegesOn(c, "SEQUENCE") + " ON SEQUENCE " + c.name(SEQUENCE), c.grantees());
  }

  static String onRoutine(Choices c) {
    Entry routine = c.any(Definitions.ROUTINES);
    String on = c.oneOf(routine.keyword(), "ROUTINE") + " " + c.signatureOf(routine);
    return c.chance(35)
        ? "REVOKE EXECUTE ON " + on + " FROM PUBLIC"
        : change(c, privilegesOn(c, "ROUTINE") + " ON " + on, c.grantees());
  }

  static String onAll(Choices c) {
    String sort = c.oneOf("TABLE", "TABLE", "SEQUENCE", "FUNCTION", "PROCEDURE", "ROUTINE");
    String what = "%s ON ALL %sS IN SCHEMA %s".formatted(privilegesOn(c, sort), sort, c.schema());
    return change(c, what, c.grantees());
  }

  static String byDefault(Choices c) {
    String sort = c.oneOf("TABLE", "TABLE", "TABLE", "SEQUENCE", "FUNCTION", "SCHEMA");
    String scope = sort.equals("SCHEMA") || c.chance(50) ? "" : " IN SCHEMA " + c.schema();
    String creator = c.chance(20) ? Step.SUPERUSER : c.role();
    String grantees = sort.equals("FUNCTION") ? c.role() : c.grantees();
    return "ALTER DEFAULT PRIVILEGES FOR ROLE %s%s %s"
        .formatted(
            creator, scope, change(c, privilegesOn(c, sort) + " ON " + sort + "S", grantees));
  }

  static String ownerTo(Choices c) {
    Entry object = c.any(Definitions.MOVABLE + SCHEMA);
    String owner = c.chance(10) ? Step.SUPERUSER : c.role();
    if (owner.equals(object.owner())) {
      throw new Choices.NoSuchObject();
    }
    return "ALTER %s %s OWNER TO %s".formatted(object.keyword(), c.signatureOf(object), owner);
  }

  static String reassignOwned(Choices c) {
    return "REASSIGN OWNED BY " + c.role() + " TO " + c.role();
  }

  private static String change(Choices c, String what, String grantees) {
    return c.chance(60)
        ? "GRANT " + what + " TO " + grantees
        : "REVOKE " + what + " FROM " + grantees + c.maybe(10, " CASCADE");
  }

  static String privilegesOn(Choices c, String sort) {
    String[] all =
        switch (sort) {
          case "TABLE" ->
              "SELECT SELECT SELECT INSERT UPDATE DELETE TRUNCATE REFERENCES TRIGGER"
                  .split(" ", -1);
          case "SEQUENCE" -> "USAGE SELECT UPDATE".split(" ", -1);
          case "SCHEMA" -> "USAGE USAGE CREATE".split(" ", -1);
          default -> "EXECUTE".split(" ", -1);
        };
    return c.chance(15)
        ? c.oneOf("ALL", "ALL PRIVILEGES")
        : c.oneOf(all) + c.maybe(all.length > 1 ? 40 : 0, ", " + c.oneOf(all));
  }
}
