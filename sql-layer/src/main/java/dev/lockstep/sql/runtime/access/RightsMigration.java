package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DefaultPrivileges;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the rights of formats up to 6, in which they belonged to names and nothing had an owner.
 * Each role keeps what it had on the objects that exist. This is part of the log format.
 */
public final class RightsMigration {

  private final Map<String, Securable> objects;
  private final List<AccessRow> removed = new ArrayList<>();
  private final List<AccessRow> added = new ArrayList<>();

  private RightsMigration(List<AccessRow> rows, Connection connection) throws SQLException {
    this.objects = Securable.allIn(connection);
    objects.values().forEach(this::adopt);
    rows.forEach(this::convert);
  }

  private static boolean isDue(List<AccessRow> rows) {
    return rows.stream().anyMatch(row -> !row.grantee().isEmpty())
        && rows.stream().noneMatch(AccessRow::isOwnership);
  }

  /** Converts the stored rights, unless that is done. Returns whether it has written. */
  public static boolean run(Connection connection) throws SQLException {
    List<AccessRow> rows = AccessRow.readAll(connection);
    if (!isDue(rows)) {
      return false;
    }
    RightsMigration migration = new RightsMigration(rows, connection);
    AccessRow.deleteAll(migration.removed, connection);
    AccessRow.addAll(migration.added, connection);
    return true;
  }

  /** Returns stored rows as {@link #run} would leave them, except that keys may repeat. */
  static List<AccessRow> present(List<AccessRow> rows, Connection connection) throws SQLException {
    if (!isDue(rows)) {
      return rows;
    }
    RightsMigration migration = new RightsMigration(rows, connection);
    List<AccessRow> result = new ArrayList<>(rows);
    result.removeIf(Set.copyOf(migration.removed)::contains);
    result.addAll(migration.added);
    return result;
  }

  private void adopt(Securable object) {
    String id = object.id();
    if (object.kind().hasOwner()) {
      added.add(Ownership.ownership(object, AccessRow.BUILT_IN_OWNER));
    }
    switch (object.kind()) {
      case TABLE, ROUTINE, TRIGGER ->
          added.add(AccessRow.on(id, AccessRow.BUILT_IN_OWNER, Privilege.ALL_RIGHTS.bit()));
      case SCHEMA -> added.add(AccessRow.on(id, AccessTable.EVERYBODY, Privilege.USAGE.bit()));
      case DATABASE -> added.add(AccessRow.on(id, AccessTable.EVERYBODY, Privilege.CONNECT.bit()));
      default -> {}
    }
  }

  private void convert(AccessRow row) {
    if (!Ownership.hasObject(row, objects)) {
      removed.add(row);
      lose(row.grantee(), row.object(), row.rights());
    } else if (row.kind().equals(AccessRow.ON_OBJECT)
        || row.kind().equals(DefaultPrivileges.ON_TABLES)) {
      if (Privilege.DELETE.in(row.rights())) {
        added.add(
            new AccessRow(row.grantee(), row.kind(), row.object(), Privilege.TRUNCATE.bit(), null));
      }
    } else if (row.coversNewObjects()) {
      objects.values().forEach(object -> expand(row, object));
    }
  }

  private void expand(AccessRow row, Securable object) {
    int rights = row.rightsAsOneOfAll(object);
    if (rights != 0) {
      added.add(AccessRow.on(object.id(), row.grantee(), rights));
    } else if (object.kind() == Securable.Kind.INTERNAL
        && row.kind().equals(AccessRow.ON_ALL)
        && !Privilege.CREATE.in(row.rights())) {
      lose(row.grantee(), object.id(), row.rights() & Privilege.ON_ROWS);
    }
  }

  private void lose(String grantee, String id, int rights) {
    if (rights != 0) {
      added.add(new AccessRow(grantee, AccessRow.LOST, id, rights, null));
    }
  }
}
