package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.StoredCatalog;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.ObjectNumbers;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Carries the stored catalog through a plain SQLite file, beside the {@link ExportedTexts}. It is a
 * JSON array of the rows that the definitions do not imply. Each row ends in a checksum of its
 * object, and loses its properties if another program has changed that object.
 */
public final class ExportedCatalog {
  private static final String COLUMN = "catalog_rows";

  /** The key, the OID and the properties come before the checksum. */
  private static final int CHECKSUM_INDEX = 3 + ObjectTable.PROPERTIES.size();

  private ExportedCatalog() {}

  /**
   * Returns a comma and the marker view's column with the rows, or nothing if there are none. What
   * does not fit into the view is left out, provided that it is only an OID or a dialect.
   */
  public static String column(Connection database) throws SQLException {
    List<SchemaObject> objects = new ArrayList<>(new SchemaReader().read(database).objects());
    objects.removeIf(object -> object.kind() == SchemaObject.Kind.INTERNAL || isImplied(object));
    objects.sort(Comparator.comparing(object -> !object.row().definesObject()));
    List<String> rows = new ArrayList<>();
    long bytes = 0;
    try (PreparedStatement array =
        database.prepareStatement("SELECT json_array(" + "?, ".repeat(CHECKSUM_INDEX) + "?)")) {
      for (SchemaObject object : objects) {
        String row = toJson(object, array);
        bytes += ExportedTexts.bytesOf(row);
        if (bytes <= ExportedTexts.BYTES_MAX) {
          rows.add(row);
        } else if (object.row().definesObject()) {
          throw new SQLException("the definitions are too long for a plain SQLite file");
        }
      }
    }
    return rows.isEmpty()
        ? ""
        : ", " + Words.string("[" + String.join(",", rows) + "]") + " AS " + COLUMN;
  }

  private static boolean isImplied(SchemaObject object) {
    ObjectId id = object.id();
    int oid = ObjectNumbers.take(id.isTrigger(), id.storedName(), new HashSet<>());
    return object.row().equals(CatalogRow.EMPTY.withOid(oid));
  }

  private static String toJson(SchemaObject object, PreparedStatement array) throws SQLException {
    List<Object> values = new ArrayList<>();
    values.addAll(List.of(object.id().storedName(), object.id().isTrigger(), object.oid()));
    values.addAll(StoredCatalog.propertiesOf(object.row()));
    values.add(checksum(object));
    for (int i = 0; i < values.size(); i++) {
      array.setObject(i + 1, values.get(i));
    }
    try (ResultSet row = array.executeQuery()) {
      row.next();
      return row.getString(1);
    }
  }

  private static String checksum(SchemaObject object) {
    return ExportedTexts.checksum(ExportedTexts.asExported(object.stored().sql()));
  }

  /** Reads the rows from the marker view, for the objects that the file still has. */
  public static Map<ObjectId, CatalogRow> read(Connection file) throws SQLException {
    Map<ObjectId, CatalogRow> rows = new HashMap<>();
    if (SchemaReader.catalogOf(file).table(SqlMode.MARKER_VIEW).column(COLUMN) == null) {
      return rows;
    }
    String query =
        IntStream.rangeClosed(0, CHECKSUM_INDEX)
            .mapToObj(index -> "j.value ->> " + index)
            .collect(
                Collectors.joining(
                    ", ",
                    "SELECT ",
                    " FROM %s, temp.json_each(%s) AS j WHERE j.value ->> 0 NOT NULL"
                        .formatted(SqlMode.MARKER_VIEW, COLUMN)));
    Schema schema = new SchemaReader().read(file);
    Set<Integer> taken = new HashSet<>();
    try (Statement statement = file.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        SchemaObject object = schema.object(StoredCatalog.idIn(result));
        CatalogRow row = StoredCatalog.rowIn(result);
        if (object != null && row.oid() >= ObjectNumbers.FIRST && taken.add(row.oid())) {
          boolean isUnchanged = checksum(object).equals(result.getString(CHECKSUM_INDEX + 1));
          rows.put(object.id(), isUnchanged ? row : CatalogRow.EMPTY.withOid(row.oid()));
        }
      }
    }
    return rows;
  }

  /** Stores the rows, and numbers the other objects. */
  public static void restore(Map<ObjectId, CatalogRow> rows, SqliteWriter writer)
      throws SQLException {
    if (!rows.isEmpty()) {
      writer.createInternalTable(ObjectTable.CREATE_TABLE);
      StoredCatalog.insert(rows, writer.connection());
      ObjectTable.reconcile(writer.connection());
    }
  }
}
