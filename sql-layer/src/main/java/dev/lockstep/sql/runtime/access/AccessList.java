package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.stored.AccessTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The roles, owners and grants of a database at one moment. Thread-safe. */
public final class AccessList {

  private final List<AccessRow> rows;
  private final Map<String, List<AccessRow>> byGrantee = new HashMap<>();
  private final Set<String> roles = new HashSet<>();
  private final Map<String, String> owners = new HashMap<>();
  private final Set<String> withAllRights = new HashSet<>();

  /** Filled on demand, because there may be many roles. */
  private final Map<String, Rights> rights = new ConcurrentHashMap<>();

  private final boolean hasLimitedOwners;

  public AccessList(List<AccessRow> rows) {
    this.rows = List.copyOf(rows);
    for (AccessRow row : rows) {
      byGrantee.computeIfAbsent(row.grantee(), _ -> new ArrayList<>()).add(row);
      if (row.kind().equals(AccessRow.USER)) {
        roles.add(row.grantee());
      } else if (row.isOwnership()) {
        owners.put(row.object(), row.grantee());
      }
      if (row.kind().equals(AccessRow.ON_OBJECT) && Privilege.ALL_RIGHTS.in(row.rights())) {
        withAllRights.add(row.object());
      }
    }
    this.hasLimitedOwners =
        owners.values().stream()
            .distinct()
            .map(this::rightsOf)
            .anyMatch(owner -> owner != null && owner.isLimited());
  }

  /** Reads what a connection sees. Rights of an older format appear as they will be migrated. */
  public static AccessList read(Connection connection) throws SQLException {
    return new AccessList(RightsMigration.present(AccessRow.readAll(connection), connection));
  }

  public List<AccessRow> rows() {
    return rows;
  }

  /** Returns the rights of a role and of all roles that it has, or null if there is none. */
  public @Nullable Rights rightsOf(String role) {
    return roles.contains(role) ? rights.computeIfAbsent(role, this::collect) : null;
  }

  /** Returns what everybody may do. */
  public Rights rightsOfEverybody() {
    return rights.computeIfAbsent(AccessTable.EVERYBODY, this::collect);
  }

  private Rights collect(String role) {
    Set<String> held = new HashSet<>(List.of(role, AccessTable.EVERYBODY));
    Deque<String> open = new ArrayDeque<>(held);
    int general = 0;
    Map<String, Integer> objects = new HashMap<>();
    while (!open.isEmpty()) {
      for (AccessRow row : byGrantee.getOrDefault(open.pop(), List.of())) {
        switch (row.kind()) {
          case AccessRow.USER, AccessRow.ON_ALL -> general |= row.rights();
          case AccessRow.ON_OBJECT -> objects.merge(row.object(), row.rights(), (a, b) -> a | b);
          case AccessRow.MEMBER -> {
            if (held.add(row.object())) {
              open.push(row.object());
            }
          }
          default -> {}
        }
      }
    }
    return new Rights(general, held, objects, false);
  }

  /** Whether there is such an object, of a kind that has an owner. */
  public boolean knows(String id) {
    return owners.containsKey(id);
  }

  /** Returns a role, or {@link AccessRow#BUILT_IN_OWNER}. */
  public String ownerOf(String id) {
    return owners.getOrDefault(id, AccessRow.BUILT_IN_OWNER);
  }

  /** Whether an object has the mark {@link Privilege#ALL_RIGHTS}. */
  public boolean keepsAllRights(String id) {
    return withAllRights.contains(id);
  }

  /** Whether a view or a definer may lack a right, whoever uses it. */
  public boolean hasLimitedOwners() {
    return hasLimitedOwners;
  }
}
