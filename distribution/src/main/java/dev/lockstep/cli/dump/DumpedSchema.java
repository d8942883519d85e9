package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The objects of a database, as a snapshot has them. */
final class DumpedSchema {
  /** In the order of their creation. */
  private final List<DumpedObject> objects = new ArrayList<>();

  private final Map<String, DumpedObject> relations = new TreeMap<>(SqlNames.ORDER);

  DumpedSchema(Snapshot snapshot, DumpReport report) throws SQLException {
    Schema model = snapshot.readSchema();
    for (SchemaObject object : model.objects()) {
      SchemaObject table = model.relation(object.stored().table());
      if (table == null || table.kind() != Kind.SHADOW_TABLE) {
        add(new DumpedObject(object), report);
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

  /** Returns what is stored as a table or view of this name, or null. */
  DumpedObject relation(String name) {
    return relations.get(name);
  }
}
