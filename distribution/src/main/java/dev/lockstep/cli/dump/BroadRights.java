package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.importer.shared.ListedRights;
import dev.lockstep.importer.shared.ListedRights.Default;
import dev.lockstep.importer.shared.ListedRights.Role;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable.Kind;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the rights that name no single object: {@code ON ALL TABLES}, {@code GRANT CREATE TO} and
 * default privileges. PostgreSQL gets the nearest that it has.
 */
final class BroadRights {
  /** What a statement on all tables of a schema gives. */
  private record OnAll(String grantee, String schema, int rights, boolean coversSequences) {
    int on(OwnedObject object) {
      if (!object.schema().equals(schema)) {
        return 0;
      } else if (coversSequences) {
        return AccessRow.shareOfAll(object.kind(), rights);
      }
      return object.kind() == Kind.SEQUENCE ? 0 : object.kind().shareOf(rights);
    }
  }

  private final ListedRights listed;
  private final DumpedSchema schema;
  private final List<OwnedObject> objects;
  private final DumpWriter out;
  private final DumpReport report;
  private final List<OnAll> written = new ArrayList<>();

  /** The roles that may do what any owner may. */
  private final Set<String> unlimited = new TreeSet<>();

  BroadRights(
      ListedRights listed,
      DumpedSchema schema,
      List<OwnedObject> objects,
      DumpWriter out,
      DumpReport report) {
    this.listed = listed;
    this.schema = schema;
    this.objects = objects;
    this.out = out;
    this.report = report;
    listed.roles().values().stream()
        .filter(Role::isSuperuser)
        .map(Role::name)
        .forEach(unlimited::add);
    listed.defaults().stream()
        .filter(each -> each.objects() == null && Privilege.CREATE.in(each.rights()))
        .forEach(each -> unlimited.add(each.grantee()));
  }

  /** Writes the grants on all tables. The rights on each object then correct them. */
  void writeOnPresent() throws IOException {
    for (Default each : listed.defaults()) {
      int rights = Kind.TABLE.shareOf(each.rights());
      if (isOnAllTables(each) && rights != 0) {
        write(new OnAll(each.grantee(), QualifiedName.PUBLIC, rights, true), "");
      }
    }
    // No other statement opens a feed only as long as one may read its tables.
    for (OwnedObject feed : objects) {
      for (Map.Entry<String, Integer> held : listed.on(feed.id()).entrySet()) {
        boolean isOpen =
            Privilege.SELECT.in(held.getValue()) || givenOn(feed).containsKey(held.getKey());
        if (Privilege.FOLLOW.in(held.getValue()) && !isOpen) {
          write(
              new OnAll(held.getKey(), feed.schema(), Privilege.SELECT.bit(), false),
              inSchema(feed.schema(), Audience.LOCKSTEP));
        }
      }
    }
  }

  private static boolean isOnAllTables(Default rights) {
    return rights.objects() == null && rights.schema() == null;
  }

  private void write(OnAll grant, String clause) throws IOException {
    written.add(grant);
    out.statement(
        Audience.LOCKSTEP,
        "GRANT %s ON ALL TABLES%s TO %s"
            .formatted(
                Privilege.describe(grant.rights()), clause, ListedRights.sql(grant.grantee())));
  }

  /** Returns what {@link #writeOnPresent} has given on an object, by grantee. */
  Map<String, Integer> givenOn(OwnedObject object) {
    return written.stream()
        .filter(each -> each.on(object) != 0)
        .collect(Collectors.toMap(OnAll::grantee, each -> each.on(object), (a, b) -> a | b));
  }

  void writeForUnlimited() throws IOException {
    if (unlimited.isEmpty()) {
      return;
    }
    String roles = list(unlimited);
    out.statement(Audience.LOCKSTEP, "GRANT CREATE TO " + roles);
    for (OwnedObject object : objects) {
      if (object.audience() != Audience.LOCKSTEP && object.kind() != Kind.TYPE) {
        out.statement(Audience.POSTGRESQL, "GRANT ALL ON " + object.sql() + " TO " + roles);
      }
    }
    report.changed(
        String.join(", ", unlimited)
            + ": all privileges on all objects, but only an owner may alter or drop one");
  }

