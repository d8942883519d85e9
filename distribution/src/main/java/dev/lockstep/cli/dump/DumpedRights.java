package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.importer.shared.ListedRights;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes the roles, the owners and the rights on objects. */
final class DumpedRights {
  private final ListedRights listed;
  private final RightsFlags flags;
  private final DumpedSchema schema;
  private final DumpWriter out;
  private final DumpReport report;

  DumpedRights(
      ListedRights listed,
      RightsFlags flags,
      DumpedSchema schema,
      DumpWriter out,
      DumpReport report) {
    this.listed = listed;
    this.flags = flags;
    this.schema = schema;
    this.out = out;
    this.report = report;
  }

  /**
   * Writes the end of a dump.
   *
   * @param sequences null in SQLite's mode
   */
  void write(List<OwnedObject> objects, Sequences sequences) throws IOException {
    if (listed.hasOwners()) {
      writeRecorded(objects, sequences);
    } else if (!listed.roles().isEmpty()) {
      report.leftOut("users and their rights, because the node runs an older version");
    }
    for (OwnedObject object : flags.hasPrivileges() ? objects : List.<OwnedObject>of()) {
      if (object.kind() == Securable.Kind.ROUTINE) {
        RoutineView view = schema.relation(object.id()).routineView();
        // A new definer is closed to PUBLIC here, and open in PostgreSQL.
        if (view.isEnabled() && view.routine().isSecurityDefiner()) {
          out.statement(Audience.LOCKSTEP, "GRANT EXECUTE ON " + object.sql() + " TO PUBLIC");
        }
      }
    }
  }

  private void writeRecorded(List<OwnedObject> objects, Sequences sequences) throws IOException {
    out.gap();
    Set<String> owners = new TreeSet<>();
    objects.forEach(object -> owners.add(listed.ownerOf(object.id())));
    Roles.write(
        listed.roles().values().stream()
            .filter(role ->
                flags.hasPrivileges() || (flags.hasOwners() && owners.contains(role.name())))
            .toList(),
        flags.hasPrivileges(),
        out);
    if (!listed.roles().isEmpty()) {
      report.leftOut("the passwords of the roles, and who may log in or is a superuser");
    }
    if (flags.hasOwners()) {
      for (OwnedObject object : objects) {
        writeOwner(object, sequences != null && sequences.hasColumn(object.id()));
      }
    }
    if (flags.hasPrivileges()) {
      BroadRights broad = new BroadRights(listed, schema, objects, out, report);
      broad.writeOnPresent();
      for (OwnedObject object : objects) {
        writePrivileges(object, broad.givenOn(object));
      }
      broad.writeForUnlimited();
      if (sequences != null) {
        writeSequenceUsage(sequences);
      }
      broad.writeDefaults(owners);
    }
    LentRights.report(listed, schema, report);
  }

  /** In PostgreSQL, the sequence of a column can only have the owner of its table. */
  private void writeOwner(OwnedObject object, boolean followsTable) throws IOException {
    String owner = listed.ownerOf(object.id());
    String sql = "ALTER " + object.sql() + " OWNER TO " + SqlNames.quoted(owner);
    if (!owner.equals(ListedRights.BUILT_IN_OWNER) && !followsTable) {
      out.statement(object.audience(), sql);
    } else if (object.audience() != Audience.POSTGRESQL
        && !object.id().equals(Securable.DATABASE)) {
      out.statement(Audience.LOCKSTEP, sql);
    }
  }

  /**
   * Writes how the rights on an object differ from those of a new one.
   *
   * @param broad what earlier statements have given on it, by grantee
   */
  private void writePrivileges(OwnedObject object, Map<String, Integer> broad) throws IOException {
    Map<String, Integer> first = new TreeMap<>();
    Map<String, Integer> held = listed.on(object.id());
    String owner = listed.ownerOf(object.id());
    int all = object.kind().privileges() & ~Privilege.FOLLOW.bit();
    if (!owner.equals(ListedRights.BUILT_IN_OWNER)) {
      first.put(owner, all);
    }
    if (object.id().equals(Securable.DATABASE)) {
      first.put(AccessTable.EVERYBODY, Privilege.maskOf(Privilege.CONNECT, Privilege.TEMPORARY));
    } else if (object.id().equals(Securable.PUBLIC_SCHEMA) && object.audience() == Audience.BOTH) {
      first.put(AccessTable.EVERYBODY, Privilege.USAGE.bit());
    }
    Set<String> grantees = new TreeSet<>(held.keySet());
    grantees.addAll(first.keySet());
    grantees.addAll(broad.keySet());
    for (String grantee : grantees) {
      int rights = held.getOrDefault(grantee, 0);
      int surplus = (first.getOrDefault(grantee, 0) | broad.getOrDefault(grantee, 0)) & ~rights;
      if (Privilege.FOLLOW.in(surplus)) {
        surplus = Privilege.SELECT.bit();
      }
      write("REVOKE %s ON %s FROM %s", surplus, object, grantee);
      write(
          "GRANT %s ON %s TO %s", rights & all & ~first.getOrDefault(grantee, 0), object, grantee);
    }
  }

  private void write(String form, int rights, OwnedObject object, String grantee)
      throws IOException {
    if (rights != 0) {
      out.statement(
          object.audience(),
          form.formatted(Privilege.describe(rights), object.sql(), ListedRights.sql(grantee)));
    }
  }

  /** Here INSERT is enough for a default that draws a number. PostgreSQL also demands USAGE. */
  private void writeSequenceUsage(Sequences sequences) throws IOException {
    for (Map.Entry<String, Set<String>> table : sequences.drawnByDefaults().entrySet()) {
      Set<String> writers = new TreeSet<>();
      listed
          .on(SqlNames.lower(table.getKey()))
          .forEach((grantee, rights) -> {
            if (Privilege.INSERT.in(rights) && (flags.hasOwners() || !Privilege.OWNER.in(rights))) {
              writers.add(ListedRights.sql(grantee));
            }
          });
      for (String sequence : writers.isEmpty() ? Set.<String>of() : table.getValue()) {
        out.statement(
            Audience.POSTGRESQL,
            "GRANT USAGE ON SEQUENCE %s TO %s"
                .formatted(SqlNames.quoted(sequence), String.join(", ", writers)));
      }
    }
  }
}
