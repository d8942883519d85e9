package dev.lockstep.importer.rights;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.shared.ListedRights;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives what an import drops and creates again the owner and the rights that it had. Otherwise it
 * would lose its grants, and default privileges would open it to roles that it was closed to.
 */
public final class ReplacedObjects {
  private final TargetRights target;
  private final Connection connection;
  private final ImportReport report;

  /** The ids of the objects that the import has found, and has not dropped. */
  private final Set<String> untouched;

  private final Set<String> dropped = new TreeSet<>();

  /** Notes the objects that exist now. */
  public ReplacedObjects(TargetRights target, Connection connection, ImportReport report)
      throws SQLException {
    this.target = target;
    this.connection = connection;
    this.report = report;
    this.untouched = TargetRights.objectsIn(connection);
  }

  public Set<String> untouched() {
    return untouched;
  }

  /**
   * Notes what has been dropped since the last call, and restores the rights of what has come back.
   * Returns the statements that have run.
   */
  public List<String> update() throws SQLException {
    Attempt attempt = new Attempt(connection);
    if (untouched.isEmpty() && dropped.isEmpty()) {
      return attempt.accepted();
    }
    Set<String> present = TargetRights.objectsIn(connection);
    for (String id : dropped) {
      if (present.contains(id) && target.listed().hasOwners()) {
        restore(id, attempt);
      }
    }
    dropped.addAll(untouched);
    dropped.removeAll(present);
    untouched.retainAll(present);
    return attempt.accepted();
  }

  private void restore(String id, Attempt attempt) throws SQLException {
    Securable.Kind kind = Securable.kindOf(id);
    if (kind == Securable.Kind.ROUTINE) {
      // An id does not tell which routine of a name it has belonged to.
      report.changed(
          "these routines were replaced, and have lost their earlier owner and rights",
          QualifiedName.inMessage(Securable.nameOf(id)));
    } else if (kind.hasOwner()) {
      for (String sql : statementsFor(id, kind)) {
        Attempt.Refusal refusal = attempt.run(sql);
        if (refusal != null && !refusal.lacksObject()) {
          report.changed("replaced without " + sql, refusal.message());
        }
      }
    }
  }

  private List<String> statementsFor(String id, Securable.Kind kind) {
    QualifiedName name = QualifiedName.ofStored(Securable.nameOf(id));
    String object = kind + " " + (name.isInPublic() ? SqlNames.quoted(name.name()) : name.quoted());
    List<String> statements = new ArrayList<>();
    if (kind != Securable.Kind.TYPE) {
      target.listed().defaults().stream()
          .map(each -> "REVOKE ALL ON " + object + " FROM " + ListedRights.sql(each.grantee()))
          .distinct()
          .forEach(statements::add);
    }
    target
        .listed()
        .on(id)
        .forEach((grantee, held) -> {
          int rights = held & ~Privilege.maskOf(Privilege.OWNER, Privilege.FOLLOW);
          if (rights != 0) {
            statements.add(
                "GRANT %s ON %s TO %s"
                    .formatted(Privilege.describe(rights), object, ListedRights.sql(grantee)));
          }
        });
    statements.add("ALTER " + object + " OWNER TO " + SqlNames.quoted(target.listed().ownerOf(id)));
    return statements;
  }
}
