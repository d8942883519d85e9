package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The objects of a database, as a snapshot has them. */
final class DumpedSchema {
  private final Schema model;

  /** In the order of their creation. */
  private final List<DumpedObject> objects = new ArrayList<>();

  private final Map<String, DumpedObject> relations = new TreeMap<>(SqlNames.ORDER);

  DumpedSchema(Snapshot snapshot, DumpReport report) throws SQLException {
    model = snapshot.readSchema();
    for (SchemaObject object : model.objects()) {
      SchemaObject table = model.relation(object.stored().table());
      if (table == null || table.kind() != Kind.SHADOW_TABLE) {
        boolean isTable = object.kind() == Kind.TABLE;
        add(
            new DumpedObject(object, isTable ? model.materializedView(object.name()) : null),
            report);
      }
    }
  }

  private void add(DumpedObject object, DumpReport report) {
    if (object.table().startsWith(GeneratedNames.IMPORT_PREFIX)) {
      report.leftOut("table " + object.table() + ", which belongs to an unfinished import");
    } else {
      objects.add(object);
      if (object.name().equals(object.table()) && object.kind() != Kind.TRIGGER) {
        relations.put(object.name(), object);
      }
    }
  }

  Schema model() {
    return model;
  }

  /** Returns the objects of some kinds by name, so that equal databases give equal dumps. */
  List<DumpedObject> all(Kind... kinds) {
    return inOrderOfCreation(kinds).stream()
        .sorted(Comparator.comparing(DumpedObject::name, SqlNames.ORDER))
        .toList();
  }

  List<DumpedObject> inOrderOfCreation(Kind... kinds) {
    Set<Kind> wanted = Set.of(kinds);
    return objects.stream().filter(each -> wanted.contains(each.kind())).toList();
  }

  /** Returns the names of the schemas besides {@code public}. */
  List<String> schemas() {
    return all(Kind.SCHEMA).stream().map(each -> each.model().name()).toList();
  }

  /** Returns the stored name of an object whose schema and name come from {@code pg_catalog}. */
  String stored(String schema, String name) {
    return schemas().contains(schema) ? new QualifiedName(schema, name).stored() : name;
  }

  /** Returns the stored name for the text of a {@code regclass}. */
  String stored(String regclass) {
    Words words = Words.of(regclass);
    String first = PostgresText.folded(regclass);
    return words.isSymbol(1, '.') ? stored(first, PostgresText.folded(words.text(2, 3))) : first;
  }

  /** Returns what is stored as a table or view of this name, or null. */
  DumpedObject relation(String name) {
    return relations.get(name);
  }
}
