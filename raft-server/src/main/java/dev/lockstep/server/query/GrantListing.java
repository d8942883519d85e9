package dev.lockstep.server.query;

import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Words the rows of {@code lockstep.grants}. */
final class GrantListing {

  record Line(String grantee, String object, int rights) {}

  private GrantListing() {}

  /** Of the built-in owner, which is no role, it lists only the marks on routines and triggers. */
  static List<Line> of(AccessList access) {
    Map<List<String>, Integer> rights = new LinkedHashMap<>();
    for (AccessRow row : access.rows()) {
      if (row.rights() != 0 && !row.kind().equals(AccessRow.USER) && !row.grantee().isEmpty()) {
        rights.merge(List.of(row.grantee(), objectOf(row)), row.rights(), (a, b) -> a | b);
      } else if (isMarkOfCode(row)) {
        rights.put(List.of("pg_database_owner", objectOf(row)), Privilege.ALL_RIGHTS.bit());
      }
    }
    return rights.entrySet().stream()
        .map(each -> new Line(each.getKey().getFirst(), each.getKey().getLast(), each.getValue()))
        .toList();
  }

  private static boolean isMarkOfCode(AccessRow row) {
    return Privilege.ALL_RIGHTS.in(row.rights())
        && Securable.kindOf(row.object()) != Securable.Kind.TABLE;
  }

  private static String objectOf(AccessRow row) {
    String schema = row.object().isEmpty() ? "" : " IN SCHEMA " + row.object();
    return switch (row.kind()) {
      case AccessRow.ON_OBJECT -> Securable.inGrants(row.object());
      case AccessRow.LOST -> "LOST IN UPGRADE: " + Securable.inGrants(row.object());
      case AccessRow.ON_ALL, AccessRow.ON_ALL_IN_SCHEMA -> "ALL TABLES" + schema;
      default -> {
        String[] parts =
            row.kind().substring(AccessRow.DEFAULTS.length()).split(AccessRow.FOR_ROLE, 2);
        yield "NEW "
            + SqlNames.upper(parts[0])
            + schema
            + (parts.length > 1 ? " FOR ROLE " + parts[1] : "");
      }
    };
  }
}
