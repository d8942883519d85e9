package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The tables, sequences and types of a dump, and the tables that the target database has. */
final class DumpSchema {
  static final String RENAMED = "renamed, because names have no schema and ignore case";

  private static final String EXISTING_COLUMNS =
      "SELECT stored_schema.name, c.name, c.type, c.hidden > 1, coalesce(c.dflt_value, 'NULL'),"
          + " c.pk = 1 AND stored_schema.sql LIKE '%AUTOINCREMENT%'"
          + " FROM sqlite_schema AS stored_schema, pragma_table_xinfo(stored_schema.name) AS c"
          + " WHERE stored_schema.type = 'table' AND c.hidden <> 1 ORDER BY 1, c.cid";

  /** The dump's domain and enum types, by name. */
  final Map<DumpName, DumpColumn> types = new HashMap<>();

  /** The names of the collations of PostgreSQL that ignore case. */
  final Set<String> caseInsensitiveCollations = new HashSet<>();

  /** The functions and aggregates that the dump defines, with names in lower case. */
  final Set<DumpName> functions = new HashSet<>();

  /** The last definition of each view. pg_dump may first write a placeholder. */
  final Map<DumpName, DumpView> views = new LinkedHashMap<>();

  private final Set<DumpName> droppedViews = new HashSet<>();

  private final Map<DumpName, DumpRelation> relations = new LinkedHashMap<>();

  /** The tables of the target database. */
  private final Map<String, DumpTable> existing = new TreeMap<>(SqlNames.ORDER);

  /**
   * The target database's tables that have an AUTOINCREMENT key. Keyed by the name that PostgreSQL
   * would give the key's sequence, such as {@code orders_id_seq}.
   */
  private final Map<String, DumpTable> existingIdentities = new TreeMap<>(SqlNames.ORDER);

  /**
   * The names in the target database that are already assigned to the dump's tables, sequences and
   * indexes.
   */
  private final Set<String> takenNames = new TreeSet<>(SqlNames.ORDER);

  DumpSchema(Connection target) throws SQLException {

    try (Statement statement = target.createStatement();
        ResultSet rows = statement.executeQuery(EXISTING_COLUMNS)) {
      while (rows.next()) {
        DumpTable table =
            existing.computeIfAbsent(
                rows.getString(1), name -> new DumpTable(new DumpName("", name)));
        table.isExisting = true;
        DumpColumn column = new DumpColumn(rows.getString(2));
        // Treat an AUTOINCREMENT key as BIGINT: it has 64 bits, although SQLite declares it as
        // INTEGER.
        column.type =
            DumpType.of(rows.getBoolean(6) ? "BIGINT" : rows.getString(3))
                .written(DumpType.Notation.UNKNOWN);
        column.isComputed = rows.getBoolean(4);
        column.translatedDefault = rows.getString(5);
        table.put(column);
        if (rows.getBoolean(6)) {
          existingIdentities.put(table.targetName + "_" + column.name + "_seq", table);
        }
      }
    }
  }

  void add(DumpRelation relation) throws ImportException {
    DumpRelation former = relations.put(relation.name, relation);
    if (former != null && !former.isExisting) {
      throw new ImportException(
          "the file creates " + relation.name + " twice; dump one database at a time");
    }
  }

  void addView(DumpName name, String sql, String searchSchema, boolean orReplace) {
    DumpView former = views.get(name);
    boolean replaces =
        droppedViews.contains(name) || (former == null ? orReplace : former.replaces());
    views.put(name, new DumpView(name, sql, searchSchema, replaces));
  }

  void dropView(DumpName name) {
    views.remove(name);
    droppedViews.add(name);
  }

  List<DumpTable> tables() {
    return all(DumpTable.class);
  }

  List<DumpSequence> sequences() {
    return all(DumpSequence.class).stream().filter(sequence -> !sequence.isDropped).toList();
  }

  private <T> List<T> all(Class<T> type) {
    return relations.values().stream().filter(type::isInstance).map(type::cast).toList();
  }

