package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A row of {@code pg_default_acl}.
 *
 * @param creator the built-in owner, if the row covers every creator
 * @param schema empty for all schemas
 * @param type PostgreSQL's letter for the kind of object
 */
public record DefaultAcl(String creator, String schema, String type, List<AclItem> items) {

  /** The kinds of object that have default privileges. */
  private enum Target {
    TABLES("r", Securable.Kind.TABLE),
    SEQUENCES("S", Securable.Kind.SEQUENCE),
    ROUTINES("f", Securable.Kind.ROUTINE),
    SCHEMAS("n", Securable.Kind.SCHEMA);

    private final String letter;
    private final Securable.Kind kind;

    Target(String letter, Securable.Kind kind) {
      this.letter = letter;
      this.kind = kind;
    }
  }

  private record Scope(String creator, String schema, Target target) {}

  static List<DefaultAcl> allIn(AccessList access) {
    Map<Scope, Map<String, Integer>> all = new LinkedHashMap<>();
    for (AccessRow row : access.rows().stream().filter(AccessRow::coversNewObjects).toList()) {
      for (Target target : Target.values()) {
        int rights = rightsOn(target.kind, row);
        if (rights != 0) {
          all.computeIfAbsent(scopeOf(row, target), DefaultAcl::implied)
              .merge(row.grantee(), rights, (a, b) -> a | b);
        }
      }
    }
    List<DefaultAcl> lists = new ArrayList<>();
    all.forEach((scope, held) -> {
      List<AclItem> items = new ArrayList<>();
      held.forEach((grantee, rights) -> items.add(new AclItem(grantee, rights, scope.creator)));
      lists.add(new DefaultAcl(scope.creator, scope.schema, scope.target.letter, items));
    });
    return lists;
  }

  private static int rightsOn(Securable.Kind kind, AccessRow row) {
    if (!row.kind().startsWith(AccessRow.DEFAULTS)) {
      return AccessRow.shareOfAll(kind, row.rights());
    }
    String forAll = AccessRow.defaultsKind(kind);
    return row.kind().equals(forAll) || row.kind().startsWith(forAll + AccessRow.FOR_ROLE)
        ? kind.shareOf(row.rights())
        : 0;
  }

  private static Scope scopeOf(AccessRow row, Target target) {
    String[] parts = row.kind().split(AccessRow.FOR_ROLE, 2);
    return new Scope(
        parts.length == 1 ? AccessRow.BUILT_IN_OWNER : parts[1],
        row.kind().equals(AccessRow.ON_ALL) ? QualifiedName.PUBLIC : row.object(),
        target);
  }

  /** In PostgreSQL, a row for all schemas replaces the usual rights, and so it lists them too. */
  private static Map<String, Integer> implied(Scope scope) {
    Map<String, Integer> held = new LinkedHashMap<>();
    if (scope.schema.isEmpty()) {
      if (scope.target == Target.ROUTINES) {
        held.put(AccessTable.EVERYBODY, Privilege.EXECUTE.bit());
      }
      held.put(scope.creator, scope.target.kind.privileges());
    }
    return held;
  }
}
