package dev.lockstep.importer.rights;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/** Finds the roles that a dump names, and creates the missing ones where the user may. */
final class ImportedRoles {
  /** PostgreSQL's first superuser. Without such a role, the importing user takes its place. */
  static final String SUPERUSER = "postgres";

  private final TargetRights target;
  private final Attempt attempt;
  private final ImportReport report;
  private final Set<String> created = new HashSet<>();
  private final Set<String> missing = new HashSet<>();

  ImportedRoles(TargetRights target, Attempt attempt, ImportReport report) {
    this.target = target;
    this.attempt = attempt;
    this.report = report;
  }

  /** Whether a name means the importing user, which need not be a role of this database. */
  boolean isImporter(String role) {
    return role.equals(target.user())
        || role.matches("current_user|current_role|session_user")
        || (role.equals(SUPERUSER) && !exists(role));
  }

  /** Whether the database has a role, or has got it from this import. */
  boolean exists(String role) {
    return role.equals(AccessTable.EVERYBODY)
        || target.listed().roles().containsKey(role)
        || isNew(role);
  }

  boolean isNew(String role) {
    return created.contains(role);
  }

  /** Creates a role if it is missing. Returns whether it exists then. */
  boolean provide(String role) throws SQLException {
    if (exists(role) || isImporter(role) || missing.contains(role)) {
      return exists(role);
    } else if (role.startsWith("pg_")) {
      missing.add(role);
      report.notCopied("the rights of PostgreSQL's role " + role);
      return false;
    }
    Attempt.Refusal refusal = attempt.run("CREATE ROLE " + SqlNames.quoted(role));
    if (refusal == null) {
      created.add(role);
      report.changed(
          "new roles, which cannot log in until ALTER ROLE name LOGIN PASSWORD '…'", role);
    } else {
      missing.add(role);
      report.notCopied(
          "the role %s and its rights: %s; what it owned belongs to %s"
              .formatted(role, refusal.message(), target.user()));
    }
    return refusal == null;
  }
}
