package dev.lockstep.server.query;

import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Words the rows of {@code lockstep.grants}. */
final class GrantListing {

  record Line(String grantee, String object, int rights) {}

  private GrantListing() {}

  /** Leaves out the rights of the built-in owner, which is no role. */
  static List<Line> of(AccessList access) {
    Map<List<String>, Integer> rights = new LinkedHashMap<>();
    for (AccessRow row : access.rows()) {
      if (row.rights() != 0 && !row.kind().equals(AccessRow.USER) && !row.grantee().isEmpty()) {
        rights.merge(List.of(row.grantee(), objectOf(row)), row.rights(), (a, b) -> a | b);
      }
    }
    return rights.entrySet().stream()
        .map(each -> new Line(each.getKey().getFirst(), each.getKey().getLast(), each.getValue()))
        .toList();
  }

  private static String objectOf(AccessRow row) {
    String schema = row.object().isEmpty() ? "" : " IN SCHEMA " + row.object();
    return switch (row.kind()) {
      case AccessRow.ON_OBJECT -> nameOf(row.object());
      case AccessRow.LOST -> "LOST IN UPGRADE: " + nameOf(row.object());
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

  private static String nameOf(String id) {
    Securable.Kind kind = Securable.kindOf(id);
    return switch (kind) {
      case DATABASE -> "DATABASE";
      case TABLE -> QualifiedName.inGrants(id);
      default -> kind + " " + QualifiedName.inMessage(Securable.nameOf(id));
    };
  }
}
