package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.runtime.stored.ObjectNumbers;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Converts between {@link CatalogRow}s and the {@link ObjectTable}. */
public final class StoredCatalog {
  private static final String COLUMNS =
      "stored_name, is_trigger, oid, " + String.join(", ", ObjectTable.PROPERTIES);

  private static final String QUERY = "SELECT " + COLUMNS + " FROM main." + ObjectTable.TABLE;

  /** Selects the rows that {@link CatalogRow#definesObject define their objects}. */
  public static final String DEFINING_ROWS =
      QUERY + " WHERE coalesce(kind, owner, definition) NOT NULL";

  /** The order in which replicas number new objects. */
  private static final Comparator<ObjectId> KEY_ORDER =
      Comparator.comparing(ObjectId::storedName, SqlNames.ORDER).thenComparing(ObjectId::isTrigger);

  private StoredCatalog() {}

  /** Returns the rows that a database has. Before format 6 there are none. */
  public static Map<ObjectId, CatalogRow> read(Connection connection) throws SQLException {
    return ObjectTable.exists(connection) ? read(connection, QUERY) : Map.of();
  }

  /** Returns the rows of a query that has the table's columns. */
  public static Map<ObjectId, CatalogRow> read(Connection connection, String query)
      throws SQLException {
    Map<ObjectId, CatalogRow> rows = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        rows.put(idIn(result), rowIn(result));
      }
    }
    return rows;
  }

  public static ObjectId idIn(ResultSet result) throws SQLException {
    return new ObjectId(result.getInt(2) != 0, result.getString(1));
  }

  public static CatalogRow rowIn(ResultSet result) throws SQLException {
    String owner = result.getString(5);
    return new CatalogRow(
        result.getInt(3),
        kindNamed(result.getString(4)),
        owner == null ? null : ObjectId.ofRelation(owner),
        result.getString(6),
        result.getString(7));
  }

  /** Writes rows into the table of a file that no node uses yet. */
  public static void insert(Map<ObjectId, CatalogRow> rows, Connection file) throws SQLException {
    String parameters = ", ?".repeat(ObjectTable.PROPERTIES.size());
    try (PreparedStatement insert =
        file.prepareStatement(
            "INSERT INTO %s VALUES (?, ?, ?%s)".formatted(ObjectTable.TABLE, parameters))) {
      for (Map.Entry<ObjectId, CatalogRow> row : rows.entrySet()) {
        insert.setString(1, row.getKey().storedName());
        insert.setBoolean(2, row.getKey().isTrigger());
        insert.setInt(3, row.getValue().oid());
        int index = 4;
        for (String property : propertiesOf(row.getValue())) {
          insert.setString(index++, property);
        }
        insert.executeUpdate();
      }
    }
  }

  /** Returns null also for a name that only a later version knows. */
  private static Kind kindNamed(String name) {
    return Arrays.stream(Kind.values())
        .filter(each -> each.name().equals(name))
        .findAny()
        .orElse(null);
  }

  /** Returns the values of the {@link ObjectTable#PROPERTIES}. */
  public static List<String> propertiesOf(CatalogRow row) {
    return Arrays.asList(
        row.kind() == null ? null : row.kind().name(),
        row.owner() == null ? null : row.owner().storedName(),
        row.dialect(),
        row.definition());
  }

  /** Returns the update that sets all properties of an existing row, except for its OID. */
  public static String update(ObjectId id, CatalogRow row) {
    List<String> values = propertiesOf(row);
    StringJoiner assignments = new StringJoiner(", ");
    for (int i = 0; i < values.size(); i++) {
      String value = values.get(i);
      assignments.add(
          ObjectTable.PROPERTIES.get(i) + " = " + (value == null ? "NULL" : Words.string(value)));
    }
    return ObjectTable.change(id.storedName(), id.isTrigger(), assignments.toString());
  }

  /** Returns the rows with one more for each object that lacks one, as replicas would add it. */
  public static Map<ObjectId, CatalogRow> completed(
      Map<ObjectId, CatalogRow> rows, Collection<ObjectId> objects) {
    List<ObjectId> missing = new ArrayList<>(objects);
    missing.removeIf(rows::containsKey);
    if (missing.isEmpty()) {
      return rows;
    }
    missing.sort(KEY_ORDER);
    Set<Integer> taken = new HashSet<>();
    rows.values().forEach(row -> taken.add(row.oid()));
    Map<ObjectId, CatalogRow> all = new HashMap<>(rows);
    for (ObjectId id : missing) {
      int oid = ObjectNumbers.take(id.isTrigger(), id.storedName(), taken);
      all.put(id, CatalogRow.EMPTY.withOid(oid));
    }
    return all;
  }
}