  /**
   * Returns the table or sequence with this name, or null if the dump has neither created nor used
   * it.
   */
  DumpRelation find(DumpName name) {
    DumpRelation exact = relations.get(name);
    if (exact != null) {
      return exact;
    }
    for (Map.Entry<DumpName, DumpRelation> other : relations.entrySet()) {
      if (SqlNames.same(other.getKey().name(), name.name())
          && SqlNames.same(other.getKey().schema(), name.schema())) {
        return other.getValue();
      }
    }
    return null;
  }

  /**
   * Looks up a table in the dump, then in the target database. Returns null if neither has the
   * table.
   */
  DumpTable findTable(DumpName name) {
    if (find(name) instanceof DumpTable table) {
      return table;
    }
    DumpTable table = withOrWithoutSchema(existing, name);
    // Do not map same-named tables from two schemas of the dump to one existing table.
    if (table == null || relations.containsValue(table)) {
      return null;
    }
    relations.put(name, table);
    return table;
  }

  DumpTable table(DumpName name) throws ImportException {
    DumpTable table = findTable(name);
    if (table == null) {
      String advice =
          existing.containsKey(name.name())
              ? "two schemas have such a table; create one of them as SCHEMA_" + name.name()
              : "if it is a partition, use 'pg_dump --load-via-partition-root'";
      throw new ImportException("no such table: " + name + " (" + advice + ")");
    }
    return table;
  }

  /**
   * Returns the name of the target database's table that corresponds to a name in the dump, or null
   * if there is no such table.
   */
  String existingName(DumpName name) {
    DumpTable table = withOrWithoutSchema(existing, name);
    return table == null || isTaken(table.targetName) ? null : table.targetName;
  }

  void drop(DumpName name) {
    DumpRelation relation = find(name);
    if (relation != null) {
      relation.isDropped = true;
    }
  }

  /**
   * Looks up a sequence in the dump, then in the target database. Returns null if neither has the
   * sequence.
   */
  DumpSequence findSequence(DumpName name) {
    if (find(name) instanceof DumpSequence sequence) {
      return sequence;
    }
    DumpSequence sequence = new DumpSequence(name);
    sequence.isExisting = true;
    DumpTable table = withOrWithoutSchema(existing, name);
    if (table != null && table.findColumn("increment_by") != null) {
      sequence.targetName = table.targetName;
      return sequence;
    }
    sequence.identityOf = withOrWithoutSchema(existingIdentities, name);
    return sequence.identityOf == null ? null : sequence;
  }

  private static <T> T withOrWithoutSchema(Map<String, T> tables, DumpName name) {
    return tables.getOrDefault(name.schema() + "_" + name.name(), tables.get(name.name()));
  }

  /**
   * Chooses the names of the new tables and sequences in the target database. Colliding names are
   * prefixed with their schema.
   */
  void assignTargetNames(ImportReport report) {
    Map<String, Integer> uses = new TreeMap<>(SqlNames.ORDER);
    relations.values().forEach(relation -> uses.merge(relation.targetName, 1, Integer::sum));
    List<DumpRelation> colliding = new ArrayList<>();
    for (DumpRelation relation : relations.values()) {
      boolean mayKeepName = uses.get(relation.targetName) == 1 || relation.name.isInDefaultSchema();
      if (!(mayKeepName && takenNames.add(relation.targetName)) && !relation.isExisting) {
        colliding.add(relation);
      }
    }
    for (DumpRelation relation : colliding) {
      relation.targetName = freeName(relation.name.toString().replace('.', '_'));
      if (!(relation instanceof DumpSequence sequence && sequence.identityOf != null)) {
        report.changed(RENAMED, relation.name + " to " + relation.targetName);
      }
    }
  }

  boolean isTaken(String targetName) {
    return takenNames.contains(targetName);
  }

  /**
   * Reserves and returns a unique table or index name, appending a number if the wanted name is
   * taken.
   */
  String freeName(String wanted) {
    String name = wanted;
    for (int number = 2; !takenNames.add(name); number++) {
      name = wanted + "_" + number;
    }
    return name;
  }
}
