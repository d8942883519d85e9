package dev.lockstep.sql.runtime.access;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives the roles that outlast a restore their rights on the objects of the backup. */
public final class RestoredRights {

  private RestoredRights() {}

  /**
   * Each role keeps what it has on an object of the same id, and gets its default privileges on the
   * others. An owner in the backup stays the owner.
   *
   * @param kept the grantees that the backup does not know
   */
  public static void merge(Connection running, Connection restored, Set<String> kept)
      throws SQLException {
    List<AccessRow> rows = AccessRow.readAll(running);
    if (rows.stream().noneMatch(AccessRow::isOwnership) && !Ownership.isKept(restored)) {
      return;
    }
    Map<String, Securable> before = Securable.allIn(running);
    Set<String> owned =
        AccessRow.readAll(restored).stream()
            .filter(AccessRow::isOwnership)
            .map(AccessRow::object)
            .collect(Collectors.toSet());
    List<AccessRow> added = new ArrayList<>();
    List<AccessRow> defaults = new ArrayList<>();
    for (AccessRow row : rows) {
      boolean isKept = kept.contains(row.grantee()) && !row.grantee().isEmpty();
      if (row.coversNewObjects() && isKept) {
        defaults.add(row);
      } else if (row.kind().equals(AccessRow.ON_OBJECT) && owned.isEmpty()) {
        added.add(row);
      } else if (row.kind().equals(AccessRow.ON_OBJECT) && isKept) {
        int taken = owned.contains(row.object()) ? Privilege.OWNER.bit() : 0;
        added.add(AccessRow.on(row.object(), row.grantee(), row.rights() & ~taken));
      }
    }
    for (Securable object : Securable.allIn(restored).values()) {
      if (!before.containsKey(object.id())) {
        added.addAll(Ownership.defaultRights(object, AccessRow.BUILT_IN_OWNER, defaults));
      }
    }
    AccessRow.addAll(added, restored);
    Ownership.settle(restored, AccessRow.BUILT_IN_OWNER);
  }
}