  /**
   * Writes the default privileges.
   *
   * @param owners the owners of the dump's objects
   */
  void writeDefaults(Set<String> owners) throws IOException {
    Set<String> creators = creators(owners);
    for (Default each : listed.defaults()) {
      if (each.objects() != null) {
        writeDefault(each, Audience.BOTH, creators);
        continue;
      }
      String name = Objects.requireNonNullElse(each.schema(), QualifiedName.PUBLIC);
      for (Kind kind : List.of(Kind.TABLE, Kind.SEQUENCE)) {
        int rights = AccessRow.shareOfAll(kind, each.rights());
        // Only releases up to 0.5.0 have stored a schema, or USAGE, in such a row.
        boolean isWritten = isOnAllTables(each) && !Privilege.USAGE.in(rights);
        writeDefault(
            new Default(each.grantee(), kind + "S", name, null, rights),
            isWritten ? Audience.POSTGRESQL : Audience.BOTH,
            creators);
      }
    }
  }

  /** Returns the roles that own something or may create something, and their members. */
  private Set<String> creators(Set<String> owners) {
    Set<String> creators = new TreeSet<>(owners);
    creators.addAll(unlimited);
    objects.forEach(object ->
        listed
            .on(object.id())
            .forEach((grantee, rights) -> {
              if (Privilege.CREATE.in(rights)) {
                creators.add(grantee);
              }
            }));
    for (int known = 0; known < creators.size(); ) {
      known = creators.size();
      for (Role role : listed.roles().values()) {
        if (creators.contains(AccessTable.EVERYBODY)
            || role.groups().stream().anyMatch(creators::contains)) {
          creators.add(role.name());
        }
      }
    }
    creators.retainAll(listed.roles().keySet());
    return creators;
  }

  /** PostgreSQL has no default privileges for every creator, so it gets them for each. */
  private void writeDefault(Default rights, Audience audience, Set<String> creators)
      throws IOException {
    if (rights.rights() == 0) {
      return;
    }
    Set<String> named = rights.creator() == null ? Set.of() : Set.of(rights.creator());
    if (audience == Audience.BOTH) {
      writeDefault(rights, named, Audience.LOCKSTEP);
    }
    writeDefault(rights, named, Audience.POSTGRESQL);
    if (named.isEmpty() && !creators.isEmpty()) {
      writeDefault(rights, creators, Audience.POSTGRESQL);
    }
  }

  private void writeDefault(Default rights, Set<String> creators, Audience audience)
      throws IOException {
    out.statement(
        audience,
        "ALTER DEFAULT PRIVILEGES%s%s GRANT %s ON %s TO %s"
            .formatted(
                creators.isEmpty() ? "" : " FOR ROLE " + list(creators),
                rights.schema() == null ? "" : inSchema(rights.schema(), audience),
                Privilege.describe(rights.rights()),
                rights.objects(),
                ListedRights.sql(rights.grantee())));
  }

  /** Rights have the name of a schema in lower case, and PostgreSQL may have another for public. */
  private String inSchema(String name, Audience audience) {
    Stream<String> names =
        name.equals(QualifiedName.PUBLIC) && audience == Audience.POSTGRESQL
            ? schema.all(SchemaObject.Kind.SCHEMA_NAME).stream().map(each -> each.model().name())
            : schema.schemas().stream().filter(each -> SqlNames.same(each, name));
    return " IN SCHEMA " + SqlNames.quoted(names.findFirst().orElse(name));
  }

  private static String list(Set<String> roles) {
    return roles.stream().map(ListedRights::sql).collect(Collectors.joining(", "));
  }
}
