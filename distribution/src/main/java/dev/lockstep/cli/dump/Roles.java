package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.importer.shared.ListedRights.Role;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Writes the roles. One that the target lacks is created there without a login, and gets its
 * members. One that it has stays as it is, since it may have rights on much else.
 */
final class Roles {
  private Roles() {}

  static void write(Collection<Role> roles, boolean hasMembers, DumpWriter out) throws IOException {
    if (roles.isEmpty()) {
      return;
    }
    List<String> creations = new ArrayList<>();
    List<String> memberships = new ArrayList<>();
    for (Role role : roles) {
      String name = SqlNames.quoted(role.name());
      out.storedStatement(Audience.LOCKSTEP, "CREATE ROLE IF NOT EXISTS " + name);
      creations.add(ifMissing(role.name(), "CREATE ROLE " + name));
    }
    for (Role role : hasMembers ? roles : List.<Role>of()) {
      for (String group : role.groups()) {
        String grant = "GRANT " + SqlNames.quoted(group) + " TO " + SqlNames.quoted(role.name());
        out.storedStatement(Audience.LOCKSTEP, grant);
        memberships.add(ifMissing(group, grant));
      }
    }
    String body =
        "\nDECLARE present name[] := ARRAY(SELECT rolname FROM pg_roles);\nBEGIN\n"
            + String.join("", creations)
            + String.join("", memberships)
            + "END ";
    String quote = "$roles$";
    while (body.contains(quote)) {
      quote = "$_" + quote.substring(1);
    }
    out.storedStatement(Audience.POSTGRESQL, "DO " + quote + body + quote);
  }

  private static String ifMissing(String role, String sql) {
    return "  IF " + Words.string(role) + " <> ALL (present) THEN " + sql + "; END IF;\n";
  }
}
