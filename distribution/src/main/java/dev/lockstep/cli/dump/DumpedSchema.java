package dev.lockstep.cli.dump;

import dev.lockstep.cli.dump.DumpedObject.Kind;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The objects of a database, as a snapshot has them. */
final class DumpedSchema {
  /** The alias {@code stored_schema} gives the stored definitions, and any other the written. */
  private static final String OBJECTS =
      "SELECT type, name, tbl_name, sql FROM sqlite_schema AS %s"
          + " WHERE sql IS NOT NULL AND substr(name, 1, 7) <> 'sqlite_' ORDER BY rowid";

  private static final String SHADOW_TABLES =
      "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'shadow'";

  /** In the order of their creation. */
  private final List<DumpedObject> objects = new ArrayList<>();

  private final Map<String, DumpedObject> relations = new TreeMap<>(SqlNames.ORDER);

  DumpedSchema(Snapshot snapshot, DumpReport report) throws SQLException {
    Set<String> shadows = new TreeSet<>(SqlNames.ORDER);
    shadows.addAll(snapshot.texts(SHADOW_TABLES));
    List<String> stored =
        snapshot.list(OBJECTS.formatted("stored_schema"), row -> row.getString(4));
    List<List<String>> written =
        snapshot.list(
            OBJECTS.formatted("written_schema"),
            row -> List.of(row.getString(1), row.getString(2), row.getString(3), row.getString(4)));
    for (int i = 0; i < written.size(); i++) {
      List<String> row = written.get(i);
      add(
          DumpedObject.of(row.get(0), row.get(1), row.get(2), row.get(3), stored.get(i)),
          shadows,
          report);
    }
  }

  private void add(DumpedObject object, Set<String> shadows, DumpReport report) {
    if (object.table().startsWith(GeneratedNames.IMPORT_PREFIX)) {
      report.leftOut("table " + object.table() + ", which belongs to an unfinished import");
    } else if (!shadows.contains(object.table())) {
      objects.add(object);
      if (object.name().equals(object.table()) && object.kind() != Kind.SQLITE_TRIGGER) {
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
