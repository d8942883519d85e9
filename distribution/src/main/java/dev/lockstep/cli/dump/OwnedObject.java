package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.RightsStatement;
import dev.lockstep.importer.dumpformat.RoutineSignature;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * An object of a dump that has an owner.
 *
 * @param id its id in the catalog
 * @param sql what follows ALTER or ON, such as {@code TABLE "bill"}
 */
record OwnedObject(String id, Securable.Kind kind, String sql, Audience audience) {
  /**
   * Lists the objects, each after those whose new owner it would take.
   *
   * @param ofCode who gets a view or routine; null if it is left out
   */
  static List<OwnedObject> allOf(DumpedSchema schema, Function<DumpedObject, Audience> ofCode) {
    List<OwnedObject> all = new ArrayList<>();
    all.add(
        new OwnedObject(
            Securable.DATABASE,
            Securable.Kind.DATABASE,
            "DATABASE " + RightsStatement.THIS_DATABASE,
            Audience.BOTH));
    all.add(ofSchema(Securable.PUBLIC_SCHEMA, QualifiedName.PUBLIC, Audience.BOTH));
    for (DumpedObject second : schema.all(Kind.SCHEMA_NAME)) {
      all.add(ofSchema(Securable.PUBLIC_SCHEMA, second.model().name(), Audience.POSTGRESQL));
    }
    schema
        .schemas()
        .forEach(name -> all.add(ofSchema(Securable.idOfSchema(name), name, Audience.BOTH)));
    for (DumpedObject type : schema.all(Kind.TYPE)) {
      Words create = Words.of(type.written());
      String name = SqlNames.quoted(PostgresText.folded(create.text(2, 3)));
      all.add(of(type, Securable.Kind.TYPE, create.text(1, 2) + " " + name, Audience.BOTH));
    }
    for (DumpedObject each : schema.all(Kind.TABLE, Kind.VIEW, Kind.VIRTUAL_TABLE, Kind.FEED)) {
      Audience audience =
          switch (each.kind()) {
            case TABLE -> Audience.BOTH;
            case VIEW -> ofCode.apply(each);
            default -> Audience.LOCKSTEP;
          };
      Securable.Kind kind = each.kind() == Kind.FEED ? Securable.Kind.FEED : Securable.Kind.TABLE;
      all.add(of(each, kind, "TABLE " + each.quotedName(), audience));
    }
    for (DumpedObject each : schema.all(Kind.SEQUENCE)) {
      all.add(of(each, Securable.Kind.SEQUENCE, "SEQUENCE " + each.quotedName(), Audience.BOTH));
    }
    for (DumpedObject each : schema.all(Kind.ROUTINE)) {
      String signature = RoutineSignature.of(each.routineView().routine());
      all.add(of(each, Securable.Kind.ROUTINE, signature, ofCode.apply(each)));
    }
    all.removeIf(each -> each.audience == null);
    return all;
  }

  private static OwnedObject ofSchema(String id, String name, Audience audience) {
    return new OwnedObject(id, Securable.Kind.SCHEMA, "SCHEMA " + SqlNames.quoted(name), audience);
  }

  private static OwnedObject of(
      DumpedObject object, Securable.Kind kind, String sql, Audience audience) {
    return new OwnedObject(object.id(), kind, sql, audience);
  }

  String schema() {
    return Securable.schemaOf(id);
  }
}
